/// `systoled`, the daemon on each host: it records the CIB's history, serves the API and the web UI, supervises its host, and
/// drives operator requests to completion.
///
/// The cluster runs without it, and only the scheduler places resources.
@NullMarked
package io.systole.operator;

import org.jspecify.annotations.NullMarked;

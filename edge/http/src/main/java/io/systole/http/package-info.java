/// The HTTP server for a cluster's API and web UI, with its listeners and its authentication of callers.
@NullMarked
package io.systole.http;

import org.jspecify.annotations.NullMarked;

/// The CIBs of small clusters, for the tests of all modules.
@NullMarked
package io.systole.clusters;

import org.jspecify.annotations.NullMarked;

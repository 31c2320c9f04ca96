/// The CIB (cluster information base), a cluster's configuration and status, as records.
///
/// The packages below read, write and validate it, and evaluate its rules.
@NullMarked
package io.systole.cib;

import org.jspecify.annotations.NullMarked;

/// Operator requests, such as drain, migrate and stop. Each has its change of the CIB, its effects and its progress.
///
/// The requests are one sealed family, so Java requires them to share a package.
@NullMarked
package io.systole.control.request.change;

import org.jspecify.annotations.NullMarked;

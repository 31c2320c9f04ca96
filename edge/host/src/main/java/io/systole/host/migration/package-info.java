/// The tasks of `systoled` that precheck and supervise this host's live migrations and measure its load, and the readers of their
/// reports.
@NullMarked
package io.systole.host.migration;

import org.jspecify.annotations.NullMarked;

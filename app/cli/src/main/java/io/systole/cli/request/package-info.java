/// The commands that drain hosts and move, start or stop resources.
///
/// `RequestExecution` shows the plan of a request, asks for consent, and follows the progress.
@NullMarked
package io.systole.cli.request;

import org.jspecify.annotations.NullMarked;

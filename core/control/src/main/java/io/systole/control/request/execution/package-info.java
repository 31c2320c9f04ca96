/// Carries out requests in a cluster: submits them, and collects the events that follow.
///
/// The same code serves the command line and the API, on live and simulated clusters.
@NullMarked
package io.systole.control.request.execution;

import org.jspecify.annotations.NullMarked;

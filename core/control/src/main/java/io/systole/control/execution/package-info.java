/// Carries out requests in a cluster: submits them, follows their progress, and waits until the cluster is idle.
///
/// The same for a live cluster, a simulated one, the command line and the API.
@NullMarked
package io.systole.control.execution;

import org.jspecify.annotations.NullMarked;

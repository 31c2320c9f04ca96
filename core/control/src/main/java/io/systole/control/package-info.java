/// The operator's side of a cluster: turns requests into changes of the CIB, and the CIB into what an operator sees.
///
/// All persistent state is in the CIB, in forms that Pacemaker's own tools accept. This package has the interface
/// [io.systole.control.Cluster] to a simulated or a live cluster, and its roles; the logic is in its subpackages.
/// None of them knows of commands or of the web UI.
@NullMarked
package io.systole.control;

import org.jspecify.annotations.NullMarked;

/// The journal on this host's disk: it records each change of the CIB, and reconstructs the CIB of any past moment.
///
/// It has no connection to the cluster: the caller passes in each change with its time.
@NullMarked
package io.systole.pacemaker.journal;

import org.jspecify.annotations.NullMarked;

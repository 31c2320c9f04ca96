/// A cluster at one moment: its CIB, the hosts' reports, and what the scheduler decides for it.
@NullMarked
package io.systole.control.cluster.view;

import org.jspecify.annotations.NullMarked;

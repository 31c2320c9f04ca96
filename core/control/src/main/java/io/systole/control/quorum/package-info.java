/// The votes of the hosts, and whether the quorum holds without some of them.
@NullMarked
package io.systole.control.quorum;

import org.jspecify.annotations.NullMarked;

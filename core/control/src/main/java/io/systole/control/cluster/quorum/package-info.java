/// Models Corosync's votes, and decides whether the quorum holds without some hosts.
@NullMarked
package io.systole.control.cluster.quorum;

import org.jspecify.annotations.NullMarked;

package io.systole.http;

import io.systole.control.Cluster;
import io.systole.control.history.PastCibs;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// The cluster that an [ApiServer] serves, with its clock, policy and history.
///
/// @param cluster is used by several threads at once
/// @param time    the cluster's clock
/// @param policy  takes the policy that the CIB names, and returns the one that decides
/// @param past    the past CIBs, for the history
/// @param name    for a cluster whose configuration gives it none
/// @param host    the host of the cluster that serves it, if one does
public record ServedCluster(
        Cluster cluster,
        InstantSource time,
        Function<Optional<Policy>, Policy> policy,
        PastCibs past,
        String name,
        Supplier<Optional<NodeName>> host) {}

package io.systole.http;

import io.systole.control.Cluster;
import io.systole.control.past.history.PastCibs;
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
/// @param name    the cluster's name, if the CIB has none
/// @param host    the cluster host on which the server runs, if any
/// @param version that of Systole in the server
public record ServedCluster(
        Cluster cluster,
        InstantSource time,
        Function<Optional<Policy>, Policy> policy,
        PastCibs past,
        String name,
        Supplier<Optional<NodeName>> host,
        String version) {}

package io.systole.pacemaker.tools;

/// A host of the cluster as `crm_mon` reports it. Remote and guest nodes have no scheduler and are left out.
///
/// @param isDc whether the host is the DC
public record ClusterNode(String name, boolean isOnline, boolean isDc) {}

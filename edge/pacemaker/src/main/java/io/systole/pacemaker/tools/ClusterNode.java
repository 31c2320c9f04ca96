package io.systole.pacemaker.tools;

/// A host of the cluster as `crm_mon` reports it. Remote and guest nodes have no scheduler and are left out.
///
/// @param isDc whether its controller is the one that asks for decisions
public record ClusterNode(String name, boolean isOnline, boolean isDc) {}

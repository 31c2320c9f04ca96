package io.systole.control;

/// A Pacemaker cluster as the command line, the API and `systoled` use it: all four roles together.
///
/// `LiveCluster` is the cluster of this host, `RemoteCluster` one behind the HTTP API, and `SimulatedCluster` a simulation. Code
/// that needs only one role takes that interface instead.
public interface Cluster extends CibStore, Fencer, ReportSource, HostControl {}

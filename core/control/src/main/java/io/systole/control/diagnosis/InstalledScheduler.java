package io.systole.control.diagnosis;

import io.systole.model.NodeName;
import java.util.Optional;

/// The program that decides when this host coordinates the cluster.
///
/// @param systole the version of Systole; none if it is Pacemaker's own scheduler
public record InstalledScheduler(NodeName host, Optional<String> systole) {}

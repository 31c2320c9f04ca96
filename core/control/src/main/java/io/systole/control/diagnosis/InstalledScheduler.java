package io.systole.control.diagnosis;

import io.systole.model.NodeName;
import java.util.Optional;

/// The scheduler that is installed on a host, and that decides while the host is the DC.
///
/// @param systole the version of Systole; empty if the host has Pacemaker's own scheduler
public record InstalledScheduler(NodeName host, Optional<String> systole) {}

package io.systole.pacemaker.handover;

/// Which scheduler daemon runs on a host: Systole's or Pacemaker's.
public sealed interface RunningScheduler {
    record Systole(String version) implements RunningScheduler {}

    /// Pacemaker's own scheduler.
    record Stock() implements RunningScheduler {}

    /// The host is offline.
    record Unknown() implements RunningScheduler {}
}

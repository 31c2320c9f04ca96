package io.systole.pacemaker.handover;

/// A host and the scheduler daemon that it runs: one row of `systole scheduler status`.
///
/// @param isDc whether the host is the DC, whose scheduler decides
public record HostScheduler(String host, RunningScheduler scheduler, boolean isDc) {
    public boolean isSystole() {
        return scheduler instanceof RunningScheduler.Systole;
    }
}

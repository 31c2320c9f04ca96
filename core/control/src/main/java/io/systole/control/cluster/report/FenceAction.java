package io.systole.control.cluster.report;

/// What a fence device does to a host.
public enum FenceAction {
    OFF,
    ON,
    REBOOT
}

package io.systole.control.report;

/// What a fence device does to a host.
public enum FenceAction {
    OFF,
    ON,
    REBOOT
}

package io.systole.control.guest.network;

/// The state of the ports by which a bridge leads out of its host.
public enum Uplink {
    /// At least one has a carrier.
    UP,
    DOWN,
    /// Only guests are on the bridge.
    NONE,
    UNKNOWN
}

package io.systole.control.guest.facts;

/// Tests whether files and network bridges exist on one host, as root sees them. [DefinitionPrecheck] uses it.
public interface HostFiles {
    enum Bridge {
        READY,
        MISSING,
        /// The bridge is down, or has no ports other than those of guests.
        DOWN,
        UNKNOWN
    }

    boolean exists(String path);

    Bridge bridge(String name);
}

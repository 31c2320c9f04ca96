package io.systole.control.facts;

/// The files and bridges of one host, as root sees them.
public interface HostFiles {
    enum Bridge {
        READY,
        MISSING,
        /// Also one whose only ports are those of guests.
        DOWN,
        UNKNOWN
    }

    boolean exists(String path);

    Bridge bridge(String name);
}

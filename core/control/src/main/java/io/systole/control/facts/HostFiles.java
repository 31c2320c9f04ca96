package io.systole.control.facts;

/// Tests whether files and network bridges exist on one host, as root sees them. [DefinitionPrecheck] uses it.
public interface HostFiles {
    enum Bridge {
        READY,
        MISSING,
        /// Includes a bridge whose only ports are those of guests.
        DOWN,
        UNKNOWN
    }

    boolean exists(String path);

    Bridge bridge(String name);
}

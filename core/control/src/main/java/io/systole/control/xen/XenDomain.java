package io.systole.control.xen;

/// A domain of Xen on one host.
///
/// @param id     stays when the domain is renamed
/// @param isSent whether an `xl` of this host is migrating or saving it
public record XenDomain(String name, int id, State state, boolean isSent) {
    private static final String INCOMING = "--incoming";
    private static final String MIGRATED_AWAY = "--migratedaway";

    public enum State {
        /// On a processor, idle, or waiting for its turn.
        RUNNING,
        PAUSED,
        SUSPENDED,
        /// Shut down, crashed or dying.
        ENDED
    }

    String guest() {
        return guest(name);
    }

    /// The name that the guest in a domain of this name has while it runs.
    public static String guest(String name) {
        return name.replaceFirst("(" + INCOMING + "|" + MIGRATED_AWAY + ")$", "");
    }

    boolean isIncoming() {
        return name.endsWith(INCOMING);
    }

    /// Whether it is the second domain that a migration needs.
    public boolean isCopy() {
        return isIncoming() || name.endsWith(MIGRATED_AWAY);
    }

    /// Whether it is as it should be only during a migration.
    public boolean isInTransit() {
        return state == State.SUSPENDED || (isCopy() && state == State.PAUSED);
    }

    /// Whether the other hosts must know of it: it is in transit, or the guest is paused.
    public boolean isUnusual() {
        return isInTransit() || state == State.PAUSED;
    }
}

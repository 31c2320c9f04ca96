package io.systole.control.guest.xen;

/// The name, id and state of a Xen domain on one host.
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

    /// Returns the guest's name: the domain name without the suffix that `xl migrate` adds.
    public static String guest(String name) {
        return name.replaceFirst("(" + INCOMING + "|" + MIGRATED_AWAY + ")$", "");
    }

    /// Returns the name that a guest's domain has on the source, once it is handed over to the target.
    public static String migratedAway(String guest) {
        return guest + MIGRATED_AWAY;
    }

    boolean isIncoming() {
        return name.endsWith(INCOMING);
    }

    /// Returns whether this is the temporary second domain of a migration.
    public boolean isCopy() {
        return isIncoming() || name.endsWith(MIGRATED_AWAY);
    }

    /// Returns whether the domain is in a state that should occur only during a migration.
    public boolean isInTransit() {
        return state == State.SUSPENDED || (isCopy() && state == State.PAUSED);
    }

    /// Returns whether the other hosts must know of the domain: it is in transit, or the guest is paused.
    public boolean isUnusual() {
        return isInTransit() || state == State.PAUSED;
    }
}

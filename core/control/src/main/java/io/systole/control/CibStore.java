package io.systole.control;

import io.systole.cib.document.Element;
import java.util.function.Consumer;

/// Access to the CIB of a cluster: reads it, reports its changes, and writes a new configuration.
public interface CibStore {
    /// How often [#update] tries. All hosts may write their notes at the same time.
    int MAX_ATTEMPTS = 10;

    /// Derives a change from a CIB, and writes it. Planning and asking for consent belong in here, because their results hold
    /// only for that CIB.
    @FunctionalInterface
    interface Update<E extends Exception> {
        ClusterReply tryOn(Element basis) throws E;
    }

    /// Returns the current CIB.
    Element document();

    /// Adds a listener, which receives the CIB after each change.
    void watch(Consumer<Element> listener);

    /// Runs the update on the current CIB, and again while its reply is [ClusterReply.Outdated]. Returns the last reply.
    default <E extends Exception> ClusterReply update(Update<E> update) throws E {
        for (int attempt = 1; ; attempt++) {
            ClusterReply reply = update.tryOn(document());
            if (!(reply instanceof ClusterReply.Outdated) || attempt == MAX_ATTEMPTS) return reply;
        }
    }

    /// Writes the configuration of `changed`. The reply is [ClusterReply.Outdated] if the configuration has changed since `basis` was read.
    ClusterReply change(Element basis, Element changed);

    /// Writes the configuration in the name of a user. A live cluster applies that user's ACLs, and records the name.
    default ClusterReply change(Element basis, Element changed, String user) {
        return change(basis, changed);
    }

    /// Throws the exception that a change would throw for lack of a permission, as far as that is known beforehand.
    default void checkMayChange() {}

    /// Drops the cached reports of the hosts, and confirms that this copy of the CIB is up to date.
    ///
    /// @return whether this connection has the same state that a new one would read
    default boolean confirmState() {
        return true;
    }
}

package io.systole.http.client;

import io.systole.control.DomainTrouble;
import io.systole.control.DomainTrouble.Kind;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The `troubles` of a server's state, which is fetched only now and then.
final class RemoteTroubles {
    private static final long PAUSE = Duration.ofSeconds(5).toNanos();

    private List<DomainTrouble> troubles = List.of();
    private long askedAt = System.nanoTime() - PAUSE;

    synchronized List<DomainTrouble> of(Supplier<Map<?, ?>> state) {
        if (System.nanoTime() - askedAt < PAUSE) return troubles;
        try {
            troubles = read(state.get());
        } catch (RemoteException away) {
            // A command that waits outlasts a restart of the server.
        }
        askedAt = System.nanoTime();
        return troubles;
    }

    private static List<DomainTrouble> read(Map<?, ?> state) {
        var found = new ArrayList<DomainTrouble>();
        if (state.get("troubles") instanceof List<?> all)
            for (Object each : all)
                if (each instanceof Map<?, ?> it)
                    found.add(
                            new DomainTrouble(
                                    String.valueOf(it.get("resource")),
                                    new NodeName(String.valueOf(it.get("host"))),
                                    "suspended".equals(it.get("kind"))
                                            ? Kind.SUSPENDED
                                            : Kind.LEFTOVER,
                                    String.valueOf(it.get("what")),
                                    String.valueOf(it.get("remedy")),
                                    String.valueOf(it.get("command"))));
        return List.copyOf(found);
    }
}

package io.systole.simulated;

import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Simulates the migrations that libvirt continues after their agent was killed: with `--p2p`, or after the switch to
/// post-copy.
final class OrphanedMigrations {
    /// How long a stalled migration lasts before libvirt gives up.
    private static final Duration STALL = Duration.ofMinutes(3);

    private record Orphan(String resource, NodeName source, NodeName target, boolean isPostCopy) {}

    private final ActualResources running;
    private final SimulatedTime time;
    private final BiConsumer<String, NodeName> changed;
    private final List<Orphan> orphans = new ArrayList<>();

    /// @param changed receives the resource and each host on which its monitors may now have another result
    OrphanedMigrations(
            ActualResources running, SimulatedTime time, BiConsumer<String, NodeName> changed) {
        this.changed = changed;
        this.running = running;
        this.time = time;
    }

    boolean exist() {
        return !orphans.isEmpty();
    }

    boolean leaves(String resource, NodeName host) {
        return orphans.stream()
                .anyMatch(it -> it.resource.equals(resource) && it.source.equals(host));
    }

    /// Takes over a migration whose agent was killed.
    ///
    /// @param due when the copying ends; in the past if it has stalled
    void adopt(AgentCall call, NodeName source, Instant due) {
        String resource = call.resource();
        NodeName target = call.partner().orElseThrow();
        boolean isStalled = !due.isAfter(time.now());
        boolean isPostCopy =
                call.options().contains("--postcopy")
                        && !isStalled
                        && isIntact(resource, source, target);
        var orphan = new Orphan(resource, source, target, isPostCopy);
        // After the switch to post-copy the guest already runs on the target.
        if (isPostCopy) {
            running.migrate(resource, source, target);
            running.addPausedCopy(resource, source);
        }
        orphans.add(orphan);
        time.at(
                isStalled ? time.now().plus(STALL) : due,
                () -> end(orphan, /* isComplete= */ !isStalled));
    }

    /// Ends the migrations whose domain is gone from the source or the target.
    void notice() {
        for (Orphan orphan : List.copyOf(orphans))
            if (!running.isThere(orphan.resource, orphan.source)
                    || !running.isThere(orphan.resource, orphan.target))
                end(orphan, /* isComplete= */ false);
    }

    private boolean isIntact(String resource, NodeName source, NodeName target) {
        return running.runs(resource, source) && running.isThere(resource, target);
    }

    /// Ends a migration. A post-copy that breaks off leaves both domains paused forever, each with a part of the memory.
    private void end(Orphan orphan, boolean isComplete) {
        if (!orphans.remove(orphan)) return;
        String resource = orphan.resource;
        changed.accept(resource, orphan.source);
        changed.accept(resource, orphan.target);
        if (!orphan.isPostCopy) {
            if (isComplete) running.migrate(resource, orphan.source, orphan.target);
            else running.removePausedCopy(resource, orphan.target);
        } else if (isComplete) running.removePausedCopy(resource, orphan.source);
        else if (running.runs(resource, orphan.target)) {
            // The guest stops running, and its domain stays.
            running.crash(resource, orphan.target, time.now());
            running.addPausedCopy(resource, orphan.target);
        }
    }
}

package io.systole.random.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.request.balance.BalanceMove;
import io.systole.control.request.balance.BalancePlan;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.simulated.SimulatedCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Random clusters with constraints and a constant load, judged by what runs on the simulated hosts. `systole.balance.seed` is the
/// first seed, `systole.balance.clusters` their number.
class RandomBalanceIT {
    private static final int MOST_ROUNDS = 30;

    @Test
    void aConstantLoadComesToRestWithoutAnInterruptionOrAReturn() {
        long first = Long.getLong("systole.balance.seed", 1);
        int clusters = Integer.getInteger("systole.balance.clusters", 150);
        System.out.println("balancing from seed " + first + " on");
        int moves =
                LongStream.range(first, first + clusters).mapToInt(RandomBalanceIT::balance).sum();
        System.out.println(moves + " moves");
        assertTrue(moves > clusters / 20, "too few moves to show anything: " + moves);
    }

    /// @return the number of moves
    private static int balance(long seed) {
        var random = new SplittableRandom(seed);
        var cluster =
                new SimulatedCluster(
                        new MigratableCluster(random).document(),
                        SimulatedCluster.Setup.usual(seed));
        cluster.startDaemons();
        cluster.powerOn();
        settle(cluster);
        for (String vm : cluster.resources().vms()) cluster.load().set(vm, random.nextDouble(9));
        List<Integer> stops = stops(cluster);
        var left = new HashSet<List<Object>>();
        for (int round = 0; round < MOST_ROUNDS; round++) {
            ClusterView view = view(cluster);
            Optional<BalanceMove> move =
                    BalancePlan.of(view, 1, Set.of()).moves().stream().findFirst();
            if (move.isEmpty()) return round;
            Map<String, Optional<NodeName>> before = places(cluster);
            cluster.change(view.document(), move.get().in(view.snapshot(), Optional.empty()));
            settle(cluster);
            String what = "seed %d, %s".formatted(seed, move.get().sentence());
            assertEquals(stops, stops(cluster), what);
            Map<String, Optional<NodeName>> after = places(cluster);
            for (String vm : ResourceSettings.primitives(view.document(), move.get().resource()))
                assertEquals(Optional.of(move.get().to().host()), after.get(vm), what);
            before.forEach((vm, host) -> {
                if (host.equals(after.get(vm))) return;
                left.add(List.of(vm, host));
                assertFalse(
                        left.contains(List.of(vm, after.get(vm))),
                        what + ": " + vm + " has returned");
            });
        }
        throw new AssertionError("seed " + seed + " does not come to rest");
    }

    private static ClusterView view(SimulatedCluster cluster) {
        return ClusterView.of(
                new Snapshot(
                        cluster.document(),
                        cluster.now(),
                        _ -> Policy.CONTINUITY,
                        cluster.reports()));
    }

    /// For longer than a VM rests, so that the rest hides no return.
    private static void settle(SimulatedCluster cluster) {
        Optional<Element> due;
        do {
            cluster.runTo(cluster.now().plus(Duration.ofHours(3)));
            due = PendingChanges.due(view(cluster));
            due.ifPresent(it -> cluster.change(cluster.document(), it));
        } while (due.isPresent());
    }

    private static Map<String, Optional<NodeName>> places(SimulatedCluster cluster) {
        return cluster.resources().single().stream()
                .collect(Collectors.toMap(it -> it, cluster.running()::host));
    }

    private static List<Integer> stops(SimulatedCluster cluster) {
        return cluster.resources().single().stream()
                .map(it -> cluster.running().counters(it, cluster.now()).stops())
                .toList();
    }
}

package io.systole.control.assessment.risk;

import io.systole.cib.Cib;
import io.systole.cib.config.ResourceTree;
import io.systole.cib.document.Element;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.DependencyGraph.Effect;
import io.systole.model.NameList;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Resources whose constraints don't protect their replicated disk. It takes two: an ordering after the promotion, and a
/// colocation with the promoted instance.
record UntiedDisk(Lack lack, List<Tie> ties) implements Risk {
    enum Lack {
        PROMOTION,
        ORDERING,
        COLOCATION
    }

    /// A constraint between a resource and the promotable clone that has its disk.
    record Tie(String id, String user, String disk) {}

    static Stream<Risk> find(AssessedCluster cluster) {
        var promotable = new HashSet<>(cluster.observed().configured().promotable());
        Cib cib = cluster.snapshot().cib();
        return promotable.isEmpty()
                ? Stream.empty()
                : new Search(cib.resources(), new DependencyGraph(cib), promotable).run();
    }

    @Override
    public List<String> subjects() {
        return ties.stream().map(Tie::user).distinct().toList();
    }

    @Override
    public Description describe(AssessedCluster cluster) {
        String users = NameList.and(subjects());
        String disks = NameList.and(ties.stream().map(Tie::disk).distinct().toList());
        NextStep fix =
                cluster.checked(
                        all -> ties.stream().flatMap(it -> fix(it, all, cluster.document())));
        return switch (lack) {
            case PROMOTION ->
                    new Description(
                            "%s may start before the promotion of %s".formatted(users, disks),
                            "The ordering waits only for the start of the disk, and needs first-action=promote.",
                            fix);
            case ORDERING ->
                    new Description(
                            "nothing orders %s after the promotion of %s".formatted(users, disks),
                            "A colocation alone lets the disk be used too early, and be demoted while it is in use.",
                            fix);
            case COLOCATION ->
                    new Description(
                            "nothing keeps %s on the host where %s is promoted"
                                    .formatted(users, disks),
                            "An ordering alone allows a start on a host that can't write to the disk.",
                            fix);
        };
    }

    private Stream<Remedy> fix(Tie tie, RemedyFactory remedies, Element document) {
        if (lack == Lack.COLOCATION) return remedies.colocateWithPromoted(tie.user(), tie.disk());
        return lack == Lack.PROMOTION && ties.stream().allMatch(it -> isPlain(it, document))
                ? remedies.afterPromotion(tie.id())
                : remedies.orderAfterPromotion(tie.user(), tie.disk());
    }

    /// Whether the ordering names the two resources directly, and in this order.
    private static boolean isPlain(Tie tie, Element document) {
        return CibValues.entries(document, "constraints")
                .anyMatch(it ->
                        it.id().equals(tie.id()) && it.attribute("first", "").equals(tie.disk()));
    }

    private record Search(ResourceTree resources, DependencyGraph graph, Set<String> promotable) {
        Stream<Risk> run() {
            List<Tie> afterStart = orderings("start");
            List<Tie> afterPromotion = orderings("promote");
            List<Tie> colocated =
                    graph.dependencies().colocations().stream()
                            .filter(it -> it.points().isInfinity() && isDisk(it.with()))
                            .map(it -> new Tie(it.id(), it.resource(), it.with()))
                            .toList();
            List<Tie> apart =
                    notAfter(afterPromotion, colocated).stream()
                            .filter(it -> !graph.isCloned(it.user()) && !sharesHost(it))
                            .toList();
            List<Tie> unordered = notAfter(notAfter(colocated, afterPromotion), afterStart);
            return Stream.of(
                            new UntiedDisk(Lack.PROMOTION, notAfter(afterStart, afterPromotion)),
                            new UntiedDisk(Lack.ORDERING, unordered),
                            new UntiedDisk(Lack.COLOCATION, apart))
                    .flatMap(it -> Risk.when(!it.ties().isEmpty(), it));
        }

        private List<Tie> orderings(String firstAction) {
            return graph.dependencies().starts().stream()
                    .filter(it ->
                            it.firstAction().equals(firstAction)
                                    && it.thenAction().equals("start")
                                    && isDisk(it.first()))
                    .map(it -> new Tie(it.id(), it.then(), it.first()))
                    .toList();
        }

        /// Returns the ties of disk users that have none of the `others` to the same disk, and start after nothing that has.
        private List<Tie> notAfter(List<Tie> ties, List<Tie> others) {
            var usersByDisk = new HashMap<String, Set<String>>();
            for (Tie other : others)
                for (var disk : resources.primitives(other.disk()))
                    usersByDisk.computeIfAbsent(disk.id(), _ -> new HashSet<>()).add(other.user());
            return ties.stream()
                    .filter(tie -> usesDisks(tie.user()))
                    .filter(tie ->
                            resources.primitives(tie.disk()).stream()
                                    .map(it -> usersByDisk.getOrDefault(it.id(), Set.of()))
                                    .noneMatch(users -> follows(tie.user(), users)))
                    .toList();
        }

        private boolean follows(String user, Set<String> others) {
            return others.contains(user)
                    || others.stream()
                            .anyMatch(it ->
                                    graph.overlap(user, it)
                                            || graph.path(user, it, Effect.STARTS_AFTER)
                                                    .isPresent());
        }

        private boolean sharesHost(Tie it) {
            return graph.path(it.user(), it.disk(), Effect.RUNS_WITH).isPresent()
                    || graph.path(it.disk(), it.user(), Effect.RUNS_WITH).isPresent();
        }

        private boolean isDisk(String resource) {
            return resources.primitives(resource).stream()
                    .anyMatch(it -> it.agent().isStorage() && promotable.contains(it.id()));
        }

        /// Whether the resource is a VM, or what lies between a disk and a VM, such as a file system.
        private boolean usesDisks(String resource) {
            return resources.primitives(resource).stream()
                    .filter(it -> !promotable.contains(it.id()))
                    .anyMatch(it ->
                            it.agent().isStorage()
                                    || it.agent().isVm(/* allowsMigration= */ false));
        }
    }
}

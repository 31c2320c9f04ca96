package io.systole.control.diagnosis;

import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.control.edit.CibValues;
import io.systole.control.edit.DependencyGraph;
import io.systole.control.status.NextStep;
import io.systole.control.view.Snapshot;
import io.systole.model.NameList;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Finds resources whose constraints don't protect their replicated disk. It takes two: an ordering after the promotion, and a
/// colocation with the promoted instance.
final class DiskTieDiagnostic {
    /// A constraint between a resource and the promotable clone that has its disk.
    private record Tie(String id, String user, String disk) {}

    private final Snapshot cluster;
    private final Advisor advisor;
    private final DependencyGraph graph;

    DiskTieDiagnostic(Snapshot cluster, Advisor advisor) {
        this.cluster = cluster;
        this.advisor = advisor;
        this.graph = new DependencyGraph(cluster.cib());
    }

    Stream<Finding> findings() {
        List<Tie> afterStart = orderings("start");
        List<Tie> afterPromotion = orderings("promote");
        List<Tie> colocated =
                graph.dependencies().colocations().stream()
                        .filter(it -> it.points().isInfinity())
                        .map(it -> new Tie(it.id(), it.resource(), it.with()))
                        .filter(it -> isDisk(it.disk()))
                        .toList();
        return Stream.of(
                        finding(
                                notAfter(afterStart, afterPromotion),
                                "%s may start before the promotion of %s.",
                                "The ordering waits only for the start of the disk, and needs first-action=promote.",
                                (all, it) ->
                                        afterStart.stream().allMatch(this::isPlain)
                                                ? all.afterPromotion(it.id())
                                                : all.orderAfterPromotion(it.user(), it.disk())),
                        finding(
                                notAfter(notAfter(colocated, afterPromotion), afterStart),
                                "Nothing orders %s after the promotion of %s.",
                                "A colocation alone lets the disk be used too early, and be demoted while it is in use.",
                                (all, it) -> all.orderAfterPromotion(it.user(), it.disk())),
                        finding(
                                notAfter(afterPromotion, colocated).stream()
                                        .filter(it -> !graph.isCloned(it.user()) && !sharesHost(it))
                                        .toList(),
                                "Nothing keeps %s on the host where %s is promoted.",
                                "An ordering alone allows a start on a host that can't write to the disk.",
                                (all, it) -> all.colocateWithPromoted(it.user(), it.disk())))
                .flatMap(Optional::stream);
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
        return ties.stream()
                .filter(it -> usesDisks(it.user()))
                .filter(tie ->
                        others.stream()
                                .filter(it -> graph.overlap(it.disk(), tie.disk()))
                                .noneMatch(it ->
                                        graph.overlap(tie.user(), it.user())
                                                || graph.path(
                                                                tie.user(),
                                                                it.user(),
                                                                DependencyGraph.Effect.STARTS_AFTER)
                                                        .isPresent()))
                .toList();
    }

    private boolean sharesHost(Tie it) {
        return graph.path(it.user(), it.disk(), DependencyGraph.Effect.RUNS_WITH)
                .or(() -> graph.path(it.disk(), it.user(), DependencyGraph.Effect.RUNS_WITH))
                .isPresent();
    }

    private boolean isDisk(String resource) {
        return parts(resource).anyMatch(it -> it.agent().isStorage() && isPromotable(it));
    }

    /// Whether the resource is a VM, or what lies between a disk and a VM, such as a file system.
    private boolean usesDisks(String resource) {
        return parts(resource)
                .anyMatch(it ->
                        !isPromotable(it)
                                && (it.agent().isStorage()
                                        || it.agent().isVm(/* allowsMigration= */ false)));
    }

    private boolean isPromotable(PrimitiveDefinition it) {
        return cluster.observe().configured().promotable().contains(it.id());
    }

    private Stream<PrimitiveDefinition> parts(String resource) {
        return cluster.cib().resources().primitives(resource).stream();
    }

    /// Whether the ordering names the two resources directly, and in this order.
    private boolean isPlain(Tie tie) {
        return CibValues.entries(cluster.document(), "constraints")
                .anyMatch(it ->
                        it.id().equals(tie.id()) && it.attribute("first", "").equals(tie.disk()));
    }

    private Optional<Finding> finding(
            List<Tie> ties,
            String what,
            String reason,
            BiFunction<RemedyFactory, Tie, Stream<Remedy>> fix) {
        if (ties.isEmpty()) return Optional.empty();
        return Optional.of(
                Finding.danger(
                        what.formatted(
                                NameList.and(ties.stream().map(Tie::user).distinct().toList()),
                                NameList.and(ties.stream().map(Tie::disk).distinct().toList())),
                        reason,
                        NextStep.checked(() ->
                                advisor.confirm(
                                        all -> ties.stream().flatMap(it -> fix.apply(all, it))))));
    }
}

package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.cib.status.MemoryReport;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.model.Behavior;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.status.InterpretedStatus;
import io.systole.scheduler.result.explain.ResourceChange;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// No voluntary migration overfills a host, no guest migrates to a processor that lacks its features, and no VM stays down for a
/// measured limit.
final class HardwareJudge {
    private final SimulatedCluster cluster;
    private final Layout layout;
    private final Health health;
    private final Hardware hardware;
    private final DeclaredRoom room;
    private final Consumer<String> broken;
    private Element planned = Element.of("cib");

    /// Whether the plan starts something, or is made while something is down or a host must go. A migration may then serve that.
    private boolean isEmergency;

    private Optional<Schedule> latest = Optional.empty();

    /// What has come to its host by a start while a partner was running elsewhere, and no other host could take them all.
    private final Set<String> recovered = new HashSet<>();

    HardwareJudge(
            SimulatedCluster cluster,
            Layout layout,
            Health health,
            Hardware hardware,
            DeclaredRoom room,
            Consumer<String> broken) {
        this.cluster = cluster;
        this.layout = layout;
        this.health = health;
        this.hardware = hardware;
        this.room = room;
        this.broken = broken;
    }

    void planned(Element document, TransitionGraph graph) {
        planned = document;
        isEmergency =
                !startedBy(graph).isEmpty()
                        || graph.steps().stream()
                                .anyMatch(
                                        it -> it.isFencing() || it.key().startsWith("do_shutdown"));
    }

    /// Compares the plan with one that ignores the measurements.
    void checkStarts(Schedule plan) {
        latest = Optional.of(plan);
        List<String> ours = startedBy(plan.graph());
        if (!hardware.isMeasured()
                || layout.machines().stream()
                        .filter(it -> cluster.running().hosts(it).isEmpty())
                        .allMatch(ours::contains)) return;
        Schedule.Input input = plan.input();
        List<String> others =
                startedBy(
                        Scheduler.scheduleLive(
                                        input.cib(),
                                        input.now(),
                                        input.policy().without(Behavior.COUNT_MEASURED_MEMORY))
                                .graph());
        for (String vm : layout.machines())
            if (!ours.contains(vm) && cluster.running().hosts(vm).isEmpty())
                health.tally
                        .judge(
                                Promise.STARTS_DESPITE_MEASURED,
                                !others.contains(vm) || !others.containsAll(ours))
                        .unless(Exemption.UNNOTICED_CRASH, () -> seemsToRun(vm, input))
                        .orElse(() -> broken.accept(vm + " stays down for a measured limit"));
    }

    private static boolean seemsToRun(String vm, Schedule.Input input) {
        var situation =
                InterpretedStatus.read(Inventory.expand(input.cib(), input.now(), input.policy()));
        return situation.primitives().stream()
                .anyMatch(it -> it.id().equals(vm) && situation.isServing(it));
    }

    private List<String> startedBy(TransitionGraph graph) {
        return graph.steps().stream()
                .filter(it -> it.kind() == Step.Kind.RESOURCE && it.operation().equals(Task.START))
                .flatMap(it -> it.resource().stream())
                .map(Step.ResourceName::id)
                .filter(layout.singles()::contains)
                .toList();
    }

    void migrates(String vm, NodeName source, NodeName target) {
        if (health.forced.contains(vm) || !cluster.running().runs(vm, source)) return;
        if (!hardware.isCompatible(vm, target)
                && hasReported(source, HostPlatform.ATTRIBUTE)
                && hasReported(target, HostPlatform.ATTRIBUTE))
            broken.accept(
                    "%s migrates to %s, whose processor lacks its features".formatted(vm, target));
        arrives(vm, source, target);
        if (!hasReported(target, MemoryReport.ATTRIBUTE) || room.isInForce()) return;
        // A VM that has to leave must go somewhere, even if it fits nowhere.
        if ((cannotWait(source) || mustAvoidNeighbor(vm, source))
                && cluster.hosts().stream()
                        .filter(it -> !it.name().equals(source))
                        .noneMatch(it -> health.isOpen(it, vm) && hardware.fits(vm, it.name())))
            return;
        health.tally
                .judge(Promise.FITS_MEASURED, hardware.fits(vm, target))
                .unless(
                        Exemption.MIGRATION_CANNOT_WAIT,
                        () -> cannotWait(source) || hasFailedDisk(vm))
                .unless(
                        Exemption.PARTNER,
                        () ->
                                (isEmergency && isBound(vm) && !hasRoomApart(vm, source))
                                        || awaitsStartOfPartner(vm, target)
                                        || mayRepairColocation(vm)
                                        || followsPartner(vm, target)
                                        || isSeparatedByService(vm, source))
                .orElse(() -> broken.accept("%s overfills %s".formatted(vm, target)));
    }

    /// @param source the host itself for a start
    void arrives(String resource, NodeName source, NodeName host) {
        recovered.remove(resource);
        if (source.equals(host)
                && hasPartnerElsewhere(resource, host)
                && cluster.hosts().stream().noneMatch(it -> couldTakeAll(resource, it, host)))
            recovered.add(resource);
        if (!room.isInForce() || cluster.running().runs(resource, host)) return;
        health.tally
                .judge(Promise.FITS_DECLARED, room.fits(resource, host))
                .unless(Exemption.MIGRATION_CANNOT_WAIT, () -> cannotWait(source))
                .unless(Exemption.ERASED_MIGRATION, () -> hasUnrecordedArrival(host))
                .unless(
                        Exemption.HIDDEN_GUEST,
                        () ->
                                cluster.running().on(host).stream()
                                        .anyMatch(it ->
                                                health.undefined.contains(
                                                        new Health.Place(it, host))))
                .orElse(() ->
                        broken.accept("%s exceeds the capacity of %s".formatted(resource, host)));
    }

    private boolean hasPartnerElsewhere(String resource, NodeName host) {
        return layout.machines().stream()
                .filter(it -> !it.equals(resource) && layout.arePartners(it, resource))
                .flatMap(it -> cluster.running().hosts(it).stream())
                .anyMatch(it -> !it.equals(host));
    }

    /// Whether another host has the memory and the storage for the resource and its partners, and nothing speaks against it.
    private boolean couldTakeAll(String resource, SimulatedHost other, NodeName chosen) {
        NodeName name = other.name();
        List<String> all =
                layout.singles().stream().filter(it -> layout.arePartners(it, resource)).toList();
        return !name.equals(chosen)
                && hasReported(name, MemoryReport.ATTRIBUTE)
                && hardware.fits(all, name)
                && all.stream().allMatch(it -> health.welcomes(other, it))
                && all.stream().allMatch(it -> hardware.isCompatible(it, name))
                && layout.disks().stream()
                        .filter(it -> all.contains(it.machine()))
                        .allMatch(it -> it.serves(name, cluster.running()));
    }

    /// A VM is there or on its way, and a controller was lost since its migration began.
    private boolean hasUnrecordedArrival(NodeName host) {
        return layout.machines().stream()
                .filter(it -> cluster.running().isThere(it, host) || hardware.migratesTo(it, host))
                .filter(it -> !ActiveOnHost.on(planned, host).contains(it))
                .anyMatch(it ->
                        !health.lastChanges
                                .getOrDefault(it, Instant.MAX)
                                .isAfter(health.lastControllerLoss));
    }

    private boolean cannotWait(NodeName host) {
        return health.unclean.contains(host) || health.leaving.contains(host);
    }

    /// The administrator has forbidden that it shares a host with a resource that runs there.
    private boolean mustAvoidNeighbor(String vm, NodeName host) {
        return exclusions()
                .anyMatch(pair ->
                        pair.contains(vm)
                                && pair.stream().allMatch(it -> cluster.running().runs(it, host)));
    }

    /// Returns the pairs of resources that must not share a host.
    private Stream<List<String>> exclusions() {
        return planned.selfAndDescendants()
                .filter(it -> it.is("rsc_colocation"))
                .filter(it -> it.attribute("score", "").equals("-INFINITY"))
                .map(it -> List.of(it.attribute("rsc", ""), it.attribute("with-rsc", "")));
    }

    /// The VM has only to avoid its partners, and could do so on a host with enough memory that nothing else is about to take.
    private boolean hasRoomApart(String vm, NodeName source) {
        List<String> partners =
                layout.singles().stream()
                        .filter(it -> !it.equals(vm) && layout.arePartners(it, vm))
                        .toList();
        if (!partners.stream()
                        .allMatch(it ->
                                exclusions().anyMatch(pair -> pair.containsAll(List.of(vm, it))))
                || layout.disks().stream().anyMatch(it -> it.machine().equals(vm))) return false;
        return cluster.hosts().stream()
                .filter(it -> !it.name().equals(source) && health.welcomes(it, vm))
                .map(SimulatedHost::name)
                .filter(it ->
                        hasReported(it, MemoryReport.ATTRIBUTE) && hardware.isCompatible(vm, it))
                .filter(host ->
                        partners.stream().noneMatch(it -> cluster.running().isThere(it, host)))
                .filter(host ->
                        latest.stream()
                                .flatMap(it -> it.explanation().summary().changes().stream())
                                .noneMatch(it ->
                                        layout.singles().contains(it.resource())
                                                && it.to().equals(Optional.of(host))))
                .anyMatch(it -> hardware.fits(vm, it));
    }

    private boolean hasFailedDisk(String vm) {
        return layout.disks().stream()
                .filter(it -> it.machine().equals(vm))
                .map(Layout.Disk::resource)
                .anyMatch(it -> health.everFaulty.contains(it) || health.everFailed.contains(it));
    }

    /// Whether the VM may have to move for the sake of another resource.
    private boolean isBound(String vm) {
        return layout.hasPartner(vm)
                || layout.disks().stream().anyMatch(it -> it.machine().equals(vm));
    }

    /// The plan starts a partner there that is down, but that step waits for a probe.
    private boolean awaitsStartOfPartner(String vm, NodeName target) {
        return latest.stream()
                .flatMap(it -> it.explanation().summary().changes().stream())
                .filter(it -> it.verb() == ResourceChange.Verb.START)
                .filter(it -> it.to().equals(Optional.of(target)))
                .map(ResourceChange::resource)
                .anyMatch(
                        it -> layout.arePartners(it, vm) && cluster.running().hosts(it).isEmpty());
    }

    /// A failure may have broken one of its colocations.
    private boolean mayRepairColocation(String vm) {
        return layout.hasPartner(vm)
                && health.everFailed.stream()
                        .anyMatch(it -> it.equals(vm) || layout.arePartners(it, vm));
    }

    /// Its partner was down and has started there, or has migrated there in a transition whose controller was lost.
    private boolean followsPartner(String vm, NodeName target) {
        return layout.singles().stream()
                .filter(it -> layout.arePartners(it, vm) && cluster.running().runs(it, target))
                .anyMatch(it ->
                        recovered.contains(it)
                                || !health.lastChanges
                                        .getOrDefault(it, Instant.MAX)
                                        .isAfter(health.lastControllerLoss));
    }

    /// A service that has failed on its arrival keeps the partners of its VM from following.
    private boolean isSeparatedByService(String vm, NodeName source) {
        return layout.machines().stream()
                .filter(it ->
                        !it.equals(vm)
                                && layout.arePartners(it, vm)
                                && !cluster.running().runs(it, source))
                .anyMatch(it -> !cluster.services().isUp(it) || !cluster.services().isUp(vm));
    }

    private boolean hasReported(NodeName host, String attribute) {
        return CibValues.transientAttribute(planned, host, attribute).isPresent();
    }
}

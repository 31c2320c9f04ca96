package io.systole.scheduler.facts.status;

import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.HostFact.Defect;
import io.systole.cib.status.HostFact.Unfit;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.hostfact.SuspectedHost;
import io.systole.scheduler.facts.hostfact.UnfitHosts;
import io.systole.scheduler.facts.hostfact.UnfitHosts.Abandoned;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds the hosts on which a VM would run, but probably not serve: they lack its network, or are [SuspectedHost]s.
final class Suspicions {
    private final SituationBuilder builder;
    private final List<SuspectedHost> suspects = new ArrayList<>();

    /// Call this when it is known where the VMs run.
    Suspicions(SituationBuilder builder) {
        this.builder = builder;
        builder.inventoryBuilder.forEachPrimitive(vm ->
                suspects.addAll(
                        SuspectedHost.of(vm, builder.of(vm).failedCheck(), builder.of(vm).active)));
        suspects.removeIf(it -> builder.inventoryBuilder.node(it.host().value()).isEmpty());
    }

    /// Returns the VM's unfit hosts with the suspected ones.
    ///
    /// @param reported by host, the suspicion that it has reported for the VM
    UnfitHosts addTo(UnfitHosts certain, Primitive vm, Map<Node, Unfit> reported) {
        if (suspects.isEmpty() && reported.isEmpty() && vm.meta(CutOffNote.NETWORK_LOST).isEmpty())
            return certain;
        var activity = builder.of(vm);
        boolean canStay =
                !activity.failed
                        && !activity.active.isEmpty()
                        && activity.active.stream()
                                .map(builder::of)
                                .allMatch(it ->
                                        it.isClean() && !it.shuttingDown && !it.isBeingEvacuated());
        // A suspected host is still better than one on which the VM can't start.
        if (!canStay && !certain.defects().isEmpty()) return certain;
        Optional<Abandoned> abandoned =
                canStay && activity.migratable && activity.active.size() == 1
                        ? abandoned(vm, activity.active.getFirst(), reported)
                        : Optional.empty();
        Map<Node, Unfit> found =
                canStay
                        ? againstMigration(
                                vm,
                                reported,
                                abandoned
                                        .filter(it -> activity.active.contains(it.host()))
                                        .map(it -> it.cause().defect()))
                        : withSuspects(vm, reported, _ -> true);
        if (!activity.failed) activity.active.forEach(found::remove);
        var defects = new LinkedHashMap<>(certain.defects());
        found.forEach((host, it) -> defects.putIfAbsent(host, List.of(it)));
        return new UnfitHosts(
                defects,
                /* areExcluded= */ canStay && !defects.isEmpty(),
                certain.startBans(),
                abandoned);
    }

    private static CutOffNote note(Primitive vm) {
        return CutOffNote.parse(vm.meta(CutOffNote.ATTRIBUTE));
    }

    private Optional<Abandoned> abandoned(Primitive vm, Node home, Map<Node, Unfit> reported) {
        if (note(vm).origin().isPresent()
                && note(vm).hosts().contains(home.name())
                && builder.of(vm).failedCheck().filter(FailedCheck::isCutOff).isPresent())
            return Optional.of(
                    new Abandoned(home, new Unfit(vm.id(), Defect.SERVICE_BROKEN, vm.id())));
        return vm.meta(CutOffNote.NETWORK_LOST)
                .flatMap(builder.inventoryBuilder::node)
                .flatMap(host ->
                        (host == home
                                        ? Optional.ofNullable(reported.get(home))
                                                .filter(it -> it.defect().isOfNetwork())
                                        : Optional.of(new Unfit(vm.id(), Defect.ONCE_CUT_OFF, "")))
                                .map(it -> new Abandoned(host, it)));
    }

    private Map<Node, Unfit> withSuspects(
            Primitive vm, Map<Node, Unfit> reported, Predicate<SuspectedHost> which) {
        var found = new LinkedHashMap<>(reported);
        for (SuspectedHost it : suspects)
            if (which.test(it))
                found.putIfAbsent(
                        builder.inventoryBuilder.node(it.host().value()).orElseThrow(),
                        new Unfit(vm.id(), Defect.SERVICE_BROKEN, it.vm()));
        return found;
    }

    /// @param leavesFor why the VM leaves its host, if it does
    private Map<Node, Unfit> againstMigration(
            Primitive vm, Map<Node, Unfit> reported, Optional<Defect> leavesFor) {
        var relevant = new LinkedHashMap<>(reported);
        // No host reaches a VM that is cut off. One without an uplink has nothing to lose.
        if (leavesFor.isPresent()) relevant.values().removeIf(it -> !it.defect().isOfNetwork());
        else
            for (Node home : builder.of(vm).active)
                relevant.values()
                        .removeIf(it ->
                                it.defect() == Defect.UPLINK_LOST && it.equals(reported.get(home)));
        Map<Node, Unfit> found = withSuspects(vm, relevant, _ -> true);
        Predicate<SuspectedHost> isOwn = it -> it.vm().equals(vm.id());
        List<Node> hosts = builder.inventoryBuilder.nodes();
        if (leavesFor.filter(Defect::isOfNetwork).isPresent())
            return hosts.stream()
                            .anyMatch(it ->
                                    !found.containsKey(it)
                                            && it.isClusterNode()
                                            && builder.of(it).isClean()
                                            && !builder.of(it).standby)
                    ? found
                    : withSuspects(vm, relevant, isOwn);
        // The way back stays open for the VMs that have suffered.
        if (SuspectedHost.stopAll(suspects)
                && suspects.stream().filter(isOwn).allMatch(SuspectedHost::isCutOff)) {
            var stopped =
                    new Unfit(
                            vm.id(),
                            Defect.MIGRATIONS_STOPPED,
                            NameList.and(SuspectedHost.hosts(suspects)));
            Optional<NodeName> origin = note(vm).origin();
            for (Node host : hosts)
                if (!origin.equals(Optional.of(host.name()))) found.putIfAbsent(host, stopped);
        }
        return found;
    }
}

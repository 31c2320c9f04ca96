package io.systole.control.request.service;

import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.MigrationRoute;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.CutOffNotes;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The VMs with a service check as one CIB shows them, and what in that CIB speaks against their restart. Not thread-safe.
final class CheckedVms {
    /// So many VMs that fail independently, if they are most, are taken for a fault of the network.
    private static final int MANY = 3;

    final Snapshot cluster;
    private final Map<String, CheckSettings> checks;
    private final Map<String, List<PrimitiveState>> states = new HashMap<>();
    private final Map<String, FailedCheck> notes = new HashMap<>();
    private final Set<NodeName> lost = new HashSet<>();
    private final Map<NodeName, Map<String, HostFact.Unfit>> networkDefects = new HashMap<>();
    private final Map<String, CutOffNote> cutOffs;
    private @Nullable DependencyGraph graph;
    private @Nullable Boolean doMostFail;

    CheckedVms(Snapshot cluster, Map<String, CheckSettings> checks) {
        this.cluster = cluster;
        this.checks = checks;
        this.cutOffs = CutOffNotes.all(cluster.document());
        cluster.observe()
                .primitives()
                .forEach(it -> states.computeIfAbsent(it.id(), _ -> new ArrayList<>()).add(it));
        cluster.observe().failedChecks().forEach(it -> notes.put(it.resource(), it));
        cluster.hosts().stream()
                .filter(it -> !CibValues.isOnline(cluster.document(), it))
                .forEach(lost::add);
    }

    Optional<FailedCheck> note(String vm) {
        return Optional.ofNullable(notes.get(vm));
    }

    private Optional<PrimitiveState> state(String vm) {
        List<PrimitiveState> copies = states.getOrDefault(vm, List.of());
        return copies.size() == 1 ? Optional.of(copies.getFirst()) : Optional.empty();
    }

    /// Returns the host of a VM that runs and whose start is over. Empty also while its host is in doubt.
    Optional<NodeName> host(String vm) {
        return state(vm)
                .filter(this::serves)
                .flatMap(it ->
                        it.migration() instanceof MigrationState.Copying
                                ? it.migration().route().map(MigrationRoute::source)
                                : it.migration() instanceof MigrationState.AwaitingArrival
                                        ? it.migration().route().map(MigrationRoute::target)
                                        : Optional.of(it.nodes().getFirst())
                                                .filter(_ ->
                                                        it.nodes().size() == 1
                                                                && !isMigrating(it)));
    }

    /// Whether the former guest has ended. That is not known while the hosts are probed after a clean-up.
    boolean hasEnded(String vm) {
        return state(vm)
                .filter(it ->
                        it.nodes().isEmpty()
                                ? !it.probed()
                                : (it.serviceWait().isEmpty()
                                        && !isPending(it, Task.START)
                                        && !lost.containsAll(it.nodes())))
                .isEmpty();
    }

    boolean isStopping(String vm) {
        return state(vm).filter(CheckedVms::isStopping).isPresent();
    }

    private static boolean isStopping(PrimitiveState state) {
        return state.pending()
                .filter(it ->
                        it.task().equals(Task.STOP) && state.nodes().equals(List.of(it.node())))
                .isPresent();
    }

    private static boolean isPending(PrimitiveState state, Task task) {
        return state.pending().filter(it -> it.task().equals(task)).isPresent();
    }

    boolean isMigrating(String vm) {
        return state(vm).filter(CheckedVms::isMigrating).isPresent();
    }

    /// Whether the cluster may have more urgent work than migrations.
    boolean isRecovering() {
        return lost.stream().anyMatch(it -> !CibValues.hasLeft(cluster.document(), it))
                || cluster.observe().primitives().stream().anyMatch(PrimitiveState::failed)
                || !cluster.observe().unconfirmedFailures().isEmpty();
    }

    /// Returns what the host has reported against the VM's network.
    Optional<HostFact.Unfit> networkDefect(String vm, NodeName host) {
        return Optional.ofNullable(
                networkDefects
                        .computeIfAbsent(
                                host, _ -> PublishedFacts.networkDefects(cluster.document(), host))
                        .get(vm));
    }

    CutOffNote cutOff(String vm) {
        return cutOffs.getOrDefault(vm, CutOffNote.NONE);
    }

    private static boolean isMigrating(PrimitiveState state) {
        return state.migration().route().isPresent() || state.migration().isInDoubt();
    }

    private boolean serves(PrimitiveState state) {
        return !lost.containsAll(state.nodes())
                && !state.failed()
                && state.serviceWait().isEmpty()
                && !isPending(state, Task.START)
                && !isStopping(state);
    }

    private DependencyGraph graph() {
        if (graph == null) graph = new DependencyGraph(cluster.cib());
        return graph;
    }

    /// Returns why a VM that has a [#host] must not be restarted now, as a clause.
    ///
    /// @param isFailing whether the latest attempts for a VM have failed, which the CIB shows only later
    Optional<String> obstacle(String vm, Instant now, Predicate<String> isFailing) {
        PrimitiveState state = state(vm).orElseThrow();
        if (cluster.policy() != Policy.CONTINUITY)
            return Optional.of("the policy is not continuity");
        if (!state.managed()) return Optional.of("it is unmanaged or in maintenance");
        if (isMigrating(state)) return Optional.of("it is migrating");
        if (state.disabled() || ClusterShutdown.isInForce(cluster.document()))
            return Optional.of("it is being stopped");
        if (cluster.observe().storageOutages().stream().anyMatch(it -> it.users().contains(vm)))
            return Optional.of("its storage does not answer");
        Optional<HostFact.Unfit> defect = networkDefect(vm, state.nodes().getFirst());
        if (defect.isPresent()) return defect.map(it -> it.describe("on its host"));
        return graph().startsAfter(vm)
                .filter(it -> isFailing.test(it) || isUnavailable(it, now))
                .findFirst()
                .map("it depends on %s, which does not serve"::formatted)
                .or(() ->
                        Optional.of("most checked VMs fail, so the network is suspected")
                                .filter(_ -> doMostFail()));
    }

    private boolean isUnavailable(String resource, Instant now) {
        // A bundle has no state of its own.
        return notes.containsKey(resource)
                || (checks.containsKey(resource) && checks.get(resource).isPaused(now))
                || (states.containsKey(resource)
                        && states.get(resource).stream().noneMatch(this::serves));
    }

    private boolean doMostFail() {
        if (doMostFail == null) {
            List<String> independent =
                    checks.entrySet().stream()
                            .filter(it ->
                                    it.getValue().isRegular()
                                            && !it.getValue().isPaused(cluster.now()))
                            .map(Map.Entry::getKey)
                            .filter(it ->
                                    host(it).isPresent()
                                            && graph().startsAfter(it)
                                                    .noneMatch(notes::containsKey))
                            .toList();
            long failing = independent.stream().filter(notes::containsKey).count();
            doMostFail = failing >= MANY && 2 * failing > independent.size();
        }
        return doMostFail;
    }
}

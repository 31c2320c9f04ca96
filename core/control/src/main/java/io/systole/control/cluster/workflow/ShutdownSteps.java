package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.transition.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps of `systole shutdown`: writes its [ClusterShutdown], says when the hosts may power off, and ends it when the
/// resources are back.
public final class ShutdownSteps {
    private static final String LOAD_THRESHOLD = "load-threshold";

    /// With this value Pacemaker does not throttle a busy host. Only a shutdown sets it.
    private static final String UNTHROTTLED = "99999%";

    private ShutdownSteps() {}

    /// Returns the cluster with the request, and with the marks that put it in force. A maintenance run pauses.
    public static Snapshot begun(
            Snapshot cluster, boolean powersOff, Optional<Duration> stopLimit) {
        Instant requested =
                cluster.shutdown()
                        .filter(ClusterShutdown::isInForce)
                        .map(ClusterShutdown::requested)
                        .orElse(cluster.now());
        var shutdown =
                new ClusterShutdown(
                        requested,
                        powersOff,
                        stopLimit,
                        homes(cluster),
                        new ClusterShutdown.Phase.InForce());
        Element document = noted(MaintenanceRun.paused(cluster.document()), shutdown);
        Snapshot changed =
                cluster.with(
                        CibValues.option(document, LOAD_THRESHOLD).isPresent()
                                ? document
                                : CibValues.withOption(document, LOAD_THRESHOLD, UNTHROTTLED));
        for (NodeName host : markedHosts(cluster.document()))
            changed = changed.withTransient(host, shutdown.mark(), "1");
        return changed;
    }

    /// Whether an administrator's own threshold, below ten times the processors, stays in force.
    public static boolean mayBeThrottled(Element document) {
        return CibValues.option(document, LOAD_THRESHOLD)
                .filter(it -> !it.matches("\\d{4,}%?"))
                .isPresent();
    }

    private static Element withThrottling(Element document) {
        return CibValues.option(document, LOAD_THRESHOLD).equals(Optional.of(UNTHROTTLED))
                ? CibValues.withoutOption(document, LOAD_THRESHOLD)
                : document;
    }

    /// Returns the hosts that get the mark of a shutdown that begins now.
    public static List<NodeName> markedHosts(Element document) {
        return CibValues.clusterNodes(document).keySet().stream()
                .filter(it -> CibValues.isOnline(document, it))
                .toList();
    }

    /// Returns the resources of each host that is online. Those that an earlier request has stopped keep their host, because
    /// the power may fail again before they are back.
    private static SequencedMap<NodeName, List<String>> homes(Snapshot cluster) {
        var running = new LinkedHashMap<NodeName, List<String>>();
        for (NodeName host : cluster.hosts())
            if (CibValues.isOnline(cluster.document(), host))
                running.put(host, Drain.presumedOn(cluster.document(), host));
        var placed = running.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        var homes = new LinkedHashMap<>(running);
        cluster.shutdown()
                .filter(it -> it.isInForce() || it.isReturning(cluster.now()))
                .ifPresent(earlier ->
                        earlier.ran()
                                .forEach((host, ran) ->
                                        homes.put(
                                                host,
                                                Stream.concat(
                                                                running
                                                                        .getOrDefault(
                                                                                host, List.of())
                                                                        .stream(),
                                                                ran.stream()
                                                                        .filter(it ->
                                                                                !placed.contains(
                                                                                        it)))
                                                        .toList())));
        return homes;
    }

    public static Element noted(Element document, ClusterShutdown shutdown) {
        Element changed = shutdown.isInForce() ? document : withThrottling(document);
        for (NodeName host : CibValues.hosts(document).keySet())
            changed =
                    shutdown.ran().containsKey(host)
                            ? CibValues.withAttribute(
                                    changed, host, ClusterShutdown.ATTRIBUTE, shutdown.note(host))
                            : withoutNote(changed, host);
        return changed;
    }

    /// Whether the cluster has stopped all that it can. It does not matter whether hosts are leaving, or whether there is a DC.
    public static boolean isComplete(Snapshot cluster) {
        return cluster.observe().primitives().stream()
                        .noneMatch(it ->
                                it.doubt()
                                        .map(UncertainVm::endsByItself)
                                        .orElse(it.managed() && it.migration().isInDoubt()))
                && cluster.schedule().graph().steps().stream()
                        .noneMatch(it -> it.kind() == Step.Kind.RESOURCE);
    }

    /// Returns a phrase such as `web on xen1` for each failed stop. During a shutdown the scheduler counts it as done.
    public static List<String> failedStops(Snapshot cluster) {
        return cluster.observe().primitives().stream()
                .flatMap(it ->
                        it.failures().stream()
                                .filter(failure -> failure.task().equals(Task.STOP))
                                .map(failure -> it.id() + " on " + failure.node()))
                .distinct()
                .toList();
    }

    /// Returns the resources that run or may run, the unmanaged ones first.
    public static List<String> running(Snapshot cluster) {
        return cluster.observe().primitives().stream()
                .filter(it ->
                        (!it.nodes().isEmpty() || it.doubt().isPresent())
                                && !cluster.cib().resources().isFenceDevice(it.id()))
                .sorted(Comparator.comparing(PrimitiveState::managed))
                .map(PrimitiveState::id)
                .distinct()
                .toList();
    }

    public static boolean isPowerOffDue(Snapshot cluster) {
        return cluster.shutdown().filter(it -> it.isInForce() && it.powersOff()).isPresent()
                && isComplete(cluster);
    }

    /// Returns the CIB without the notes of the hosts whose resources run again. One that has started elsewhere, because its host
    /// was not ready, moves back if it can do that live.
    static Optional<Element> due(ClusterView view) {
        Element throttled = withThrottling(view.document());
        if (throttled != view.document()) return Optional.of(throttled);
        ClusterShutdown shutdown =
                view.snapshot().shutdown().filter(_ -> view.isSettled()).orElse(null);
        if (shutdown == null) return Optional.empty();
        Element document = view.document();
        Set<String> down =
                view.snapshot().observe().primitives().stream()
                        .filter(it -> it.nodes().isEmpty() && !it.disabled() && it.managed())
                        .map(PrimitiveState::id)
                        .collect(Collectors.toSet());
        Set<String> running =
                view.snapshot().hosts().stream()
                        .flatMap(it -> Drain.movableOn(document, it).stream())
                        .collect(Collectors.toSet());
        Element changed = document;
        for (var home : shutdown.ran().entrySet()) {
            NodeName host = home.getKey();
            if (!shutdown.isReturning(view.now())) changed = withoutNote(changed, host);
            else if (CibValues.hasJoined(document, host)
                    && home.getValue().stream()
                            .allMatch(it ->
                                    Collections.disjoint(
                                            ResourceSettings.primitives(document, it), down)))
                changed =
                        withoutNote(
                                movedBack(
                                        changed,
                                        host,
                                        home.getValue().stream().filter(running::contains).toList(),
                                        view.now()),
                                host);
        }
        return CibValues.hasSameConfiguration(document, changed)
                ? Optional.empty()
                : Optional.of(LiveReturn.only(view.snapshot(), changed));
    }

    private static Element movedBack(
            Element document, NodeName host, List<String> resources, Instant now) {
        if (Drain.isOn(document, host)) return document;
        Element changed = document;
        List<String> there = Drain.foundOn(document, host);
        for (String resource : resources)
            if (!there.contains(resource) && TemporaryRule.target(changed, resource).isEmpty())
                changed = TemporaryRule.added(changed, resource, host, now);
        return changed;
    }

    private static Element withoutNote(Element document, NodeName host) {
        return CibValues.attribute(document, host, ClusterShutdown.ATTRIBUTE).isEmpty()
                ? document
                : CibValues.withoutAttributeAndEmptyBlock(
                        document, host, ClusterShutdown.ATTRIBUTE);
    }
}

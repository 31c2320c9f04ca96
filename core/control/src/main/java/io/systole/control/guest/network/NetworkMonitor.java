package io.systole.control.guest.network;

import io.systole.cib.document.Element;
import io.systole.cib.status.CutOffNote;
import io.systole.control.CibStore;
import io.systole.control.QuorateWriter;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.SchedulerNotice;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.view.UnfinishedMigrations;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The task of `systoled` that tests the guests' networks on this host. Its findings are prechecks and host facts. If the host
/// has lost a network, it notes in the CIB which VMs are to leave. Thread-safe.
public final class NetworkMonitor {
    /// The cluster option that switches the test frames off.
    public static final String OPTION = "network-test";

    /// The pause between two calls of [#update].
    public static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /// How often the reports are read while all is well, and networks are looked for while there are none.
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);

    /// @param leaving the VMs whose note names this host
    private record Settings(
            Element configuration,
            boolean isStockDeciding,
            boolean hasVms,
            boolean acts,
            boolean sendsFrames,
            List<String> leaving) {}

    private final NodeName self;
    private final QuorateWriter writer;
    private final NetworkHost host;
    private final Supplier<Snapshot> snapshots;
    private final Consumer<List<PrecheckResult>> findings;
    private final TaskStatus status;
    private final Consumer<String> log;
    private final Map<String, NetworkJudge> judges = new LinkedHashMap<>();
    private Settings settings =
            new Settings(Element.of("configuration"), false, false, false, false, List.of());
    private Map<NodeName, NetworkReport> reports = Map.of();
    private NetworkReport published = NetworkReport.EMPTY;
    private @Nullable Snapshot parsed;
    private Instant beganAt = Instant.EPOCH;
    private Instant testedAt = Instant.EPOCH;
    private Instant readAt = Instant.EPOCH;

    /// @param findings takes the results of each test, before other hosts learn of them
    public NetworkMonitor(
            NodeName self,
            CibStore cluster,
            NetworkHost host,
            Supplier<Snapshot> snapshots,
            Consumer<List<PrecheckResult>> findings,
            TaskStatus status,
            Consumer<String> log) {
        this.self = self;
        this.writer = new QuorateWriter(cluster);
        this.host = host;
        this.snapshots = snapshots;
        this.findings = findings;
        this.status = status;
        this.log = log;
    }

    /// Call this periodically while the CIB is up to date.
    public synchronized void update() {
        boolean isFailing =
                judges.values().stream()
                        .anyMatch(it -> it.entry().condition() == NetworkReport.Condition.FAILING);
        if (isFailing || isOlder(testedAt, judges.isEmpty() ? IDLE_INTERVAL : INTERVAL))
            run(/* isUrgent= */ false);
        else if (!published.networks().isEmpty()) findings.accept(results());
    }

    /// Tests now, for a plan. All hosts do so together, and a new silence needs a further test to be confirmed.
    public synchronized void refresh() {
        int round = 0;
        do run(/* isUrgent= */ true);
        while (++round < 3 && judges.values().stream().anyMatch(NetworkJudge::isInDoubt));
    }

    /// Returns the same snapshot while the CIB is the same, so that it is parsed once.
    private Snapshot latest() {
        Snapshot present = snapshots.get();
        if (parsed == null || parsed.document() != present.document()) parsed = present;
        return parsed;
    }

    private boolean isOlder(Instant time, Duration age) {
        return Duration.between(time, snapshots.get().now()).abs().compareTo(age) >= 0;
    }

    private void run(boolean isUrgent) {
        Snapshot before = snapshots.get();
        if (!CibValues.isOnline(before.document(), self)) return;
        testedAt = before.now();
        readSettings(before);
        try {
            test(before.document(), isUrgent);
            noteLeaving(latest());
            status.succeeded();
        } catch (IOException failure) {
            status.failed(
                    "The guests' networks are not supervised (%s).".formatted(failure.getMessage()),
                    "Check `systemctl status pacemaker systole-helper.socket`.");
        }
    }

    private void readSettings(Snapshot cluster) {
        Element document = cluster.document();
        Element configuration = document.child("configuration").orElse(document);
        boolean isStockDeciding =
                SchedulerNotice.in(document).stream().anyMatch(SchedulerNotice::isStockDeciding);
        if (configuration == settings.configuration && isStockDeciding == settings.isStockDeciding)
            return;
        boolean acts = cluster.policy() == Policy.CONTINUITY;
        boolean sendsFrames =
                acts
                        && CibValues.option(document, OPTION)
                                .flatMap(LenientParser::bool)
                                .orElse(true);
        if (sendsFrames != settings.sendsFrames) judges.clear();
        settings =
                new Settings(
                        configuration,
                        isStockDeciding,
                        !PrecheckPolicy.vms(cluster.cib()).isEmpty(),
                        acts,
                        sendsFrames,
                        ResourceSettings.all(document)
                                .filter(it ->
                                        ResourceSettings.value(it, CutOffNote.NETWORK_LOST)
                                                .filter(self::isSame)
                                                .isPresent())
                                .map(Element::id)
                                .toList());
    }

    private void test(Element document, boolean isUrgent) throws IOException {
        List<NodeName> others =
                CibValues.clusterNodes(document).keySet().stream()
                        .filter(it -> !it.equals(self) && CibValues.isOnline(document, it))
                        .toList();
        List<NodeName> asked = settings.sendsFrames ? others : List.of();
        List<NetworkProbe> probes;
        try {
            probes = settings.hasVms ? host.probe(asked, isUrgent) : List.of();
        } catch (IOException failure) {
            findings.accept(
                    judges.values().stream()
                            .flatMap(it -> it.vms().stream())
                            .distinct()
                            .<PrecheckResult>map(it ->
                                    PrecheckResult.Unchecked.of(
                                            it,
                                            MissedPrecheck.Reason.NETWORK,
                                            String.valueOf(failure.getMessage())))
                            .toList());
            publish(NetworkReport.EMPTY);
            // The prechecks report a helper that fails on a host without such networks.
            if (judges.isEmpty()) return;
            throw failure;
        }
        if (!probes.isEmpty()
                && (isUrgent
                        || isOlder(readAt, IDLE_INTERVAL)
                        || probes.stream()
                                .anyMatch(it ->
                                        it.uplink() == Uplink.DOWN
                                                || !it.reached().containsAll(asked)))) {
            reports = host.reports();
            readAt = testedAt;
            // It is lost when Pacemaker restarts.
            published = reports.getOrDefault(self, NetworkReport.EMPTY);
        }
        var entries = new LinkedHashMap<String, NetworkReport.Entry>();
        for (NetworkProbe probe : probes) {
            var ofPeers = new LinkedHashMap<NodeName, NetworkReport.Entry>();
            for (NodeName other : others)
                Optional.ofNullable(
                                reports.getOrDefault(other, NetworkReport.EMPTY)
                                        .networks()
                                        .get(probe.key()))
                        .ifPresent(it -> ofPeers.put(other, it));
            // The first results count at once: VMs may return as soon as a host has joined.
            if (judges.isEmpty()) beganAt = testedAt;
            NetworkJudge judge =
                    judges.computeIfAbsent(probe.key(), _ -> new NetworkJudge(self, probe));
            judge.update(
                    probe,
                    asked,
                    ofPeers,
                    testedAt,
                    isUrgent || !isOlder(beganAt, INTERVAL.multipliedBy(2)));
            entries.put(probe.key(), judge.entry());
        }
        judges.keySet().retainAll(entries.keySet());
        findings.accept(results());
        publish(new NetworkReport(entries));
    }

    private void publish(NetworkReport report) throws IOException {
        if (!report.equals(published)) host.publish(report);
        published = report;
    }

    private List<PrecheckResult> results() {
        if (judges.values().stream().allMatch(NetworkJudge::isCalm)) return List.of();
        Snapshot cluster = latest();
        var homes = new HashMap<String, List<NodeName>>();
        // A VM that has just left must be known as another host's by the next plan.
        for (PrimitiveState it : cluster.observe().primitives())
            homes.put(
                    it.id(),
                    it.migration()
                            .route()
                            .map(route ->
                                    List.of(
                                            it.migration() instanceof MigrationState.Copying
                                                    ? route.source()
                                                    : route.target()))
                            .orElse(it.nodes()));
        return judges.values().stream()
                .flatMap(judge ->
                        judge.vms().stream()
                                .flatMap(
                                        vm -> judge.results(vm, homes.getOrDefault(vm, List.of()))))
                .toList();
    }

    /// The note stays with a VM that has left, so that it does not come back by itself.
    private void noteLeaving(Snapshot cluster) throws IOException {
        Set<String> cutOff =
                judges.values().stream()
                        .filter(it -> settings.acts && it.callsForLeaving(testedAt))
                        .flatMap(it -> it.vms().stream())
                        .collect(Collectors.toSet());
        if (cutOff.isEmpty() && settings.leaving.isEmpty()) return;
        Element changed = cluster.document();
        var added = new ArrayList<String>();
        for (String vm : ActiveOnHost.on(cluster.document(), self)) {
            boolean leaves =
                    cutOff.contains(vm)
                            && cluster.observe()
                                    .metaAttribute(vm, "on-network-loss")
                                    .filter("ignore"::equalsIgnoreCase)
                                    .isEmpty();
            if (leaves == settings.leaving.contains(vm) || !isAtRestHere(vm, cluster)) continue;
            changed =
                    leaves
                            ? ResourceSettings.with(
                                    changed, vm, CutOffNote.NETWORK_LOST, self.value())
                            : ResourceSettings.without(changed, vm, CutOffNote.NETWORK_LOST);
            if (leaves) added.add(vm);
        }
        if (!CibValues.hasSameConfiguration(changed, cluster.document())
                && new UnfinishedMigrations(cluster).endangers(changed).isEmpty()
                && writer.commit(cluster, changed, "the note of a lost network")
                && !added.isEmpty())
            log.accept(
                    "This host has lost the network of %s. What can migrate live leaves it. See `systole status`."
                            .formatted(NameList.and(added)));
    }

    private boolean isAtRestHere(String vm, Snapshot cluster) {
        return cluster.observe().primitives().stream()
                .anyMatch(it ->
                        it.id().equals(vm)
                                && it.nodes().equals(List.of(self))
                                && it.migration() instanceof MigrationState.None);
    }
}

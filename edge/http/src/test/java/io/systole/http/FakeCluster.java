package io.systole.http;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.DaemonReportsCache;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.history.PastCibs;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// The office of the examples, as a document to which nothing happens by itself.
final class FakeCluster implements Cluster, PastCibs {
    static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");

    private final List<Consumer<Element>> listeners = new CopyOnWriteArrayList<>();
    private final List<JournalEntry> past = new ArrayList<>();
    private volatile Element document = office();

    /// What was done to it, except for changes of the document.
    final List<String> deeds = new CopyOnWriteArrayList<>();

    volatile List<LeftoverDomain> troubles = List.of();
    volatile List<TaskFailure> failures = List.of();
    volatile ReportAttributes attributes = ReportAttributes.NONE;
    volatile boolean isFencerDown;
    volatile boolean areDomainsUnknown;
    volatile boolean hasBug;

    /// The time at which changes are recorded.
    volatile Instant time = NOW;

    @Override
    public DaemonReports reports() {
        return DaemonReportsCache.uncached(this, attributes, failures);
    }

    @Override
    public HostPrechecks prechecks() {
        return HostPrechecks.NONE;
    }

    @Override
    public void repeatPrechecks() {}

    @Override
    public Reported<Map<String, MigrationProgress>> migrationProgress() {
        if (hasBug) throw new IllegalStateException("a planted bug");
        return new Reported.Known<>(Map.of());
    }

    @Override
    public Reported<List<LeftoverDomain>> leftoverDomains() {
        return areDomainsUnknown
                ? new Reported.Unknown<>("no attrd")
                : new Reported.Known<>(troubles);
    }

    private static Element office() {
        Path file = Path.of(System.getProperty("systole.home"), "examples/office/cib.xml");
        try (InputStream in = Files.newInputStream(file)) {
            return ((ReadResult.Read) CibReader.read(in, "office")).cib().root();
        } catch (IOException absent) {
            throw new IllegalStateException(absent);
        }
    }

    @Override
    public Element document() {
        return document;
    }

    @Override
    public void watch(Consumer<Element> listener) {
        listeners.add(listener);
    }

    @Override
    public synchronized ClusterReply change(Element basis, Element changed) {
        if (!CibValues.hasSameConfiguration(basis, document)) return new ClusterReply.Outdated();
        publish(CibVersion.of(document).next().applyTo(changed));
        return ClusterReply.accepted();
    }

    /// Notes who it was, as Pacemaker does.
    @Override
    public synchronized ClusterReply change(Element basis, Element changed, String user) {
        return change(basis, changed.with("update-user", user));
    }

    /// Changes the status.
    synchronized void changeStatus(UnaryOperator<Element> change) {
        CibVersion old = CibVersion.of(document);
        var next = new CibVersion(old.adminEpoch(), old.epoch(), old.updates() + 1);
        publish(next.applyTo(change.apply(document)));
    }

    private void publish(Element next) {
        document = next;
        past.add(new JournalEntry(time, new CibUpdate(next, Optional.empty())));
        listeners.forEach(listener -> listener.accept(next));
    }

    @Override
    public ClusterReply fence(NodeName host, FenceAction action) {
        deeds.add("fence " + host);
        return ClusterReply.accepted();
    }

    @Override
    public ClusterReply confirmOff(NodeName host) {
        deeds.add("confirm " + host);
        return ClusterReply.accepted();
    }

    @Override
    public Optional<Votes> votes() {
        var hosts = List.copyOf(CibValues.hosts(document()).keySet());
        return Optional.of(Votes.oneEach(hosts, hosts.size()));
    }

    @Override
    public Reported<List<PastFencing>> fencings() {
        if (isFencerDown) return new Reported.Unknown<>("no fencer");
        return new Reported.Known<>(
                List.of(fencing(NOW, false), fencing(NOW.minusSeconds(3600), true)));
    }

    private static PastFencing fencing(Instant at, boolean worked) {
        return new PastFencing(
                new NodeName("kvm2"),
                FenceAction.REBOOT,
                Optional.of(new NodeName("kvm1")),
                at,
                worked);
    }

    volatile Runnable duringCleanUp = () -> {};

    @Override
    public ClusterReply cleanUp(String resource) {
        duringCleanUp.run();
        deeds.add("clean up " + resource);
        return ClusterReply.accepted();
    }

    @Override
    public ClusterReply cleanUp(String resource, NodeName host) {
        return cleanUp(resource + " on " + host);
    }

    // ---- The past.

    @Override
    public synchronized Optional<JournalEntry> at(Instant moment) {
        return past.stream().filter(it -> !it.at().isAfter(moment)).reduce((_, last) -> last);
    }

    @Override
    public synchronized void between(Instant from, Instant until, Consumer<JournalEntry> reader) {
        at(from).ifPresent(reader);
        past.stream()
                .filter(it -> it.at().isAfter(from) && !it.at().isAfter(until))
                .forEach(reader);
    }

    volatile boolean isBehind;

    @Override
    public boolean confirmState() {
        return !isBehind;
    }

    @Override
    public ClusterReply markHosts(String mark) {
        for (NodeName host : ShutdownSteps.markedHosts(document()))
            changeStatus(it ->
                    new Snapshot(it, NOW, _ -> Policy.CONTINUITY)
                            .withTransient(host, mark, "1")
                            .document());
        return ClusterReply.accepted();
    }
}

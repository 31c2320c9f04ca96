package io.systole.http.client;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.DaemonReportsCache;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.ConfigurationHistory;
import io.systole.control.past.history.ConfigurationHistory.Change;
import io.systole.control.past.history.PastDecisions;
import io.systole.control.request.execution.ClusterTime;
import io.systole.http.client.RemoteException.Reason;
import io.systole.http.json.Json;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Implements [Cluster] on top of the HTTP API of one of its hosts. It is thread-safe.
///
/// It reads CIBs with their secrets, as a program on a host does. The secrets are masked where they are shown.
public final class RemoteCluster implements Cluster, ClusterTime, AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

    /// @param time  the cluster's time when the CIB was read
    /// @param taken `System.nanoTime()` when the CIB was read
    private record Reading(Element document, Instant time, long taken) {}

    private final RemoteLeftovers leftovers = new RemoteLeftovers();
    private final RemoteServer server;
    private final List<Consumer<Element>> listeners = new CopyOnWriteArrayList<>();
    private final Thread listening = Thread.ofVirtual().unstarted(this::listen);
    private final DaemonReportsCache reportsCache = new DaemonReportsCache();

    /// Why the last request to repeat the prechecks failed, if it did. [#prechecks] reports it with the older results.
    private volatile Optional<String> repetitionError = Optional.empty();

    /// Set once the server has refused this user the events. The CIB is no longer followed then.
    private volatile Optional<RemoteException> denial = Optional.empty();

    /// A viewer gets the CIB masked. Its digests fit the masks, so plans are the same.
    private final Disclosure allowed;

    private volatile Reading latest;

    private RemoteCluster(RemoteServer server) {
        this.server = server;
        record Session(boolean mayChange) {}
        allowed = Disclosure.shownIf(server.get("/v1/session", Session.class).mayChange());
        latest = read();
    }

    /// @throws RemoteException if the server does not answer
    public static RemoteCluster connect(RemoteServer server) {
        var cluster = new RemoteCluster(server);
        cluster.listening.start();
        return cluster;
    }

    /// Returns the policy by which the cluster decides.
    public Policy policy() {
        record State(Policy policy) {}
        return server.get("/v1/state", State.class).policy();
    }

    // ---- Time.

    @Override
    public Instant instant() {
        Reading known = latest;
        return known.time().plusNanos(System.nanoTime() - known.taken());
    }

    /// @throws RemoteException if the user may no longer see the cluster, so that waiting is in vain
    @Override
    public void pause() throws InterruptedException {
        if (denial.isPresent()) throw denial.get();
        Thread.sleep(POLL_INTERVAL);
    }

    // ---- The CIB.

    @Override
    public Element document() {
        return latest.document();
    }

    @Override
    public void watch(Consumer<Element> listener) {
        listeners.add(listener);
    }

    private Reading read() {
        var response = server.get("/v1/document?" + query(allowed));
        Instant time =
                response.headers().firstValue("Systole-Time").map(Instant::parse).orElseThrow();
        return new Reading(parsed(response.body()), time, System.nanoTime());
    }

    private static Element parsed(String xml) {
        return XmlTreeReader.parse(new StringReader(xml), "document")
                .orElseThrow(problem -> new RemoteException(Reason.REFUSED, problem.toString()));
    }

    private synchronized void refresh() {
        Reading next = read();
        if (CibVersion.of(next.document()).equals(CibVersion.of(latest.document()))) return;
        latest = next;
        listeners.forEach(listener -> listener.accept(next.document()));
    }

    /// Follows the event stream, and reads the CIB again whenever an event's id, which is a CIB version, differs from the
    /// known version. Reconnects when the stream ends, but does not repeat refused credentials, which could lock the account.
    private void listen() {
        while (!Thread.currentThread().isInterrupted()) {
            try (var in =
                    new BufferedReader(
                            new InputStreamReader(
                                    server.stream("/v1/events"), StandardCharsets.UTF_8))) {
                for (String line = in.readLine(); line != null; line = in.readLine())
                    if (line.startsWith("id: ") && !line.substring(4).equals(cibVersion()))
                        refresh();
                Thread.sleep(RECONNECT_DELAY);
            } catch (IOException | RemoteException e) {
                if (e instanceof RemoteException refusal
                        && refusal.reason() == Reason.NOT_ALLOWED) {
                    denial = Optional.of(refusal);
                    return;
                }
                if (!sleepBeforeReconnect()) return;
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    /// Returns false if the thread was interrupted, which means that this cluster was closed.
    private static boolean sleepBeforeReconnect() {
        try {
            Thread.sleep(RECONNECT_DELAY);
            return true;
        } catch (InterruptedException closed) {
            return false;
        }
    }

    private String cibVersion() {
        return CibVersion.of(document()).toString();
    }

    // ---- History.

    public PastDecisions past(Disclosure disclosure) {
        return new RemoteHistory(this, server, disclosure);
    }

    public ConfigurationHistory configurations(Instant from, Disclosure disclosure) {
        record All(List<Change> configurations) {}
        All all =
                server.get("/v1/configurations?from=" + from + "&" + query(disclosure), All.class);
        return new ConfigurationHistory(all.configurations(), this::configuration);
    }

    /// Returns the present CIB with the past configuration that this change has led to.
    private Element configuration(Change after) {
        var response =
                server.get("/v1/configurations/" + escaped(after.number()) + "?" + query(allowed));
        // Keep the present status: it shows which parameters the agents declare as private.
        return document().changingChild("configuration", _ -> parsed(response.body()));
    }

    // ---- Changes.

    /// Returns when the change is visible in [#document].
    @Override
    public ClusterReply change(Element basis, Element changed) {
        CibVersion version = CibVersion.of(basis);
        ClusterReply reply =
                server.put(
                        "/v1/configuration",
                        CibWriter.write(changed.child("configuration").orElseThrow()),
                        "\"%d.%d\"".formatted(version.adminEpoch(), version.epoch()));
        refresh();
        return reply;
    }

    @Override
    public ClusterReply markHosts(String mark) {
        return server.post("/v1/shutdown/marks/" + escaped(mark), "");
    }

    @Override
    public ClusterReply cleanUp(String resource) {
        return cleanUp(resource, Optional.empty(), false);
    }

    @Override
    public ClusterReply cleanUp(String resource, NodeName host) {
        return cleanUp(resource, Optional.of(host), false);
    }

    @Override
    public ClusterReply cleanUpDespiteRisk(String resource, Optional<NodeName> host) {
        return cleanUp(resource, host, true);
    }

    private ClusterReply cleanUp(String resource, Optional<NodeName> host, boolean isRiskAccepted) {
        return server.post(
                "/v1/resources/%s/cleanup?acceptOutages=%s%s"
                        .formatted(
                                escaped(resource),
                                isRiskAccepted,
                                host.map(it -> "&host=" + escaped(it.value())).orElse("")),
                "");
    }

    static String query(Disclosure disclosure) {
        return "showSecrets=" + (disclosure == Disclosure.SHOWN);
    }

    private static String escaped(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    // ---- Fencing.

    /// Returns when the fencing has begun.
    @Override
    public ClusterReply fence(NodeName host, FenceAction action) {
        return server.post("/v1/fencings", Json.line(Map.of("host", host, "action", action)));
    }

    @Override
    public ClusterReply confirmOff(NodeName host) {
        return server.post("/v1/fencings/%s/confirm".formatted(escaped(host.value())), "");
    }

    @Override
    public Reported<List<PastFencing>> fencings() {
        record Fencings(List<PastFencing> history, Optional<String> historyUnknown) {}
        Fencings answer = server.get("/v1/fencings", Fencings.class);
        return answer.historyUnknown().isPresent()
                ? new Reported.Unknown<>(answer.historyUnknown().get())
                : new Reported.Known<>(answer.history());
    }

    // ---- Votes and the hosts' reports.

    /// Returns empty if the votes are unknown, also because the server does not answer.
    @Override
    public Optional<Votes> votes() {
        try {
            record Quorum(Optional<Votes> votes) {}
            return server.get("/v1/quorum", Quorum.class).votes();
        } catch (RemoteException unknown) {
            return Optional.empty();
        }
    }

    /// Returns unknown reports if the server is unreachable, so that a waiting command survives the server's absence.
    @Override
    public DaemonReports reports() {
        try {
            return reportsCache.of(
                    this,
                    Instant.now(),
                    () -> DaemonReports.ofHosts(prechecks(), reportAttributes(), failures()));
        } catch (RemoteException e) {
            return DaemonReports.unknown(
                    String.valueOf(e.getMessage()), "Check systoled on that host, or ask another.");
        }
    }

    private ReportAttributes reportAttributes() {
        try {
            return server.get("/v1/reports", ReportAttributes.class);
        } catch (RemoteException failure) {
            return ReportAttributes.unreadable(error(failure));
        }
    }

    /// Returns the failures in the server's status. They are not cached.
    public List<TaskFailure> failures() {
        record State(List<TaskFailure> failures) {}
        return server.get("/v1/state", State.class).failures();
    }

    // ---- Migrations and maintenance runs.

    /// Reports the prechecks as unreadable if the server is too old to know them.
    @Override
    public HostPrechecks prechecks() {
        try {
            HostPrechecks checks = server.get("/v1/checks", HostPrechecks.class);
            return repetitionError.map(checks::notRepeated).orElse(checks);
        } catch (RemoteException unknown) {
            return HostPrechecks.unreadable(error(unknown));
        }
    }

    /// Returns the message without its full stop, for use as part of a sentence.
    private static String error(RemoteException failure) {
        return String.valueOf(failure.getMessage()).replaceFirst("\\.$", "");
    }

    @Override
    public RunCommandState runCommand() {
        record Command(RunCommandState state) {}
        try {
            return server.get("/v1/maintenance/command", Command.class).state();
        } catch (RemoteException unknown) {
            return RunCommandState.UNKNOWN;
        }
    }

    /// Takes, renews or releases the lease by which the command of a maintenance run shows that it is still running.
    @Override
    public boolean leaseRun(boolean isHeld) {
        try {
            return server.post("/v1/maintenance/command", "{\"held\":%s}".formatted(isHeld))
                    .isAccepted();
        } catch (RemoteException e) {
            return false;
        } finally {
            reportsCache.clear();
        }
    }

    @Override
    public void repeatPrechecks() {
        try {
            server.get("/v1/checks?repeat=true");
            repetitionError = Optional.empty();
        } catch (RemoteException failure) {
            repetitionError = Optional.of(error(failure));
        }
        reportsCache.clear();
    }

    @Override
    public Reported<Map<String, MigrationProgress>> migrationProgress() {
        record Copying(
                Optional<Double> share,
                OptionalLong rate,
                OptionalLong left,
                OptionalLong round,
                OptionalLong throttle) {
            Optional<MigrationProgress> progress() {
                return share.map(it -> new MigrationProgress(it, rate, left, round, throttle));
            }
        }
        record Resource(String id, Optional<Copying> migration) {}
        record State(List<Resource> resources) {}
        var progress = new LinkedHashMap<String, MigrationProgress>();
        for (Resource resource : server.get("/v1/state", State.class).resources())
            resource.migration()
                    .flatMap(Copying::progress)
                    .ifPresent(it -> progress.put(resource.id(), it));
        return new Reported.Known<>(progress);
    }

    @Override
    public Reported<List<LeftoverDomain>> leftoverDomains() {
        return leftovers.of(server);
    }

    @Override
    public void close() {
        listening.interrupt();
        server.close();
    }
}

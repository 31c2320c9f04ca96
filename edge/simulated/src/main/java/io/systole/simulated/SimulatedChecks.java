package io.systole.simulated;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.control.guest.network.NetworkHost;
import io.systole.control.guest.network.NetworkMonitor;
import io.systole.control.guest.network.NetworkProbe;
import io.systole.control.guest.network.NetworkReport;
import io.systole.control.request.service.GuestCondition;
import io.systole.control.request.service.ServiceHost;
import io.systole.control.request.service.ServiceSupervisor;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the real [ServiceSupervisor] and [NetworkMonitor] on each simulated host, and injects what makes a check fail although its guest is well.
public final class SimulatedChecks {
    private static final TaskStatus UNREAD =
            new TaskStatus() {
                @Override
                public void failed(String problem, String advice) {}

                @Override
                public void succeeded() {}
            };

    private record Way(NodeName host, String vm) {}

    private final SimulatedCluster cluster;
    private final SimulatedTime time;
    private final Map<NodeName, Daemon> daemons = new LinkedHashMap<>();
    private final Map<NodeName, Instant> hungUntil = new HashMap<>();
    private final Map<Way, Instant> cutUntil = new HashMap<>();
    private final Map<String, Instant> suspendedUntil = new HashMap<>();
    private final Map<String, List<String>> needs = new HashMap<>();
    private @Nullable Element configuration;
    private @Nullable Snapshot latest;
    private boolean isNeeded;
    private boolean isTicking;

    SimulatedChecks(SimulatedCluster cluster, SimulatedTime time) {
        this.cluster = cluster;
        this.time = time;
    }

    /// The daemons tick only while the CIB gives them work, so that another idle cluster has no events.
    void start() {
        cluster.watch(this::notice);
        notice(cluster.document());
    }

    private void notice(Element document) {
        Element present = document.child("configuration").orElse(document);
        if (present != configuration) isNeeded = ServiceSupervisor.isNeeded(document);
        configuration = present;
        if (!(isNeeded || cluster.network().isTested()) || isTicking) return;
        isTicking = true;
        time.after(ServiceSupervisor.PAUSE, this::tick);
    }

    private List<Daemon> working() {
        return cluster.hosts().stream()
                .filter(it ->
                        it.isUp() && !cluster.isRemote(it.name()) && !lasts(hungUntil, it.name()))
                .map(this::daemon)
                .toList();
    }

    /// Real hosts test at the same time, so here each has a second turn.
    void testNetworks() {
        if (!cluster.network().isTested()) return;
        for (int turn = 0; turn < 2; turn++) working().forEach(it -> it.network.monitor.refresh());
        notice(cluster.document());
    }

    /// Returns what the host has found against the VM's network and service.
    Stream<PrecheckResult> findings(String vm, NodeName host) {
        return Stream.ofNullable(daemons.get(host))
                .flatMap(it ->
                        Stream.concat(
                                it.network.findings.stream(), it.supervisor.defects().stream()))
                .filter(it -> it.resource().equals(vm));
    }

    /// The hosts share it, so that the CIB is parsed once.
    private Snapshot snapshot() {
        if (latest == null
                || latest.document() != cluster.document()
                || !latest.now().equals(time.now()))
            latest =
                    new Snapshot(
                            cluster.document(), time.now(), it -> it.orElse(Policy.CONTINUITY));
        return latest;
    }

    private void tick() {
        for (Daemon it : working()) {
            List<PrecheckResult> former = it.supervisor.defects();
            it.supervisor.update();
            if (!former.equals(it.supervisor.defects())) cluster.facts().wake();
            if (cluster.network().isTested()) it.network.monitor.update();
        }
        isTicking = false;
        notice(cluster.document());
    }

    private <K> boolean lasts(Map<K, Instant> ends, K key) {
        return ends.getOrDefault(key, Instant.MIN).isAfter(time.now());
    }

    private Daemon daemon(SimulatedHost host) {
        return daemons.compute(
                host.name(),
                (_, it) -> it != null && it.boot == host.boots() ? it : new Daemon(host));
    }

    Map<NodeName, ServiceReport> reports() {
        var reports = new LinkedHashMap<NodeName, ServiceReport>();
        for (SimulatedHost host : cluster.hosts())
            if (host.isUp() && !cluster.isRemote(host.name()))
                reports.put(host.name(), daemon(host).report);
        return reports;
    }

    /// The host does not reach the guest for so long.
    public void cut(NodeName host, String vm, Duration length) {
        cutUntil.put(new Way(host, vm), time.now().plus(length));
    }

    /// The guest is paused or frozen for so long.
    public void suspend(String vm, Duration length) {
        suspendedUntil.put(vm, time.now().plus(length));
    }

    /// The host's daemon stands still for so long, and its report stays.
    public void hangDaemon(NodeName host, Duration length) {
        hungUntil.put(host, time.now().plus(length));
    }

    public void restartDaemon(NodeName host) {
        daemons.remove(host);
        cluster.facts().wake();
    }

    /// Whether a client gets an answer.
    public boolean answers(String vm) {
        return servesItself(vm)
                && needs.getOrDefault(vm, List.of()).stream().allMatch(this::servesItself);
    }

    /// Makes the service of a VM fail with those of others.
    public void failWith(String vm, List<String> others) {
        needs.put(vm, others);
    }

    private boolean servesItself(String vm) {
        return cluster.running().host(vm).isPresent()
                && cluster.services().answers(vm)
                && !lasts(suspendedUntil, vm);
    }

    private final class NetworkTask implements NetworkHost {
        final NetworkMonitor monitor;
        private final NodeName self;
        List<PrecheckResult> findings = List.of();
        private NetworkReport report = NetworkReport.EMPTY;

        NetworkTask(NodeName self) {
            this.self = self;
            monitor =
                    new NetworkMonitor(
                            self,
                            cluster,
                            this,
                            SimulatedChecks.this::snapshot,
                            this::found,
                            UNREAD,
                            /* log= */ _ -> {});
        }

        private void found(List<PrecheckResult> latest) {
            if (!latest.equals(findings)) cluster.facts().wake();
            findings = latest;
        }

        @Override
        public List<NetworkProbe> probe(List<NodeName> peers, boolean isFresh) {
            return List.of(
                    cluster.network()
                            .probe(
                                    self,
                                    peers.stream()
                                            .filter(it ->
                                                    cluster.host(it).isUp()
                                                            && !lasts(hungUntil, it))));
        }

        @Override
        public Map<NodeName, NetworkReport> reports() {
            var reports = new LinkedHashMap<NodeName, NetworkReport>();
            daemons.forEach((host, it) -> reports.put(host, it.network.report));
            return reports;
        }

        @Override
        public void publish(NetworkReport next) {
            report = NetworkReport.TYPE.parser().apply(self, next.format()).orElseThrow();
        }
    }

    private final class Daemon implements ServiceHost {
        final int boot;
        final ServiceSupervisor supervisor;
        final NetworkTask network;
        private final SimulatedHost host;
        ServiceReport report = ServiceReport.EMPTY;
        private Optional<Instant> listensSince = Optional.empty();

        Daemon(SimulatedHost host) {
            this.host = host;
            boot = host.boots();
            network = new NetworkTask(host.name());
            supervisor =
                    new ServiceSupervisor(
                            host.name(),
                            cluster,
                            this,
                            SimulatedChecks.this::snapshot,
                            cluster::reports,
                            UNREAD,
                            /* log= */ _ -> {});
        }

        private <T> Pending<T> after(Duration delay, T result) {
            Instant end = time.now().plus(delay);
            return () -> Optional.of(result).filter(_ -> time.now().isAfter(end));
        }

        @Override
        public Pending<CheckResult> attempt(String vm, String spec) {
            if (lasts(cutUntil, new Way(host.name(), vm))
                    || (!spec.startsWith("agent") && !cluster.network().reaches(host.name(), vm))
                    || lasts(suspendedUntil, vm)
                    || cluster.services().hasPanicked(vm))
                return after(
                        ServiceCheck.LIMIT,
                        CheckResult.failed(ServiceCheck.name(spec) + ": no answer in 10 s"));
            return after(
                    Duration.ZERO,
                    answers(vm)
                            ? CheckResult.PASSED
                            : CheckResult.failed(ServiceCheck.name(spec) + ": Connection refused"));
        }

        @Override
        public Pending<GuestCondition> examine(String vm) {
            boolean isSilent = cluster.services().hasPanicked(vm);
            Optional<String> obstacle =
                    !cluster.running().runs(vm, host.name())
                            ? Optional.of("it is shut off")
                            : Optional.of("it is paused").filter(_ -> lasts(suspendedUntil, vm));
            return after(
                    Duration.ofSeconds(isSilent ? 5 : 0),
                    new GuestCondition(
                            listensSince.map(it ->
                                    Collections.max(
                                            List.of(
                                                    it,
                                                    cluster.services()
                                                            .lastBootOn(host.name(), vm)))),
                            obstacle,
                            isSilent ? OptionalLong.of(0) : OptionalLong.empty()));
        }

        @Override
        public void watchReboots(List<String> vms) {
            if (listensSince.isEmpty()) listensSince = Optional.of(time.now());
        }

        @Override
        public Pending<Reported<Boolean>> powerOff(String vm, OptionalLong diskRequests) {
            var stop =
                    host.calls().stream()
                            .filter(it ->
                                    it.call().is(Task.STOP) && it.call().resource().equals(vm))
                            .findFirst();
            stop.ifPresent(host::finish);
            return after(Duration.ZERO, new Reported.Known<>(stop.isPresent()));
        }

        @Override
        public List<String> commands() {
            return List.of();
        }

        @Override
        public Map<NodeName, ServiceReport> reports() {
            return SimulatedChecks.this.reports();
        }

        @Override
        public void publish(ServiceReport next) {
            report = ServiceReport.TYPE.parser().apply(host.name(), next.format()).orElseThrow();
        }
    }
}

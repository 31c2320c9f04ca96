package io.systole.http.api;

import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.risk.Protection.Level;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.assessment.status.ServiceStatus;
import io.systole.control.cluster.load.HostLoad;
import io.systole.control.past.trace.Downtime;
import io.systole.http.feed.ClusterFeed;
import io.systole.http.feed.EventCounts;
import io.systole.scheduler.facts.hostfact.StrayGuest;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/// Formats the state of the cluster and of the server as Prometheus metrics, for `/metrics`.
final class Metrics {
    private final StringBuilder text = new StringBuilder();

    private Metrics() {}

    static String of(ClusterFeed feed, QueryExecutor executor, String version) {
        ClusterStatus status = feed.latest().status();
        var metrics = new Metrics();
        metrics.describe("build_info", "The version of this daemon");
        metrics.sample("build_info", "version", version, 1);
        metrics.addVms(status);
        metrics.addServices(status);
        metrics.addCounts(feed.counts());
        metrics.add(
                "protected",
                "1 if all VMs run, any one host can be lost, and there is no other danger",
                number(status.protection().level() == Level.PROTECTED));
        metrics.add(
                "protection_unknowns",
                "What could not be found out about that",
                status.protection().unknown().size());
        metrics.describe(
                "risk", "1 for the kind of risk that keeps the cluster from being protected");
        status.protection().risk().ifPresent(it -> metrics.sample("risk", "risk", it, 1));
        metrics.add("quorum", "1 if the cluster has quorum", number(status.quorum()));
        metrics.add("settled", "1 if nothing is under way", number(status.settled()));
        metrics.add(
                "hosts",
                "Hosts by state",
                HostStatus.State.values(),
                status.hosts().stream().map(HostStatus::state).toList());
        metrics.add(
                "resources",
                "Resources by state",
                PlacedResource.State.values(),
                status.resources().stream().map(PlacedResource::state).toList());
        long twice = status.strays().stream().filter(StrayGuest::runsTwice).count();
        metrics.add("vms_running_twice", "VMs that run on more than one host", twice);
        metrics.add(
                "vms_stray",
                "Other VMs that run outside the cluster's control",
                status.strays().size() - twice);
        metrics.add("vms_unhealthy", "VMs whose check has not passed", status.unhealthy().size());
        metrics.add(
                "host_cpu_ratio",
                "Measured CPU demand as a share of the host's cores",
                status.loads(),
                HostLoad::cpu);
        metrics.add(
                "host_memory_ratio",
                "Measured memory as a share of the host's",
                status.loads(),
                HostLoad::memory);
        metrics.add("event_readers", "Connections that wait for events", feed.readers());
        metrics.add("questions", "Requests that wait for the scheduler", executor.waiting());
        metrics.add(
                "state_seconds",
                "How long it took to find out the state of the cluster",
                feed.seconds());
        var runtime = Runtime.getRuntime();
        metrics.add("memory_bytes", "Memory in use", runtime.totalMemory() - runtime.freeMemory());
        return metrics.text.toString();
    }

    private static int number(boolean flag) {
        return flag ? 1 : 0;
    }

    private void addVms(ClusterStatus status) {
        List<PlacedResource> vms = status.vms();
        add(
                "vms",
                "VMs by state",
                PlacedResource.State.values(),
                vms.stream().map(PlacedResource::state).toList());
        describe("host_vms", "VMs on each host");
        for (HostStatus host : status.hosts())
            sample(
                    "host_vms",
                    "host",
                    host.name().value(),
                    vms.stream().filter(it -> it.host().equals(Optional.of(host.name()))).count());
    }

    private void addServices(ClusterStatus status) {
        List<ServiceStatus> regular =
                status.services().stream().filter(ServiceStatus::regular).toList();
        add(
                "services",
                "Services with a regular check by state",
                ServiceStatus.State.values(),
                regular.stream().map(ServiceStatus::state).toList());
        describe(
                "service_up",
                "1 if the regular check of a VM passes; missing while that is not known");
        for (ServiceStatus it : regular)
            if (it.state() != ServiceStatus.State.NOT_CHECKED
                    && it.state() != ServiceStatus.State.PAUSED)
                sample("service_up", "vm", it.vm(), number(it.state() == ServiceStatus.State.UP));
        describe(
                "service_failing_since_seconds",
                "The time at which the check of a VM began to fail");
        for (ServiceStatus it : status.services())
            it.since()
                    .ifPresent(at ->
                            sample(
                                    "service_failing_since_seconds",
                                    "vm",
                                    it.vm(),
                                    at.getEpochSecond()));
    }

    private void addCounts(EventCounts counts) {
        add(
                "migrations_total",
                "Live migrations by result",
                "result",
                EventCounts.MigrationResult.values(),
                counts::migrations);
        add(
                "vm_outages_total",
                "Ended outages of VMs by cause",
                "cause",
                Downtime.Cause.values(),
                counts::outages);
        add(
                "vm_outage_seconds_total",
                "Duration of the ended outages of VMs by cause",
                "cause",
                Downtime.Cause.values(),
                counts::outageSeconds);
    }

    private void describe(String name, String help) {
        text.append(
                "# HELP systole_%s %s%n# TYPE systole_%s %s%n"
                        .formatted(
                                name, help, name, name.endsWith("_total") ? "counter" : "gauge"));
    }

    private void sample(String name, String label, String labelValue, Number value) {
        text.append(
                "systole_%s{%s=\"%s\"} %s%n"
                        .formatted(name, label, labelValue.replaceAll("[\\\\\"\\n]", "_"), value));
    }

    private void add(String name, String help, Number value) {
        describe(name, help);
        text.append("systole_%s %s%n".formatted(name, value));
    }

    /// Adds a gauge with one sample for each state, which counts how often the state occurs in `found`.
    private void add(String name, String help, Enum<?>[] states, List<?> found) {
        add(name, help, "state", states, it -> Collections.frequency(found, it));
    }

    private <E extends Enum<?>> void add(
            String name, String help, String label, E[] constants, ToLongFunction<E> value) {
        describe(name, help);
        for (E it : constants)
            sample(
                    name,
                    label,
                    it.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    value.applyAsLong(it));
    }

    private void add(
            String name, String help, List<HostLoad> loads, ToIntFunction<HostLoad> percent) {
        describe(name, help);
        for (HostLoad load : loads)
            sample(name, "host", load.host().value(), percent.applyAsInt(load) / 100.0);
    }
}

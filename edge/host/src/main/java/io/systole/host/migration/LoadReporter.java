package io.systole.host.migration;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.load.LoadMeter;
import io.systole.control.report.LoadReport;
import io.systole.control.report.TaskStatus;
import io.systole.control.view.Snapshot;
import io.systole.host.migration.DomainNames.Name;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/// A task of `systoled` that measures the load of this host and its VMs, and publishes it in a private node attribute for load
/// balancing. Not thread-safe.
public final class LoadReporter {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /// The second sample comes sooner, so that the load of a new host is not unknown for long.
    private static final Duration FIRST_INTERVAL = Duration.ofSeconds(10);

    private final NodeName host;
    private final PacemakerTools tools;
    private final LoadSampler sampler;
    private final LoadMeter meter;
    private final TaskStatus hostStatus;
    private final TaskStatus vmStatus;
    private Set<String> notFound = Set.of();
    private boolean hasReported;

    /// @param hostStatus receives failures to measure or publish the host's load
    /// @param vmStatus   receives failures to find a VM's domain
    public LoadReporter(NodeName host, TaskStatus hostStatus, TaskStatus vmStatus) {
        this(host, Programs.ofThisHost(), Path.of("/proc"), hostStatus, vmStatus);
    }

    LoadReporter(
            NodeName host,
            Programs programs,
            Path proc,
            TaskStatus hostStatus,
            TaskStatus vmStatus) {
        this.host = host;
        this.tools = new PacemakerTools(programs);
        this.sampler = new LoadSampler(programs, proc);
        this.meter = new LoadMeter(host);
        this.hostStatus = hostStatus;
        this.vmStatus = vmStatus;
    }

    /// If this fails, the report ages, and the load counts as unknown.
    public void update(Snapshot cluster) {
        LoadSampler.Reading reading;
        try {
            reading = sampler.read(cluster, host);
        } catch (IOException | ToolException failure) {
            failed(
                    failure,
                    "Check that `virsh --readonly list` works for the user hacluster, or for Xen `systemctl status systole-xen.socket`.");
            return;
        }
        report(reading.notFound());
        try {
            publish(reading.sample(), read(tools, cluster.document()));
            hostStatus.succeeded();
        } catch (ToolException failure) {
            failed(failure, "Check `systemctl status pacemaker`.");
        }
    }

    private void failed(Exception failure, String advice) {
        hostStatus.failed(
                "The load is unknown (%s), so load balancing leaves this host out."
                        .formatted(failure.getMessage()),
                advice);
    }

    /// Reports the VMs whose domain was not found in two samples in a row. After only one, the VM may just have left this host.
    private void report(SortedMap<String, Name.Guessed> missing) {
        var lasting =
                missing.entrySet().stream().filter(it -> notFound.contains(it.getKey())).toList();
        notFound = missing.keySet();
        if (lasting.isEmpty()) {
            vmStatus.succeeded();
            return;
        }
        var first = lasting.getFirst();
        vmStatus.failed(
                "The load of %s%s is unknown and counts as the host's own: %s."
                        .formatted(
                                first.getKey(),
                                lasting.size() > 1
                                        ? " and %d more".formatted(lasting.size() - 1)
                                        : "",
                                first.getValue().problem()),
                first.getValue().advice());
    }

    /// All hosts log each change of the attribute, so a report without a significant change is not published.
    private void publish(LoadMeter.Sample sample, List<LoadReport> published) throws ToolException {
        Optional<LoadReport> measured = meter.add(sample, published);
        if (measured.isEmpty()) return;
        LoadReport report = measured.get();
        if (published.stream()
                .noneMatch(it -> it.host().equals(host) && it.canSubstituteFor(report)))
            tools.publish(LoadReport.TYPE, report);
        hasReported = true;
    }

    /// Returns the time until the next update.
    public Duration pause() {
        return hasReported ? INTERVAL : FIRST_INTERVAL;
    }

    private static List<LoadReport> read(PacemakerTools tools, Element document)
            throws ToolException {
        Map<NodeName, LoadReport> reports = tools.reports(LoadReport.TYPE);
        return CibValues.clusterNodes(document).keySet().stream()
                .flatMap(it -> Stream.ofNullable(reports.get(it)))
                .toList();
    }
}

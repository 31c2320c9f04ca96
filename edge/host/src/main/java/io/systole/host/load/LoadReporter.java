package io.systole.host.load;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.load.LoadMeter;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.HypervisorLoad;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private final RootHelper helper;
    private final ConfigurationToken token = new ConfigurationToken();
    private final TaskStatus status;
    private boolean hasReported;

    public LoadReporter(
            NodeName host, PacemakerTools tools, RootHelper helper, Path proc, TaskStatus status) {
        this.host = host;
        this.tools = tools;
        this.helper = helper;
        this.sampler = new LoadSampler(proc);
        this.meter = new LoadMeter(host);
        this.status = status;
    }

    /// Measures and publishes the load. If this fails, the former report ages, and the load then counts as unknown.
    public void update(Snapshot cluster) {
        try {
            var load =
                    HypervisorLoad.parse(
                            helper.run(new HelperRequest.Load(token.of(cluster.document()))));
            publish(sampler.sample(cluster.now(), load), read(tools, cluster.document()));
            status.succeeded();
        } catch (IOException failure) {
            failed(failure, RootHelper.ADVICE);
        } catch (ToolException failure) {
            failed(failure, "Check `systemctl status pacemaker`.");
        }
    }

    private void failed(Exception failure, String advice) {
        status.failed(
                "The load is unknown (%s), so load balancing leaves this host out."
                        .formatted(failure.getMessage()),
                advice);
    }

    /// Adds the sample to the means, and publishes the result if it differs significantly from this host's last report. All
    /// hosts log each change of the attribute, so needless writes are avoided.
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

    /// Reads the reports of all hosts, because a VM that has just arrived takes its mean from its former host's report.
    private static List<LoadReport> read(PacemakerTools tools, Element document)
            throws ToolException {
        Map<NodeName, LoadReport> reports = tools.reports(LoadReport.TYPE);
        return CibValues.clusterNodes(document).keySet().stream()
                .flatMap(it -> Stream.ofNullable(reports.get(it)))
                .toList();
    }
}

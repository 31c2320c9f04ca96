package io.systole.pacemaker.migration;

import io.systole.cib.document.Element;
import io.systole.control.CibDocument;
import io.systole.control.LoadReport;
import io.systole.control.Snapshot;
import io.systole.control.load.LoadMeter;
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

/// Measures the load of this host and its VMs, and publishes it as a private attribute. To be used by one thread.
public final class LoadReporter {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /// Until the second sample, so that a new host is not unknown for long.
    private static final Duration FIRST_INTERVAL = Duration.ofSeconds(10);

    private final NodeName host;
    private final PacemakerTools tools;
    private final LoadSampler sampler = new LoadSampler(Programs.ofThisHost(), Path.of("/proc"));
    private final LoadMeter meter;
    private boolean hasReported;

    public LoadReporter(NodeName host, PacemakerTools tools) {
        this.host = host;
        this.tools = tools;
        this.meter = new LoadMeter(host);
    }

    /// If this fails, the report ages, and the load counts as unknown.
    public void update(Snapshot cluster) throws IOException, ToolException {
        Optional<LoadReport> report =
                meter.add(sampler.sample(cluster, host), reports(tools, cluster.document()));
        if (report.isEmpty()) return;
        tools.setPrivateAttribute(LoadReport.ATTRIBUTE, report.get().format());
        hasReported = true;
    }

    /// The time until the next update.
    public Duration pause() {
        return hasReported ? INTERVAL : FIRST_INTERVAL;
    }

    static List<LoadReport> reports(PacemakerTools tools, Element document) {
        try {
            Map<String, String> texts = tools.attribute(LoadReport.ATTRIBUTE);
            return CibDocument.clusterNodes(document).keySet().stream()
                    .flatMap(
                            it -> LoadReport.parse(it, texts.getOrDefault(it.value(), "")).stream())
                    .toList();
        } catch (ToolException unknown) {
            return List.of();
        }
    }
}

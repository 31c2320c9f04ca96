package io.systole.pacemaker.migration;

import io.systole.cib.document.Element;
import io.systole.control.CibDocument;
import io.systole.control.HostChecks;
import io.systole.control.migration.CheckResult;
import io.systole.control.migration.Preflight;
import io.systole.model.NodeName;
import io.systole.pacemaker.handover.Handover;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What the hosts report of their checks. To be used by any thread.
public final class ReportedChecks {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    private static final Duration MAX_AGE = CheckRunner.INTERVAL.plusMinutes(5);

    /// @param number of the latest request from here
    private record Request(long number, Instant at) {}

    private final PacemakerTools tools;
    private final InstantSource clock;
    private volatile Request latest = new Request(0, Instant.EPOCH);

    public ReportedChecks(PacemakerTools tools, InstantSource clock) {
        this.tools = tools;
        this.clock = clock;
    }

    public HostChecks of(Element document) {
        var results = new LinkedHashMap<NodeName, List<CheckResult>>();
        var boots = new TreeMap<String, String>();
        reports(document)
                .forEach((host, report) -> {
                    boots.put(host.value(), report.boot());
                    if (!isOverdue(report) && !report.results().isEmpty())
                        results.put(host, report.results());
                });
        return new HostChecks(
                Preflight.problems(results, document),
                boots,
                schedulers(document),
                LoadReporter.reports(tools, document));
    }

    private List<NodeName> schedulers(Element document) {
        try {
            Map<String, String> versions = tools.attribute(Handover.ATTRIBUTE);
            return CibDocument.clusterNodes(document).keySet().stream()
                    .filter(it -> !versions.getOrDefault(it.value(), "").isEmpty())
                    .toList();
        } catch (ToolException unknown) {
            return List.of();
        }
    }

    /// The counter falls when a host leaves, so an old request proves nothing.
    private boolean isOverdue(CheckReport report) {
        Request request = latest;
        return report.request() < request.number()
                && clock.instant().isBefore(request.at().plus(Duration.ofMinutes(1)));
    }

    /// Waits only for the hosts that have reported before.
    public void repeat(Element document) throws InterruptedException {
        if (reports(document).isEmpty()) return;
        Instant began = clock.instant();
        try {
            long number = CheckReport.highestRequest(tools) + 1;
            latest = new Request(number, began);
            tools.setPrivateAttribute(CheckReport.REQUEST, Long.toString(number));
        } catch (ToolException notAllowed) {
            return;
        }
        while (clock.instant().isBefore(began.plus(PATIENCE))
                && reports(document).values().stream().anyMatch(this::isOverdue))
            Thread.sleep(BETWEEN_LOOKS);
    }

    private Map<NodeName, CheckReport> reports(Element document) {
        var reports = new LinkedHashMap<NodeName, CheckReport>();
        try {
            Map<String, String> texts = tools.attribute(CheckReport.ATTRIBUTE);
            for (NodeName host : CibDocument.clusterNodes(document).keySet())
                CheckReport.parse(texts.getOrDefault(host.value(), ""))
                        .filter(it ->
                                CibDocument.isOnline(document, host)
                                        && it.at().plus(MAX_AGE).isAfter(clock.instant()))
                        .ifPresent(it -> reports.put(host, it));
        } catch (ToolException unknown) {
            // Nothing is known.
        }
        return reports;
    }
}

package io.systole.pacemaker.reports;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.migration.HostPrecheckStatus;
import io.systole.control.migration.PrecheckPolicy;
import io.systole.control.migration.PrecheckResult;
import io.systole.control.migration.VmFindings;
import io.systole.control.report.HostPrechecks;
import io.systole.control.report.ReportType;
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
import java.util.Optional;
import java.util.TreeMap;

/// Reads the migration precheck reports that all hosts publish, and requests new ones. Thread-safe.
public final class ReportedPrechecks {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final ReportType<PrecheckReport> TYPE =
            new ReportType<>(
                    PrecheckReport.ATTRIBUTE,
                    PrecheckReport.INTERVAL.plusMinutes(5),
                    (_, text) -> PrecheckReport.parse(text),
                    PrecheckReport::at);

    /// How long a `systoled` that has ended is assumed to be restarting.
    private static final Duration RESTART = Duration.ofMinutes(1);

    /// How long reports are compared with the number of the latest request. The request counter can fall when a host leaves, so
    /// after this time a lower number does not prove that a report is late.
    private static final Duration REQUEST_LIFETIME = Duration.ofMinutes(1);

    /// @param error why the request could not be sent
    private record Request(long number, Instant at, Optional<String> error) {}

    /// @param ended when the host's `systoled` ended, if it ended after the report
    private record ReceivedReport(PrecheckReport report, Optional<Instant> ended) {}

    private final PacemakerTools tools;
    private final InstantSource clock;

    /// The latest request for which [#repeat] has finished waiting.
    private volatile Request latest = new Request(0, Instant.EPOCH, Optional.empty());

    public ReportedPrechecks(PacemakerTools tools, InstantSource clock) {
        this.tools = tools;
        this.clock = clock;
    }

    public HostPrechecks of(Element document) {
        Map<NodeName, ReceivedReport> reports;
        List<NodeName> schedulers;
        try {
            reports = reports(document);
            schedulers = schedulers(document);
        } catch (ToolException failure) {
            return HostPrechecks.unreadable(error(failure));
        }
        var answers = new LinkedHashMap<NodeName, HostPrecheckStatus>();
        var results = new LinkedHashMap<NodeName, List<PrecheckResult>>();
        var boots = new TreeMap<String, String>();
        for (NodeName host : CibValues.clusterNodes(document).keySet()) {
            if (!CibValues.isOnline(document, host)) continue;
            ReceivedReport reported = reports.get(host);
            HostPrecheckStatus answer =
                    reported == null ? new HostPrecheckStatus.Missing() : answer(reported, latest);
            answers.put(host, answer);
            if (!answer.results().isEmpty()) results.put(host, answer.results());
            if (reported != null && !(answer instanceof HostPrecheckStatus.Ended))
                boots.put(host.value(), reported.report().boot());
        }
        return new HostPrechecks(
                PrecheckPolicy.problems(results, document),
                boots,
                schedulers,
                PrecheckPolicy.missed(answers),
                PrecheckPolicy.autostarts(results),
                VmFindings.reported(results, document));
    }

    private HostPrecheckStatus answer(ReceivedReport reported, Request request) {
        List<PrecheckResult> results = reported.report().results();
        if (reported.ended().isPresent())
            return isWithin(RESTART, reported.ended().get())
                    ? new HostPrecheckStatus.Restarting(results)
                    : new HostPrecheckStatus.Ended(results);
        if (!isWithin(REQUEST_LIFETIME, request.at()))
            return new HostPrecheckStatus.Current(results);
        if (request.error().isPresent())
            return new HostPrecheckStatus.NotAsked(results, request.error().get());
        return reported.report().request() < request.number()
                ? new HostPrecheckStatus.Late(results)
                : new HostPrecheckStatus.Current(results);
    }

    private boolean isWithin(Duration time, Instant since) {
        return clock.instant().isBefore(since.plus(time));
    }

    private List<NodeName> schedulers(Element document) throws ToolException {
        Map<String, String> versions = tools.attribute(Handover.ATTRIBUTE);
        return CibValues.clusterNodes(document).keySet().stream()
                .filter(it -> !versions.getOrDefault(it.value(), "").isEmpty())
                .toList();
    }

    /// Requests new prechecks from all hosts, and waits up to 5 s for the hosts that have reported before.
    public void repeat(Element document) throws InterruptedException {
        Instant began = clock.instant();
        try {
            if (reports(document).isEmpty()) return;
            long number = PrecheckReport.highestRequest(tools) + 1;
            var request = new Request(number, began, Optional.empty());
            tools.setPrivateAttribute(PrecheckReport.REQUEST, Long.toString(number));
            Instant asked = clock.instant();
            do Thread.sleep(POLL_INTERVAL);
            while (isWithin(TIMEOUT, asked)
                    && reports(document).values().stream().anyMatch(it -> isAwaited(it, request)));
            latest = request;
        } catch (ToolException failure) {
            latest = new Request(0, clock.instant(), Optional.of(error(failure)));
        }
    }

    private boolean isAwaited(ReceivedReport reported, Request request) {
        return switch (answer(reported, request)) {
            case HostPrecheckStatus.Late _, HostPrecheckStatus.Restarting _ -> true;
            case HostPrecheckStatus.Current _ -> !reported.report().isFinal();
            case HostPrecheckStatus.NotAsked _,
                    HostPrecheckStatus.Ended _,
                    HostPrecheckStatus.Missing _ ->
                    false;
        };
    }

    private Map<NodeName, ReceivedReport> reports(Element document) throws ToolException {
        var reports = new LinkedHashMap<NodeName, ReceivedReport>();
        Map<String, String> texts = tools.attribute(PrecheckReport.ATTRIBUTE);
        if (texts.isEmpty()) return reports;
        Map<String, String> ends = tools.attribute(PrecheckReport.ENDED);
        for (NodeName host : CibValues.clusterNodes(document).keySet())
            TYPE.read(host, texts, clock.instant())
                    .current()
                    .filter(_ -> CibValues.isOnline(document, host))
                    .map(it ->
                            new ReceivedReport(it, it.ended(ends.getOrDefault(host.value(), ""))))
                    .ifPresent(it -> reports.put(host, it));
        return reports;
    }

    private static String error(ToolException failure) {
        return String.valueOf(failure.getMessage()).replaceFirst("\\.$", "");
    }

    /// Returns whether all hosts report the same checksum for a VM's definition; false if that is unknown.
    public boolean areCopiesEqual(String vm, Element document) {
        try {
            return reports(document).values().stream()
                            .flatMap(it -> it.report().results().stream())
                            .filter(it ->
                                    it instanceof PrecheckResult.Defined
                                            && it.resource().equals(vm))
                            .distinct()
                            .count()
                    == 1;
        } catch (ToolException unknown) {
            return false;
        }
    }
}

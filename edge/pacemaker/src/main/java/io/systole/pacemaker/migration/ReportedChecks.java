package io.systole.pacemaker.migration;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibDocument;
import io.systole.control.migration.CheckResult;
import io.systole.control.migration.HostAnswer;
import io.systole.control.migration.Preflight;
import io.systole.control.migration.VmFindings;
import io.systole.control.report.HostChecks;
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

/// What the hosts report of their checks. To be used by any thread.
public final class ReportedChecks {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    private static final Duration MAX_AGE = CheckRunner.INTERVAL.plusMinutes(5);

    /// How long a `systoled` that has ended is expected back.
    private static final Duration RESTART = Duration.ofMinutes(1);

    /// The counter falls when a host leaves, so an older request proves nothing.
    private static final Duration REQUEST_LIFETIME = Duration.ofMinutes(1);

    /// @param error why it could not be sent
    private record Request(long number, Instant at, Optional<String> error) {}

    /// @param ended when its `systoled` has ended, if that was after the report
    private record HostReport(CheckReport report, Optional<Instant> ended) {}

    private final PacemakerTools tools;
    private final InstantSource clock;

    /// The latest request from here that is no longer waited for.
    private volatile Request latest = new Request(0, Instant.EPOCH, Optional.empty());

    public ReportedChecks(PacemakerTools tools, InstantSource clock) {
        this.tools = tools;
        this.clock = clock;
    }

    public HostChecks of(Element document) {
        Map<NodeName, HostReport> reports;
        List<NodeName> schedulers;
        try {
            reports = reports(document);
            schedulers = schedulers(document);
        } catch (ToolException failure) {
            return HostChecks.unreadable(error(failure));
        }
        var answers = new LinkedHashMap<NodeName, HostAnswer>();
        var results = new LinkedHashMap<NodeName, List<CheckResult>>();
        var boots = new TreeMap<String, String>();
        for (NodeName host : CibDocument.clusterNodes(document).keySet()) {
            if (!CibDocument.isOnline(document, host)) continue;
            HostReport reported = reports.get(host);
            HostAnswer answer =
                    reported == null ? new HostAnswer.Missing() : answer(reported, latest);
            answers.put(host, answer);
            if (!answer.results().isEmpty()) results.put(host, answer.results());
            if (reported != null && !(answer instanceof HostAnswer.Ended))
                boots.put(host.value(), reported.report().boot());
        }
        return new HostChecks(
                Preflight.problems(results, document),
                boots,
                schedulers,
                LoadReporter.reports(tools, document),
                Preflight.missed(answers),
                Preflight.autostarts(results),
                VmFindings.reported(results, document));
    }

    private HostAnswer answer(HostReport reported, Request request) {
        List<CheckResult> results = reported.report().results();
        if (reported.ended().isPresent())
            return isWithin(RESTART, reported.ended().get())
                    ? new HostAnswer.Restarting(results)
                    : new HostAnswer.Ended(results);
        if (!isWithin(REQUEST_LIFETIME, request.at())) return new HostAnswer.Current(results);
        if (request.error().isPresent())
            return new HostAnswer.NotAsked(results, request.error().get());
        return reported.report().request() < request.number()
                ? new HostAnswer.Late(results)
                : new HostAnswer.Current(results);
    }

    private boolean isWithin(Duration time, Instant since) {
        return clock.instant().isBefore(since.plus(time));
    }

    private List<NodeName> schedulers(Element document) throws ToolException {
        Map<String, String> versions = tools.attribute(Handover.ATTRIBUTE);
        return CibDocument.clusterNodes(document).keySet().stream()
                .filter(it -> !versions.getOrDefault(it.value(), "").isEmpty())
                .toList();
    }

    /// Waits only for the hosts that have reported before.
    public void repeat(Element document) throws InterruptedException {
        Instant began = clock.instant();
        try {
            if (reports(document).isEmpty()) return;
            long number = CheckReport.highestRequest(tools) + 1;
            var request = new Request(number, began, Optional.empty());
            tools.setPrivateAttribute(CheckReport.REQUEST, Long.toString(number));
            Instant asked = clock.instant();
            do Thread.sleep(BETWEEN_LOOKS);
            while (isWithin(PATIENCE, asked)
                    && reports(document).values().stream().anyMatch(it -> isAwaited(it, request)));
            latest = request;
        } catch (ToolException failure) {
            latest = new Request(0, clock.instant(), Optional.of(error(failure)));
        }
    }

    private boolean isAwaited(HostReport reported, Request request) {
        return switch (answer(reported, request)) {
            case HostAnswer.Late _, HostAnswer.Restarting _ -> true;
            case HostAnswer.Current _ -> !reported.report().isFinal();
            case HostAnswer.NotAsked _, HostAnswer.Ended _, HostAnswer.Missing _ -> false;
        };
    }

    private Map<NodeName, HostReport> reports(Element document) throws ToolException {
        var reports = new LinkedHashMap<NodeName, HostReport>();
        Map<String, String> texts = tools.attribute(CheckReport.ATTRIBUTE);
        if (texts.isEmpty()) return reports;
        Map<String, String> ends = tools.attribute(CheckReport.ENDED);
        for (NodeName host : CibDocument.clusterNodes(document).keySet())
            CheckReport.parse(texts.getOrDefault(host.value(), ""))
                    .filter(it ->
                            CibDocument.isOnline(document, host) && isWithin(MAX_AGE, it.at()))
                    .map(it -> new HostReport(it, it.ended(ends.getOrDefault(host.value(), ""))))
                    .ifPresent(it -> reports.put(host, it));
        return reports;
    }

    private static String error(ToolException failure) {
        return String.valueOf(failure.getMessage()).replaceFirst("\\.$", "");
    }

    /// Whether the hosts report one checksum for a VM's definition. False if that is not known.
    public boolean areCopiesEqual(String vm, Element document) {
        try {
            return reports(document).values().stream()
                            .flatMap(it -> it.report().results().stream())
                            .filter(it ->
                                    it instanceof CheckResult.Defined && it.resource().equals(vm))
                            .distinct()
                            .count()
                    == 1;
        } catch (ToolException unknown) {
            return false;
        }
    }
}

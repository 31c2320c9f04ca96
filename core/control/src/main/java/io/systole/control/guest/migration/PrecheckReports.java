package io.systole.control.guest.migration;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.HostSignals;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Interprets the [PrecheckReport]s of the online hosts: what they have found, and whether they have answered the latest request.
///
/// @param attributes must include [PrecheckReport#TYPE] and [HostSignals#ENDED]
public record PrecheckReports(ReportAttributes attributes, Element document, Instant now) {
    /// How long a `systoled` that has ended is assumed to be restarting.
    private static final Duration RESTART = Duration.ofMinutes(1);

    /// How long reports are compared with the number of the latest request. The request counter can fall when a host leaves, so
    /// after this time a lower number does not prove that a report is late.
    private static final Duration REQUEST_LIFETIME = Duration.ofMinutes(1);

    /// A request for new prechecks.
    ///
    /// @param error why it could not be sent
    public record Request(long number, Instant at, Optional<String> error) {
        public static final Request NONE = new Request(0, Instant.EPOCH, Optional.empty());
    }

    /// Combines the reports. The attributes must also include [HostSignals#SCHEDULER].
    public HostPrechecks combined(Request latest) {
        if (attributes.error().isPresent())
            return HostPrechecks.unreadable(attributes.error().get());
        var answers = new LinkedHashMap<NodeName, HostPrecheckStatus>();
        var results = new LinkedHashMap<NodeName, List<PrecheckResult>>();
        var bootIds = new TreeMap<String, String>();
        for (HostReport<PrecheckReport> report : reports()) {
            HostPrecheckStatus answer = statusOf(report, latest);
            answers.put(report.host(), answer);
            if (!answer.results().isEmpty()) results.put(report.host(), answer.results());
            if (!(answer instanceof HostPrecheckStatus.Ended))
                report.current().ifPresent(it -> bootIds.put(report.host().value(), it.boot()));
        }
        var past = new PastMigrations();
        results.values().forEach(past::addFrom);
        return new HostPrechecks(
                PrecheckPolicy.problems(results, document),
                bootIds,
                CibValues.clusterNodes(document).keySet().stream()
                        .filter(this::runsOurScheduler)
                        .toList(),
                PrecheckPolicy.missed(answers),
                PrecheckPolicy.autostarts(results),
                VmFindings.reported(results, document),
                past.millisByVm());
    }

    private boolean runsOurScheduler(NodeName host) {
        return attributes.read(HostSignals.SCHEDULER, host, now).current().isPresent();
    }

    /// Returns whether a host that has reported before has yet to answer this request in full.
    public boolean isAwaited(Request request) {
        return reports().stream()
                .anyMatch(it ->
                        switch (statusOf(it, request)) {
                            case HostPrecheckStatus.Late _, HostPrecheckStatus.Restarting _ -> true;
                            case HostPrecheckStatus.Current _ ->
                                    !it.current().orElseThrow().isFinal();
                            case HostPrecheckStatus.NotAsked _,
                                    HostPrecheckStatus.Ended _,
                                    HostPrecheckStatus.Missing _ ->
                                    false;
                        });
    }

    /// Returns whether the hosts that report a VM's definition agree on its checksum; false if none reports it. A
    /// `Defined` result names no host, so equal copies give equal results.
    public boolean areCopiesEqual(String vm) {
        return current()
                        .flatMap(it -> it.results().stream())
                        .filter(it ->
                                it instanceof PrecheckResult.Defined && it.resource().equals(vm))
                        .distinct()
                        .count()
                == 1;
    }

    public Stream<PrecheckReport> current() {
        return reports().stream().flatMap(it -> it.current().stream());
    }

    private List<HostReport<PrecheckReport>> reports() {
        return attributes.read(PrecheckReport.TYPE, document, now);
    }

    /// Returns how current a host's report is. A recorded end of `systoled` counts only if the report is not newer.
    private HostPrecheckStatus statusOf(HostReport<PrecheckReport> reported, Request request) {
        if (!(reported instanceof HostReport.Current<PrecheckReport>(var host, var report)))
            return new HostPrecheckStatus.Missing();
        List<PrecheckResult> results = report.results();
        Optional<Instant> ended =
                attributes
                        .read(HostSignals.ENDED, host, now)
                        .current()
                        .filter(it -> !it.isBefore(report.at()));
        if (ended.isPresent())
            return now.isBefore(ended.get().plus(RESTART))
                    ? new HostPrecheckStatus.Restarting(results)
                    : new HostPrecheckStatus.Ended(results);
        if (!now.isBefore(request.at().plus(REQUEST_LIFETIME)))
            return new HostPrecheckStatus.Current(results);
        if (request.error().isPresent())
            return new HostPrecheckStatus.NotAsked(results, request.error().get());
        return report.request() < request.number()
                ? new HostPrecheckStatus.Late(results)
                : new HostPrecheckStatus.Current(results);
    }
}

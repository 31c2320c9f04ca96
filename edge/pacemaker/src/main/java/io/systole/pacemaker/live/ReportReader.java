package io.systole.pacemaker.live;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.HostSignals;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.ReportType;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.guest.migration.FailureReports;
import io.systole.control.guest.migration.PrecheckReport;
import io.systole.control.guest.migration.PrecheckReports;
import io.systole.control.guest.migration.PrecheckReports.Request;
import io.systole.control.guest.xen.XenDomainReport;
import io.systole.control.guest.xen.XenPollSchedule;
import io.systole.control.guest.xen.XenProblems;
import io.systole.control.guest.xen.XenReport;
import io.systole.control.guest.xen.XenResources;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Reads the hosts' reports from their private node attributes, for a [LiveCluster]. The module `control` interprets
/// the texts. The progress of migrations and Xen's leftovers are cached, because callers poll them. Thread-safe.
public final class ReportReader {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ANSWER_POLL = Duration.ofMillis(250);

    /// How long the progress of migrations is cached. The hosts don't report more often.
    private static final Duration PROGRESS_LIFETIME = Duration.ofSeconds(1);

    private static final List<ReportType<?>> PRECHECKS =
            List.of(PrecheckReport.TYPE, HostSignals.ENDED);
    private static final String ADVICE =
            "Check `systemctl status pacemaker` on the host that answers.";

    private final PacemakerTools tools;
    private final InstantSource clock;

    /// The latest request for which [#repeatPrechecks] has finished waiting.
    private volatile Request lastRequest = Request.NONE;

    private ReportAttributes progress = ReportAttributes.NONE;
    private Instant progressAt = Instant.EPOCH;

    private final XenPollSchedule schedule = new XenPollSchedule();
    private List<XenDomainReport> domains = List.of();
    private Reported<List<LeftoverDomain>> leftovers = new Reported.Known<>(List.of());

    public ReportReader(PacemakerTools tools, InstantSource clock) {
        this.tools = tools;
        this.clock = clock;
    }

    /// Reads the attributes of `types`, then those of `further`. A failure makes the whole result unreadable.
    private ReportAttributes query(List<ReportType<?>> types, ReportType<?>... further) {
        var values = new TreeMap<String, Map<String, String>>();
        try {
            for (ReportType<?> type : Stream.concat(types.stream(), Stream.of(further)).toList()) {
                // `ENDED` says that a host's `systoled` has ended. That matters only for judging
                // its reports, so the query is skipped if the types before it had no values.
                if (type.equals(HostSignals.ENDED)
                        && values.values().stream().allMatch(Map::isEmpty)) continue;
                values.put(type.attribute(), tools.attribute(type.attribute()));
            }
            return new ReportAttributes(values, /* error= */ Optional.empty());
        } catch (ToolException failure) {
            return ReportAttributes.unreadable(failure.getMessage());
        }
    }

    /// Returns the reports that are part of each snapshot: the prechecks, the attributes that are passed on unparsed
    /// (`ReportAttributes.TYPES`), and the hosts' failing tasks. If the reports can't be read or the CIB may be out of
    /// date, that problem is reported in place of the failing tasks.
    ///
    /// @param connectionProblem why the CIB may be out of date
    public DaemonReports reports(Element document, Optional<String> connectionProblem) {
        ReportAttributes all =
                query(
                        ReportAttributes.TYPES,
                        TaskFailure.TYPE,
                        PrecheckReport.TYPE,
                        HostSignals.ENDED);
        Instant now = clock.instant();
        Optional<TaskFailure> readFailure =
                connectionProblem
                        .map(it -> TaskFailure.ofConnection(it, ADVICE))
                        .or(() -> all.error().map(it -> TaskFailure.ofReports(it, ADVICE)));
        return DaemonReports.ofHosts(
                new PrecheckReports(all, document, now).combined(lastRequest),
                all.passedOn(),
                readFailure.map(List::of).orElseGet(() -> FailureReports.of(all, document, now)));
    }

    public PrecheckReports precheckReports(Element document) {
        return new PrecheckReports(query(PRECHECKS), document, clock.instant());
    }

    /// Returns the precheck results of all hosts, and which hosts have not answered the last [#repeatPrechecks].
    public HostPrechecks prechecks(Element document) {
        return new PrecheckReports(
                        query(PRECHECKS, HostSignals.SCHEDULER), document, clock.instant())
                .combined(lastRequest);
    }

    /// Requests new prechecks from all hosts, and waits up to 5 s for the hosts that have reported before. If no host has
    /// a current report, nobody would answer, so nothing is requested.
    ///
    /// @param copy this program's copy of the CIB. The wait includes the arrival there of the facts that the hosts have published
    ///     with their answers, because a plan would otherwise be refused for a fault that has ended
    public void repeatPrechecks(Supplier<Element> copy) throws InterruptedException {
        Instant began = clock.instant();
        Element document = copy.get();
        try {
            if (requirePrecheckReports(document).current().findAny().isEmpty()) return;
            // A request is a number in an attribute, above that of any earlier request.
            long number =
                    PrecheckReport.highestRequest(tools.reports(HostSignals.CHECK_REQUEST)) + 1;
            var request = new Request(number, began, /* error= */ Optional.empty());
            tools.publish(HostSignals.CHECK_REQUEST, number);
            Instant end = clock.instant().plus(ANSWER_TIMEOUT);
            do Thread.sleep(ANSWER_POLL);
            while (clock.instant().isBefore(end)
                    && (requirePrecheckReports(document).isAwaited(request)
                            || !hasLatestFacts(copy.get())));
            lastRequest = request;
        } catch (ToolException failure) {
            lastRequest =
                    new Request(
                            /* number= */ 0,
                            clock.instant(),
                            Optional.of(failure.getMessage().replaceFirst("\\.$", "")));
        }
    }

    /// Returns whether the CIB has the same facts of each online host as Pacemaker's attribute daemon, which gets them first.
    private boolean hasLatestFacts(Element document) throws ToolException {
        Map<String, String> latest = tools.attribute(HostFact.ATTRIBUTE);
        return CibValues.clusterNodes(document).keySet().stream()
                .filter(host -> CibValues.isOnline(document, host))
                .allMatch(host ->
                        CibValues.transientAttribute(document, host, HostFact.ATTRIBUTE)
                                .orElse("")
                                .equals(latest.getOrDefault(host.value(), "")));
    }

    private PrecheckReports requirePrecheckReports(Element document) throws ToolException {
        PrecheckReports reports = precheckReports(document);
        Optional<String> error = reports.attributes().error();
        if (error.isPresent()) throw new ToolException(ToolException.Reason.FAILED, error.get());
        return reports;
    }

    /// Returns the progress by resource. Queries the cluster only while something migrates.
    public synchronized Reported<Map<String, MigrationProgress>> migrations(Element document) {
        var found = new TreeMap<String, MigrationProgress>();
        for (RecordedMigration it : OperationHistories.of(document).migrations()) {
            if (!it.isDeparture() || !it.isPending()) continue;
            if (Duration.between(progressAt, clock.instant()).abs().compareTo(PROGRESS_LIFETIME)
                    >= 0) {
                progress = query(List.of(MigrationProgress.TYPE));
                progressAt = clock.instant();
            }
            if (progress.error().isPresent()) return new Reported.Unknown<>(progress.error().get());
            progress.read(MigrationProgress.TYPE, new NodeName(it.host()), progressAt)
                    .current()
                    .map(ofHost -> ofHost.get(it.resource()))
                    .ifPresent(own -> found.put(it.resource(), own));
        }
        return new Reported.Known<>(found);
    }

    /// Returns the domains that failed migrations have left in Xen. The hosts' reports are read only when [XenPollSchedule]
    /// says so. After a failed query the leftovers that were known remain; if there were none, the result is unknown.
    public synchronized Reported<List<LeftoverDomain>> leftovers(Element document) {
        Instant now = clock.instant();
        if (!schedule.isDue(document, now)) return leftovers;
        Optional<String> error = Optional.empty();
        try {
            domains = XenReport.current(tools.reports(XenReport.TYPE), now);
        } catch (ToolException failure) {
            error = Optional.of(failure.getMessage());
        }
        List<LeftoverDomain> found =
                domains.isEmpty()
                        ? List.of()
                        : XenProblems.of(domains, new XenResources(document, now));
        leftovers =
                found.isEmpty() && error.isPresent()
                        ? new Reported.Unknown<>(error.get())
                        : new Reported.Known<>(found);
        schedule.polled(now, clock.instant(), domains);
        return leftovers;
    }
}

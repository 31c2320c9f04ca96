package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.Finding;
import io.systole.control.assessment.risk.Protection;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.report.Autostart;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.control.request.change.Request;
import io.systole.control.text.output.WhyReport;
import io.systole.control.text.preview.PlanReport;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.feed.ClusterFeed;
import io.systole.http.feed.FeedSnapshot;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/// The API routes that simulate and explain: what-if plans, prechecks, host reports, `doctor`, `why` and `why-not`.
///
/// @param questions runs the expensive work, and caches its result by CIB and a key. The key names all other inputs
/// @param restore creates the rollback request from the number of a past configuration and the present CIB
/// @param repetitions limits how often a user who may not change the cluster has the prechecks repeated
record QueryRoutes(
        Cluster cluster,
        ClusterFeed feed,
        QueryExecutor questions,
        BiFunction<String, Element, Request> restore,
        RateLimit repetitions) {
    /// How often a viewer may have the prechecks repeated, which is work for root on all hosts.
    static final int REPETITIONS_A_MINUTE = 20;

    /// @param findings the worst first
    public record Findings(List<Finding.Data> findings, Protection protection) {}

    /// The response of `/v1/checks`: the components of [HostPrechecks], and the hosts' load reports.
    public record Checks(
            List<MigrationProblem> problems,
            Map<String, String> boots,
            List<NodeName> schedulers,
            List<LoadReport> loads,
            List<MissedPrecheck> missed,
            List<Autostart> autostarts,
            List<VmFinding> findings,
            Map<String, Long> migrationMillis) {}

    List<Route> routes() {
        return List.of(
                Route.ask(
                        "/v1/plan",
                        WhatIfRequest.class,
                        PlanReport.class,
                        "What would follow from changes and failures",
                        (call, whatIf) -> plan(call.user(), whatIf)),
                Route.get(
                                "/v1/checks",
                                Checks.class,
                                "What the hosts have found against migrations; with repeat=true they check again",
                                this::checks)
                        .with("repeat"),
                Route.get(
                        "/v1/reports",
                        ReportAttributes.class,
                        "The node attributes with the hosts' reports, for Systole's own commands",
                        _ -> Data.of(cluster.reports().attributes())),
                Route.get(
                        "/v1/doctor",
                        Findings.class,
                        "The risks that `systole doctor` finds",
                        _ -> doctor()),
                Route.get(
                        "/v1/why/{thing}",
                        WhyReport.class,
                        "Why a host or a resource is as it is",
                        call -> why(call.pathParameter("thing"))),
                Route.get(
                        "/v1/why-not/{resource}/{host}",
                        WhyReport.class,
                        "Why a resource is not on a host",
                        call ->
                                whyNot(
                                        call.pathParameter("resource"),
                                        call.pathParameter("host"))));
    }

    /// Simulates a what-if. The response's ETag names the version of the configuration that it was planned on.
    private Data<PlanReport> plan(User user, WhatIfRequest whatIf) throws InterruptedException {
        FeedSnapshot now = feed.latest();

        boolean beginsDrain =
                !whatIf.maintain().isEmpty()
                        || NameValidator.hosts(now.document(), whatIf.drain()).stream()
                                .anyMatch(it -> !Drain.isOn(now.document(), it));
        // The plan of a new drain needs fresh prechecks. Beyond a viewer's limit it uses the latest
        // results, which are at most a minute old.
        if (beginsDrain && (user.mayChange() || repetitions.tryTake(user.name())))
            cluster.repeatPrechecks();
        DaemonReports reports = cluster.reports();
        return questions
                .cached(
                        now.document(),
                        "plan "
                                + whatIf
                                + reports.prechecks().problems()
                                + reports.prechecks().missed(),
                        () ->
                                whatIf.answer(
                                        now,
                                        now.snapshot().with(reports),
                                        number -> restore.apply(number, now.document())))
                .withTag(ConfigurationRoutes.tag(now.document()));
    }

    private Data<Findings> doctor() throws InterruptedException {
        FeedSnapshot now = feed.latest();
        // The number of the latest batch of events is in the key, so each event renews the
        // findings.
        return questions.cached(now.document(), "doctor " + now.batch(), () -> findings(now));
    }

    private Findings findings(FeedSnapshot now) {
        var assessment = Assessment.thorough(now.view(), now.status(), cluster);
        return new Findings(
                assessment.findings().stream().map(Finding::data).toList(),
                assessment.protection());
    }

    private Data<Checks> checks(ApiRequest call) throws InterruptedException {
        if (call.isSet("repeat")) {
            User user = call.user();
            if (!user.mayChange())
                repetitions.take(
                        user.name(), user.name() + " has had the checks repeated too often.");
            cluster.repeatPrechecks();
        }
        HostPrechecks found = cluster.prechecks();
        List<LoadReport> loads =
                feed.present().hostReports(LoadReport.TYPE).stream()
                        .flatMap(it -> it.latest().stream())
                        .toList();
        return Data.of(
                new Checks(
                        found.problems(),
                        found.boots(),
                        found.schedulers(),
                        loads,
                        found.missed(),
                        found.autostarts(),
                        found.findings(),
                        found.migrationMillis()));
    }

    private Data<WhyReport> why(String thing) throws InterruptedException {
        FeedSnapshot now = feed.latest();
        // Leftover domains and withheld restarts are not in the CIB, so the cache key names them.
        var leftovers = now.status().troubles();
        for (NodeName host : now.snapshot().hosts())
            if (host.isSame(thing)) return Data.of(WhyReport.of(now.view(), host).with(leftovers));
        return questions.cached(
                now.document(),
                "why "
                        + thing
                        + leftovers
                        + OperatorReasonText.of(now.snapshot()).withheldRestarts(),
                () -> {
                    var known = now.snapshot().resources();
                    // Throws a refusal with status 404 for an unknown name.
                    NameValidator.name(404, "host or resource", thing, known);
                    return joined(thing, WhyReport.of(now.snapshot(), thing)).with(leftovers);
                });
    }

    private Data<WhyReport> whyNot(String resource, String host) throws InterruptedException {
        FeedSnapshot now = feed.latest();
        NodeName node = NameValidator.host(now.document(), host);
        return questions.cached(
                now.document(),
                "why-not %s %s".formatted(resource, host),
                () -> {
                    NameValidator.name(404, "resource", resource, now.snapshot().resources());
                    return joined(resource, WhyReport.whyNot(now.snapshot(), resource, node));
                });
    }

    /// Joins the answers for the parts of a group or a clone.
    private static WhyReport joined(String thing, List<WhyReport> parts) {
        if (parts.size() == 1) return parts.getFirst();
        return new WhyReport(
                thing,
                parts.isEmpty()
                        ? "Nothing is known of " + thing + "."
                        : parts.stream().map(WhyReport::answer).collect(Collectors.joining(" ")),
                parts.stream().flatMap(part -> part.because().stream()).distinct().toList(),
                parts.stream().flatMap(part -> part.advice().stream()).distinct().toList(),
                parts.isEmpty() ? List.of() : parts.getFirst().hosts());
    }
}

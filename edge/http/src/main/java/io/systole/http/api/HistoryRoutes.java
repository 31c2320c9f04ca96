package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.Availability;
import io.systole.control.past.history.ClusterHistory;
import io.systole.control.past.history.ClusterHistory.Gap;
import io.systole.control.past.history.ExplainedDecision;
import io.systole.control.past.history.FalseAlarm;
import io.systole.control.past.history.PastCibs;
import io.systole.control.past.history.PastDecision;
import io.systole.control.past.history.PastDrain;
import io.systole.control.past.history.ServiceOutage;
import io.systole.control.past.trace.Downtime;
import io.systole.control.past.trace.HostEvent;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.feed.ClusterFeed;
import io.systole.http.feed.Decision;
import io.systole.http.feed.Move;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The API routes for the cluster's history: past moves, decisions with their reasons, and the journal.
///
/// @param questions runs the queries, and caches their results
record HistoryRoutes(ClusterFeed feed, PastCibs past, QueryExecutor questions) {
    private static final int USUAL_LIMIT = 50;
    private static final int HIGHEST_LIMIT = 500;

    /// The growing periods that are searched for decisions, before the whole history is.
    private static final List<Duration> SEARCH_PERIODS =
            List.of(Duration.ofDays(1), Duration.ofDays(7), Duration.ofDays(90));

    /// The response of `/v1/moves`.
    ///
    /// @param start the host of each resource at the time `from`
    /// @param gaps the periods in which something happened that systoled did not record
    public record Moves(
            Instant from,
            Instant until,
            Map<String, NodeName> start,
            List<Move> moves,
            List<Gap> gaps,
            List<Downtime> downtimes,
            List<PastDrain> drains,
            List<ServiceOutage> serviceOutages) {}

    /// The response of `/v1/decisions`.
    ///
    /// @param decisions the newest first
    /// @param hosts how hosts left and joined in the period that was searched, the oldest first
    /// @param alarms the failed monitors whose repetition succeeded
    /// @param followedDisks the updates of VM definitions to the disk images in use, as after a snapshot
    public record Decisions(
            List<Decision> decisions,
            List<HostEvent> hosts,
            List<FalseAlarm> alarms,
            List<FailedCheck> failedChecks,
            List<FollowedDisks> followedDisks,
            List<Gap> gaps,
            List<Downtime> downtimes,
            List<PastDrain> drains,
            List<ServiceOutage> serviceOutages) {}

    /// The response of `/v1/availability`.
    public record Availabilities(List<Availability> vms) {}

    /// A decision with the reasons for its moves.
    ///
    /// @param configuration what had changed since the decision before, line by line
    public record Explained(
            String number,
            Instant at,
            Policy policy,
            List<Move> moves,
            List<String> configuration) {
        static Explained of(ExplainedDecision decision) {
            String number = decision.number();
            var moves =
                    decision.movements().stream()
                            .map(it -> Move.of(it.movement(), number, Optional.of(it.because())))
                            .toList();
            return new Explained(
                    number, decision.at(), decision.policy(), moves, decision.configuration());
        }
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/moves", Moves.class, "What moved where", this::moves)
                        .with("from", "until"),
                Route.get(
                                "/v1/availability",
                                Availabilities.class,
                                "For how long each VM or its service was down",
                                this::availability)
                        .with("from"),
                Route.get(
                                "/v1/decisions",
                                Decisions.class,
                                "The decisions that moved something, the newest first",
                                this::decisions)
                        .with("before", "limit"),
                Route.get(
                                "/v1/decisions/{number}",
                                Explained.class,
                                "A decision with its reasons",
                                this::decision)
                        .with(Route.SECRETS),
                Route.getText(
                                "/v1/journal",
                                "application/octet-stream",
                                "For hosts that were off: all that this one knows of a time",
                                this::journal)
                        .with("from", "until", Route.SECRETS));
    }

    // ---- Moves.

    private Data<Moves> moves(ApiRequest call) throws InterruptedException {
        Instant until = time(call, "until").orElseGet(() -> feed.present().now());
        Instant from = time(call, "from").orElseGet(() -> until.minus(Duration.ofDays(1)));
        if (from.isAfter(until)) throw Refusal.malformed("'from' is later than 'until'.");
        return questions.cached(
                feed.latest().document(),
                "moves %s %s".formatted(from, until),
                () -> {
                    ClusterHistory history = read(from, until);
                    return new Moves(
                            from,
                            until,
                            cibAt(from).map(HistoryRoutes::hostsByResource).orElse(Map.of()),
                            history.decisions().stream()
                                    .flatMap(decision -> Decision.of(decision).moves().stream())
                                    .toList(),
                            history.gaps(),
                            history.timeline().downtimes(),
                            history.timeline().drains(),
                            history.timeline().serviceOutages());
                });
    }

    /// Returns the host of each running resource. Clones are left out, because they have no single host.
    private static Map<String, NodeName> hostsByResource(Element document) {
        var hostsByResource = new TreeMap<String, NodeName>();
        var single = CibReader.fromTree(document).resources().unclonedPrimitives();
        for (NodeName host : CibValues.hosts(document).keySet())
            for (String resource : ActiveOnHost.on(document, host))
                if (single.contains(resource)) hostsByResource.putIfAbsent(resource, host);
        return hostsByResource;
    }

    private Data<Availabilities> availability(ApiRequest call) throws InterruptedException {
        Instant until = feed.present().now();
        Instant from = time(call, "from").orElseGet(() -> until.minus(Duration.ofDays(7)));
        if (from.isAfter(until)) throw Refusal.malformed("'from' is in the future.");
        return questions.cached(
                feed.latest().document(),
                "availability %s %s".formatted(from, until),
                () -> {
                    try {
                        return new Availabilities(Availability.of(past, from, until));
                    } catch (IOException broken) {
                        throw unreadable(broken);
                    }
                });
    }

    // ---- Decisions.

    private Data<Decisions> decisions(ApiRequest call) throws InterruptedException {
        Optional<Instant> before = time(call, "before");
        int limit = limit(call);
        return questions.cached(
                feed.latest().document(),
                "decisions %s %s".formatted(before, limit),
                () -> latestDecisions(before.orElseGet(() -> feed.present().now()), limit));
    }

    private Decisions latestDecisions(Instant before, int limit) {
        Predicate<PastDecision> isEarlier = decision -> decision.at().isBefore(before);
        ClusterHistory history =
                search(
                        before,
                        found -> found.decisions().stream().filter(isEarlier).count() >= limit);
        return new Decisions(
                history.decisions().reversed().stream()
                        .filter(isEarlier)
                        .limit(limit)
                        .map(Decision::of)
                        .toList(),
                history.hosts(),
                history.alarms(),
                history.failedChecks(),
                history.followedDisks(),
                history.gaps(),
                history.timeline().downtimes(),
                history.timeline().drains(),
                history.timeline().serviceOutages());
    }

    private Data<Explained> decision(ApiRequest call) throws InterruptedException {
        String number = call.pathParameter("number");
        Disclosure disclosure = call.disclosure();
        return questions.cached(
                feed.latest().document(),
                "decision %s %s".formatted(number, disclosure),
                () -> Explained.of(explain(number, disclosure)));
    }

    private ExplainedDecision explain(String number, Disclosure disclosure) {
        var found = find(search(feed.present().now(), it -> find(it, number).isPresent()), number);
        if (found.isEmpty())
            throw Refusal.of(
                    404,
                    "Unknown decision",
                    "There is no decision '%s'.".formatted(number),
                    "/v1/decisions lists them.");
        return ExplainedDecision.of(found.get(), feed.present().choice(), disclosure);
    }

    private static Optional<PastDecision> find(ClusterHistory history, String number) {
        return history.decisions().stream()
                .filter(decision -> decision.number().equals(number))
                .findFirst();
    }

    /// Searches longer and longer periods, until enough is found or the period begins before the oldest recorded CIB.
    private ClusterHistory search(Instant until, Predicate<ClusterHistory> isEnough) {
        for (Duration period : SEARCH_PERIODS) {
            ClusterHistory history = read(until.minus(period), until);
            if (isEnough.test(history) || cibAt(until.minus(period)).isEmpty()) return history;
        }
        return read(PastCibs.BEGINNING, until);
    }

    /// Returns a copy of the journal. Another host's daemon always gets the secrets, because it fills its own journal with
    /// the copy.
    private ApiResponse journal(ApiRequest call) {
        Instant until = time(call, "until").orElseGet(() -> feed.present().now());
        Instant from = time(call, "from").orElseGet(() -> until.minus(Duration.ofDays(1)));
        Disclosure disclosure =
                call.user().name().equals(User.DAEMON) ? Disclosure.SHOWN : call.disclosure();
        return new ApiResponse.Bytes(out -> past.copy(from, until, disclosure, out));
    }

    // ---- Past CIBs.

    private ClusterHistory read(Instant from, Instant until) {
        try {
            return ClusterHistory.of(past, from, until);
        } catch (IOException broken) {
            throw unreadable(broken);
        }
    }

    private Optional<Element> cibAt(Instant moment) {
        try {
            return past.at(moment).map(entry -> entry.update().document());
        } catch (IOException broken) {
            throw unreadable(broken);
        }
    }

    private static UncheckedIOException unreadable(IOException broken) {
        return new UncheckedIOException("The history can't be read", broken);
    }

    // ---- Query parameters.

    static Optional<Instant> time(ApiRequest call, String name) {
        try {
            return call.query(name).map(Instant::parse);
        } catch (DateTimeException failure) {
            throw Refusal.malformed("'%s' must be a time as 2026-12-17T08:00:00Z.".formatted(name));
        }
    }

    private static int limit(ApiRequest call) {
        String text = call.query("limit").orElse("");
        if (text.isEmpty()) return USUAL_LIMIT;
        if (text.matches("\\d{1,3}")) return Math.clamp(Integer.parseInt(text), 1, HIGHEST_LIMIT);
        throw Refusal.malformed("'limit' must be a number up to " + HIGHEST_LIMIT + ".");
    }
}

package io.systole.http.client;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.Availability;
import io.systole.control.past.history.ClusterHistory.Gap;
import io.systole.control.past.history.ExplainedDecision;
import io.systole.control.past.history.ExplainedDecision.ExplainedChange;
import io.systole.control.past.history.ExplainedHistory;
import io.systole.control.past.history.FalseAlarm;
import io.systole.control.past.history.PastDecisions;
import io.systole.control.past.history.PastResourceChange;
import io.systole.control.past.history.PastResourceChange.Manner;
import io.systole.control.past.history.PastResourceChange.Result;
import io.systole.control.past.history.ServiceOutage;
import io.systole.control.past.trace.HostEvent;
import io.systole.http.client.RemoteException.Reason;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/// Reads the past decisions of a remote cluster from its API, page by page.
///
/// A page lists decisions without their reasons, so each decision of interest is then fetched by its number. A [PastResourceChange]
/// is what a decision did to one resource, such as a migration or a restart.
record RemoteHistory(RemoteCluster cluster, RemoteServer server, Disclosure disclosure)
        implements PastDecisions {
    /// The most decisions that the API returns at once.
    private static final int PAGE = 500;

    @Override
    public Instant now() {
        return cluster.instant();
    }

    @Override
    public Reported<List<PastFencing>> fencings() {
        return cluster.fencings();
    }

    @Override
    public Element document() {
        return cluster.document();
    }

    @Override
    public ExplainedHistory since(Instant from, Predicate<PastResourceChange> isWanted) {
        // These are sets, because the pages overlap.
        var numbers = new LinkedHashSet<String>();
        Set<HostEvent> hosts = new LinkedHashSet<>();
        Set<FalseAlarm> alarms = new LinkedHashSet<>();
        Set<FailedCheck> checks = new LinkedHashSet<>();
        Set<FollowedDisks> disks = new LinkedHashSet<>();
        var outages = new ArrayList<ServiceOutage>();
        boolean isNewest = true;
        Set<Gap> gaps = new LinkedHashSet<>();
        Instant before = now().plusSeconds(1);
        while (true) {
            Page page =
                    server.get(
                            "/v1/decisions?limit=%d&before=%s".formatted(PAGE, before), Page.class);
            gaps.addAll(page.gaps());
            // An older page does not know the end of what lasted beyond it.
            for (ServiceOutage it : page.serviceOutages())
                outages.add(
                        isNewest || it.until().isPresent()
                                ? it
                                : new ServiceOutage(it.resource(), it.from(), Optional.of(before)));
            isNewest = false;
            hosts.addAll(page.hosts());
            alarms.addAll(page.alarms());
            checks.addAll(page.failedChecks());
            disks.addAll(page.followedDisks());
            for (Listed decision : page.decisions()) {
                if (decision.at().isBefore(from)) break;
                if (decision.moves().stream().map(Move::movement).anyMatch(isWanted))
                    numbers.add(decision.number());
            }
            if (page.decisions().size() < PAGE) break;
            Instant oldest = page.decisions().getLast().at();
            if (oldest.isBefore(from)) break;
            // The next page repeats that second, which may have more decisions, unless it fills a
            // whole page.
            before = oldest.plusSeconds(1).isBefore(before) ? oldest.plusSeconds(1) : oldest;
        }
        var explained =
                numbers.reversed().stream()
                        .flatMap(number -> find(number).stream())
                        .map(decision -> withWantedMovements(isWanted, decision))
                        .toList();
        return new ExplainedHistory(
                explained,
                hosts.stream()
                        .filter(event -> !event.at().isBefore(from))
                        .sorted(Comparator.comparing(HostEvent::at))
                        .toList(),
                alarms.stream()
                        .filter(it -> !it.at().isBefore(from))
                        .sorted(Comparator.comparing(FalseAlarm::at))
                        .toList(),
                checks.stream()
                        .filter(it -> !it.at().isBefore(from))
                        .sorted(Comparator.comparing(FailedCheck::at))
                        .toList(),
                disks.stream()
                        .filter(it -> !it.at().isBefore(from))
                        .sorted(Comparator.comparing(FollowedDisks::at))
                        .toList(),
                gaps.stream().filter(gap -> gap.until().isAfter(from)).toList(),
                ServiceOutage.merged(outages.stream()).stream()
                        .filter(it -> it.until().filter(from::isAfter).isEmpty())
                        .toList());
    }

    @Override
    public List<Availability> availability(Instant from) {
        return server.get("/v1/availability?from=" + from, Availabilities.class).vms();
    }

    private static ExplainedDecision withWantedMovements(
            Predicate<PastResourceChange> isWanted, ExplainedDecision decision) {
        return new ExplainedDecision(
                decision.number(),
                decision.at(),
                decision.policy(),
                decision.movements().stream().filter(it -> isWanted.test(it.movement())).toList(),
                decision.configuration());
    }

    @Override
    public List<ExplainedDecision> find(String number) {
        String path = "/v1/decisions/" + URLEncoder.encode(number, StandardCharsets.UTF_8);
        try {
            return List.of(
                    server.get(path + "?" + RemoteCluster.query(disclosure), Explained.class)
                            .decision());
        } catch (RemoteException refused) {
            if (refused.reason() == Reason.UNKNOWN) return List.of();
            throw refused;
        }
    }

    // ---- The parts of the responses that are read.

    private record Page(
            List<Listed> decisions,
            List<HostEvent> hosts,
            List<FalseAlarm> alarms,
            List<FailedCheck> failedChecks,
            List<FollowedDisks> followedDisks,
            List<Gap> gaps,
            List<ServiceOutage> serviceOutages) {}

    private record Availabilities(List<Availability> vms) {}

    private record Listed(String number, Instant at, List<Move> moves) {}

    private record Explained(
            String number,
            Instant at,
            Policy policy,
            List<Move> moves,
            List<String> configuration) {
        ExplainedDecision decision() {
            var movements =
                    moves.stream().map(it -> new ExplainedChange(it.movement(), it.because()));
            return new ExplainedDecision(number, at, policy, movements.toList(), configuration);
        }
    }

    private record Move(
            String resource,
            Manner how,
            Optional<NodeName> from,
            Optional<NodeName> to,
            Instant began,
            OptionalLong took,
            Optional<String> failure,
            OptionalLong down,
            boolean afterLoss,
            OptionalLong pauseMillis,
            List<String> because) {
        PastResourceChange movement() {
            var downtime = down.stream().mapToObj(Duration::ofSeconds).findFirst();
            return new PastResourceChange(
                    resource, how, from, to, began, result(), downtime, afterLoss);
        }

        private Result result() {
            if (took.isEmpty()) return new Result.Unfinished();
            var time = Duration.ofSeconds(took.getAsLong());
            return failure.isPresent()
                    ? new Result.Failed(failure.get(), time)
                    : new Result.Done(
                            time, pauseMillis.stream().mapToObj(Duration::ofMillis).findFirst());
        }
    }
}

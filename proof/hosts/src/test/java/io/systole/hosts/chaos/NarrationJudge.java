package io.systole.hosts.chaos;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.GuestStay;
import io.systole.hosts.cluster.Operation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Compares the news and the history of a round with the agents' log and the power switch.
final class NarrationJudge {
    /// A result reaches the document this much later, if the cluster has to find a coordinator first.
    private static final Duration DELAY = Duration.ofSeconds(45);

    /// The document has whole seconds, and an agent has to start before it logs.
    private static final Duration LEAD = Duration.ofSeconds(10);

    private static final Pattern OF_RESOURCE =
            Pattern.compile(
                    "(\\w+) (migrates from|could not migrate from|has arrived on|is started on|is stopped on) (xen\\d).*");
    private static final Pattern OF_HOST =
            Pattern.compile("(xen\\d) (has been fenced|was fenced|has left the cluster).*");

    private final Cluster cluster;
    private final List<Operation> operations;
    private final Instant begin;
    private final List<String> untrue = new ArrayList<>();
    private int judged;

    NarrationJudge(Cluster cluster, Instant begin) {
        this.cluster = cluster;
        this.begin = begin;
        this.operations = cluster.operations();
    }

    List<String> untrue() {
        return List.copyOf(untrue);
    }

    int judged() {
        return judged;
    }

    /// @param news of one daemon, which must not tell an operation twice
    void judgeNews(List<Answer> news) {
        var used = new HashSet<String>();
        for (Answer each : news) {
            Instant at = Instant.parse(each.text("at"));
            if (at.isBefore(begin)) continue;
            var resource = OF_RESOURCE.matcher(each.text("sentence"));
            var host = OF_HOST.matcher(each.text("sentence"));
            if (resource.matches() && isLogged(resource.group(1))) {
                boolean hasHappened =
                        operations.stream()
                                .filter(it ->
                                        it.resource().equals(resource.group(1))
                                                && it.host().equals(resource.group(3)))
                                .filter(it -> bearsOut(it, resource.group(2), at))
                                .anyMatch(it -> used.add(resource.group(2) + it));
                judge(each, hasHappened);
            } else if (host.matches()) {
                boolean wasFenced =
                        cluster.power().fencings().stream()
                                .anyMatch(it ->
                                        it.host().equals(host.group(1)) && isNear(it.at(), at));
                if (host.group(2).endsWith("fenced")) judge(each, wasFenced);
                else
                    judge(
                            each,
                            cluster.logged("Shutting down Pacemaker").stream()
                                    .anyMatch(it ->
                                            it.text().contains(host.group(1))
                                                    && isNear(it.at(), at)));
            }
        }
    }

    private boolean bearsOut(Operation operation, String verb, Instant reported) {
        boolean isDeparture = operation.action().equals("migrate_to") && !operation.hasEnded();
        boolean isNear = isNear(operation.at(), reported);
        return switch (verb) {
            case "migrates from" -> isNear && isDeparture;
            case "could not migrate from" ->
                    isDeparture && operation.at().isAfter(begin) && !hasSucceeded(operation);
            case "has arrived on" ->
                    isNear && (operation.done("migrate_from") || operation.done("probe"));
            case "is started on" -> isNear && operation.done("start");
            default -> isNear && operation.done("stop");
        };
    }

    /// An agent that is killed logs no end.
    private boolean hasSucceeded(Operation begun) {
        return operations.stream()
                .skip(operations.indexOf(begun) + 1L)
                .filter(it ->
                        it.is(begun.action(), begun.resource()) && it.host().equals(begun.host()))
                .findFirst()
                .filter(it -> it.exitCode() == 0)
                .isPresent();
    }

    /// Each movement of a guest that is told as done shows in its ticks.
    void judgeHistory(Answer history, Map<String, List<GuestStay>> stays) {
        for (Answer decision : history.objects("decisions")) {
            for (Answer movement : decision.objects("movements")) {
                List<GuestStay> ofGuest = stays.get(movement.text("resource"));
                Instant began = Instant.parse(movement.text("began"));
                if (ofGuest != null
                        && began.isAfter(begin)
                        && movement.text("result").equals("done"))
                    judge(movement, shows(ofGuest, movement, began));
            }
        }
    }

    private static boolean shows(List<GuestStay> stays, Answer movement, Instant began) {
        for (int i = 1; i < stays.size(); i++) {
            GuestStay before = stays.get(i - 1);
            GuestStay after = stays.get(i);
            if (after.from().isAfter(began.minus(LEAD))
                    && (before.boot() == after.boot()) == movement.text("what").equals("migrated")
                    && List.of("", before.host()).contains(movement.text("from"))
                    && List.of("", after.host()).contains(movement.text("to"))) return true;
        }
        return false;
    }

    private boolean isLogged(String resource) {
        return operations.stream().anyMatch(it -> it.resource().equals(resource));
    }

    private static boolean isNear(Instant happened, Instant reported) {
        return happened.isAfter(reported.minus(DELAY)) && happened.isBefore(reported.plus(LEAD));
    }

    private void judge(Answer reported, boolean hasHappened) {
        judged++;
        if (!hasHappened) untrue.add("told, but it did not happen: " + reported.members());
    }
}

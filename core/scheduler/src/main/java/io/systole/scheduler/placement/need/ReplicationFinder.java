package io.systole.scheduler.placement.need;

import io.systole.cib.status.DrbdReport;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.facts.storage.Replication.Copy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the [Replication] of each DRBD resource, from the hosts' [DrbdReport]s. Without a report, the promotion score of LINBIT's
/// agent stands in. That is one of the four values of `adjust_master_score`:
///
/// | by default | the host has |
/// |---|---|
/// | none or 0 | data that may be old, and no access to better data |
/// | 10 | current data only through its peer, as during a resync |
/// | 1000 | data that was current when it lost some peer |
/// | 10000 | current data, or is a primary without a link |
///
/// A client without a disk has one of the last two values, minus one.
public final class ReplicationFinder {
    private static final String DEFAULT_SCORES = "0 10 1000 10000";

    private final Clone clone;
    private final String name;
    private final List<Integer> levels;

    /// With a parameter the agent deletes the score of a healthy secondary, too.
    private final boolean hidesSecondaries;

    private final List<Primitive> vms;
    private final Map<NodeName, Integer> scores = new LinkedHashMap<>();
    private final Map<NodeName, DrbdReport> reports = new LinkedHashMap<>();

    /// The hosts on which it is being started or stopped, and so is expected to lack its link.
    private final List<NodeName> changing = new ArrayList<>();

    private final List<NodeName> primaries = new ArrayList<>();

    /// The hosts that have the latest writes, or else those that may write.
    private final List<NodeName> writers;

    private final long expectedCopies;

    /// Leaves out a resource that runs nowhere, or has no current copy.
    public static List<Replication> find(Situation situation, Supplier<Constraints> constraints) {
        return find(situation, constraints, /* withLost= */ false);
    }

    /// Like [#find], with the lost hosts whose scores are still known.
    public static List<Replication> beforeLosses(Situation situation, Constraints constraints) {
        return find(situation, () -> constraints, /* withLost= */ true);
    }

    private static List<Replication> find(
            Situation situation, Supplier<Constraints> constraints, boolean withLost) {
        var found = new ArrayList<Replication>();
        var reports = new HashMap<Node, Map<String, DrbdReport>>();
        Function<Node, Map<String, DrbdReport>> reportsOf =
                node ->
                        reports.computeIfAbsent(
                                node,
                                _ ->
                                        DrbdReport.parse(
                                                node.attribute(DrbdReport.ATTRIBUTE).orElse("")));
        for (Resource top : situation.inventory().topLevel())
            if (top instanceof Clone clone && clone.isPromotable())
                for (Primitive it : top.configuredPrimitives())
                    if (it.agent().isDrbd())
                        new ReplicationFinder(it, situation, constraints.get(), reportsOf, withLost)
                                .replication()
                                .ifPresent(found::add);
        return found;
    }

    private ReplicationFinder(
            Primitive drbd,
            Situation situation,
            Constraints constraints,
            Function<Node, Map<String, DrbdReport>> reportsOf,
            boolean withLost) {
        Map<String, String> parameters = situation.parameters(drbd, Optional.empty());
        clone = (Clone) drbd.top();
        name = drbd.baseId();
        levels = levels(parameters.getOrDefault("adjust_master_score", DEFAULT_SCORES));
        hidesSecondaries =
                LenientParser.isTrue(
                        parameters.getOrDefault("remove_master_score_if_peer_primary", "false"));
        vms = constraints.storage().vmsOn(drbd);
        List<NodeName> users =
                vms.stream().flatMap(it -> hostOf(it, situation).stream()).map(Node::name).toList();
        expectedCopies = expectedCopies(situation, constraints);
        var ahead = new ArrayList<NodeName>();
        for (Primitive instance : clone.primitives())
            for (Node node :
                    instance.baseId().equals(name)
                            ? situation.of(instance).active()
                            : List.<Node>of()) {
                Optional<String> score = node.attribute("master-" + name);
                if (!(situation.of(node).isReachable()
                        ? situation.isServing(instance) || users.contains(node.name())
                        : withLost && score.isPresent())) continue;
                scores.put(node.name(), LenientParser.atLeast(score.orElse("0"), 0));
                if (situation
                        .of(instance)
                        .pending()
                        .filter(it -> it.task().equals(Task.START) || it.task().equals(Task.STOP))
                        .isPresent()) changing.add(node.name());
                DrbdReport report =
                        reportsOf.apply(node).get(parameters.getOrDefault("drbd_resource", name));
                if (report != null) reports.put(node.name(), report);
                if (isFenced(node, constraints)
                        || (report != null && report.disk() == DrbdReport.Disk.INQUORATE)) continue;
                if (report != null && report.isAhead()) ahead.add(node.name());
                if (situation.of(instance).role() == Role.PROMOTED
                        || (situation.of(instance).failed() && users.contains(node.name())))
                    primaries.add(node.name());
            }
        // A former primary that has crashed seems to be ahead, too. So a secondary counts last.
        List<NodeName> written =
                primaries.stream().filter(it -> users.contains(it) || ahead.contains(it)).toList();
        writers = !written.isEmpty() ? written : !ahead.isEmpty() ? ahead : primaries;
    }

    /// `clone-max` often counts hosts that have no copy, such as a third one for the quorum.
    private long expectedCopies(Situation situation, Constraints constraints) {
        return Math.min(
                clone.copies().max(),
                situation.nodes().stream()
                        .filter(it -> !constraints.isBanned(clone, it, Role.UNPROMOTED))
                        .count());
    }

    private static Optional<Node> hostOf(Primitive vm, Situation situation) {
        return switch (situation.of(vm).migration()) {
            case MigrationState.Copying it -> Optional.of(it.source());
            case MigrationState.AwaitingArrival it -> Optional.of(it.target());
            default -> situation.currentNode(vm);
        };
    }

    /// Whether the fence handler of another host has won.
    private boolean isFenced(Node node, Constraints constraints) {
        return constraints.locations(clone).stream()
                .anyMatch(it ->
                        it.id().startsWith(Replication.FENCE_CONSTRAINT)
                                && it.nodeScores()
                                        .contains(
                                                new Location.NodeScore(
                                                        node, Score.MINUS_INFINITY)));
    }

    private Optional<Replication> replication() {
        var copies = new LinkedHashMap<NodeName, Copy>();
        scores.forEach((host, score) ->
                byLinks(host)
                        .or(() ->
                                reports.containsKey(host)
                                        ? byDisk(reports.get(host).disk())
                                        : byScore(score))
                        .ifPresent(it -> copies.put(host, it)));
        return Optional.of(
                        new Replication(
                                name,
                                Collections.unmodifiableMap(copies),
                                levels.get(3),
                                vms.stream().map(Primitive::id).toList(),
                                List.copyOf(primaries),
                                clone.copies().promotedMax() > 1,
                                Collections.unmodifiableMap(reports)))
                .filter(it -> !it.current().isEmpty());
    }

    private Optional<Copy> byLinks(NodeName host) {
        if (writers.stream()
                .allMatch(it -> it.equals(host) || (mayReach(host, it) && mayReach(it, host))))
            return Optional.empty();
        return Optional.of(
                writers.contains(host)
                        ? Copy.DIVERGED
                        : changing.contains(host) ? Copy.BEHIND : Copy.DISCONNECTED);
    }

    private boolean mayReach(NodeName from, NodeName to) {
        DrbdReport report = reports.get(from);
        return report == null || report.reaches(to);
    }

    private static Optional<Copy> byDisk(DrbdReport.Disk disk) {
        return switch (disk) {
            case CLIENT -> Optional.empty();
            case CURRENT -> Optional.of(Copy.CURRENT);
            case BEHIND -> Optional.of(Copy.BEHIND);
            case INQUORATE -> Optional.of(Copy.DISCONNECTED);
            case FAILED -> Optional.of(Copy.DISK_FAILED);
        };
    }

    private Optional<Copy> byScore(int score) {
        int best = levels.get(3);
        int alone = levels.get(2);
        int highest = scores.containsValue(best) ? best : alone;
        if (score == highest)
            return Optional.of(highest == levels.get(1) ? Copy.UNKNOWN : Copy.CURRENT);
        if (score == 0 && hidesSecondaries) return Optional.of(Copy.UNKNOWN);
        // The peer that it has lost may be a third one.
        if (score == alone && alone != levels.get(1))
            return Optional.of(expectedCopies > scores.size() ? Copy.UNKNOWN : Copy.DISCONNECTED);
        return Optional.of(Copy.BEHIND)
                .filter(_ -> levels.contains(score) || (score != best - 1 && score != alone - 1));
    }

    /// Like the agent, this takes the default unless there are four ascending numbers.
    private static List<Integer> levels(String text) {
        if (!text.matches("\\s*\\d{1,9}(\\s+\\d{1,9}){3}\\s*")) return levels(DEFAULT_SCORES);
        var levels = Stream.of(text.strip().split("\\s+")).map(Integer::parseInt).toList();
        return levels.equals(levels.stream().sorted().toList()) ? levels : levels(DEFAULT_SCORES);
    }
}

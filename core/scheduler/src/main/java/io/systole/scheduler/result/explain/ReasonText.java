package io.systole.scheduler.result.explain;

import static java.util.stream.Collectors.joining;

import io.systole.cib.config.ClockRule;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.OutdatedDisk;
import io.systole.model.MemoryAttributes;
import io.systole.model.NameList;
import io.systole.model.Score;
import io.systole.scheduler.facts.migrationhistory.BlockedMigration;
import io.systole.scheduler.facts.service.BootWait;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Renders each [Reason] as an English sentence, without its full stop.
final class ReasonText {
    private ReasonText() {}

    static String of(Reason reason) {
        return switch (reason) {
            case Reason.NodeUnfit it ->
                    it.node() + state(it) + it.detail().map(": "::concat).orElse("");
            case Reason.Banned it -> banned(it, it.node().value());
            case Reason.NotNamed(var name, var node) ->
                    "%s may only run where a location constraint names the node, and none names %s"
                            .formatted(name, node);
            case Reason.Confined(var name, var id, var nodes) ->
                    "%s may only run on %s: location '%s' has resource-discovery=exclusive"
                            .formatted(
                                    name,
                                    nodes.isEmpty() ? "the nodes that it names" : list(nodes),
                                    id);
            case Reason.NoNodeForIt(var name, var node, var isInside) ->
                    isInside
                            ? node
                                    + " is inside a bundle, and only what the bundle holds runs there"
                            : "%s is not the kind of node on which %s can run"
                                    .formatted(node, name);
            case Reason.DiskOutdated(var name, var target, var defined, var used, var certain) ->
                    "%1$s would lose data: %2$s. `systole edit %1$s` corrects that"
                            .formatted(
                                    name,
                                    new OutdatedDisk(target, defined, used, certain).describe());
            case Reason.HostUnfit it ->
                    "%s can't run on %s: %s".formatted(it.resource(), it.node(), it.detail());
            case Reason.TooManyFailures(var name, var node, var count, var most) ->
                    "%s has failed too often on %s (fail count %s, migration-threshold %s)"
                            .formatted(name, node, Score.of(count), Score.of(most));
            case Reason.NoRoom it ->
                    it.node() + " has no room for " + it.resource() + shortages(it);
            case Reason.NoArrangement(var name, var proof) ->
                    proof.map(it ->
                                    "no arrangement exists with room for %s: %s"
                                            .formatted(name, it.describe()))
                            .orElse(
                                    "no arrangement with room for %s was found, though one may exist"
                                            .formatted(name));
            case Reason.NoCapacity(var node, var names) ->
                    "%s declares no capacity for %s, so by placement-strategy it has no room"
                            .formatted(node, NameList.and(names));
            case Reason.CapacityWritten(var node, var name, var value, var writer) ->
                    "%s (the agent NodeUtilization) has set %s=%s on %s, and would undo a value that is set by hand, unless it has utilization_%2$s=false"
                            .formatted(writer, name, value, node);
            case Reason.PartnerElsewhere it -> elsewhere(it);
            case Reason.PartnerThere(var name, var node, var partner, var bond, var score) ->
                    "%s %s not run where %s does (%s), which is on %s"
                            .formatted(
                                    name,
                                    score.isMandatory() ? "must" : "should",
                                    partner,
                                    bond.describe(),
                                    node);
            case Reason.PartnerBarred(var name, var node, var partner, var bond) ->
                    "%s must run with %s (%s), and can't run on %s"
                            .formatted(partner, name, bond.describe(), node);
            case Reason.AllInstancesPlaced(var name, var most) ->
                    "all instances of %s are assigned to other nodes: the limit is %d (clone-max, or replicas)"
                            .formatted(name, most);
            case Reason.NodeIsFull(var name, var node, var most) ->
                    "%s has as many instances of %s as it may have: %d".formatted(node, name, most);
            case Reason.Follows(var name, var tie, var bond, var other) ->
                    name
                            + tie(tie)
                            + other.name()
                            + inParentheses(bond)
                            + ", and "
                            + other.clause();
            case Reason.NotInterleaved(var name, var partner) ->
                    "each instance of %s depends on all instances of %s, because %1$s lacks interleave=true"
                            .formatted(name, partner);
            case Reason.WaitsInVain(var name, var partner, var bond) ->
                    name
                            + " waits for "
                            + (partner.equals(name) ? "itself" : partner)
                            + inParentheses(bond);
            case Reason.WaitsForService(var name, var partner, var until) ->
                    "%s waits for %s, until %s at the latest"
                            .formatted(
                                    name,
                                    name.equals(partner)
                                            ? "its service"
                                            : "the service of " + partner,
                                    until);
            case Reason.WaitsForOperation(var name, var partner, var task, var node) ->
                    "%s waits for the %s of %s on %s: Pacemaker starts a new transition only when all running operations have ended"
                            .formatted(
                                    name, task.isMigration() ? "migration" : task, partner, node);
            case Reason.WaitsForBoots(var name, var partners, var most) ->
                    name + " waits for " + new BootWait(partners, most).describe();
            case Reason.WaitsForHosts(var name, var nodes, var until) ->
                    name + " waits for " + new ClusterShutdown.HostWait(nodes, until).describe();
            case Reason.WaitsForStorage it ->
                    it.resource().equals(it.partner())
                            ? it.detail()
                            : it.resource() + " is left alone: " + it.detail();
            case Reason.ClusterShutDown() ->
                    "the cluster is shut down until all hosts have rebooted, or until `systole shutdown --cancel`";
            case Reason.AllOnStandby() ->
                    "all hosts are on standby; to stop the whole cluster, use `systole shutdown` instead";
            case Reason.WaitsForFencing it ->
                    it.resource() + " waits until " + it.node() + " is fenced";
            case Reason.ShallRun(var name) -> name + " is enabled, and nothing prevents its start";
            case Reason.Starting(var name) -> "the start of " + name + " has not finished";
            case Reason.Unfencing(var name) ->
                    name
                            + " requires unfencing, and its node has to be unfenced: a fence device is new there, or has changed";
            case Reason.OldData it -> it.describe();
            case Reason.Unsupported(var name, var detail) -> name + " is ignored: " + detail;
            case Reason.Removed(var name) ->
                    name + " was removed from the configuration, or is one instance too many";
            case Reason.Disabled(var name, var isRequested) ->
                    name + (isRequested ? " is stopped on request" : " must stay stopped");
            case Reason.StoppedByClock(var name, var id, var rule, var until) ->
                    name
                            + " is stopped by "
                            + new ClockRule(id, rule, /* applies= */ true, until).describe();
            case Reason.Unmanaged(var name, var maintenance, var node) ->
                    name
                            + (maintenance ? " is in maintenance" : " is unmanaged")
                            + node.map(it -> ", and is left on " + it)
                                    .orElse(", so the cluster does not touch it");
            case Reason.Blocked(var name) ->
                    name
                            + " is blocked: it may still be active, so nothing is done to it until it is cleaned up";
            case Reason.BlockedByMigration(var name, var node, var other) ->
                    name + " is blocked: " + new BlockedMigration(node, other).because();
            case Reason.AskedAgain(var name, var node, var detail) ->
                    new UnconfirmedFailureState.Open(name, node, detail).describe();
            case Reason.Unhealthy it -> it.resource() + " is unhealthy: " + it.detail();
            case Reason.InDoubt(var name) ->
                    "%s is still being probed after a failed migration, an election or a join"
                            .formatted(name);
            case Reason.AwaitingReports(var name, var detail) ->
                    "%s is left alone: %s".formatted(name, detail);
            case Reason.StillCopying it ->
                    "%s is left alone: %s".formatted(it.resource(), it.detail());
            case Reason.UnseenOnTarget it ->
                    "%s is blocked: %s".formatted(it.resource(), it.detail());
            case Reason.Stray it ->
                    "%s is left alone: %s"
                            .formatted(it.resource(), it.detail().replaceFirst("\\.$", ""));
            case Reason.ActiveTwice it ->
                    it.resource()
                            + " is active in more than one place: "
                            + list(it.nodes())
                            + (it.vm()
                                    ? ". Its disk may be damaged. Usually the hypervisor's autostart has started the second copy"
                                    : "");
            case Reason.ActiveOnBothEnds(var name, var nodes) ->
                    "after its unfinished migration, %s counts as active on %s"
                            .formatted(name, NameList.and(nodes));
            case Reason.NeedsFencing(var name) ->
                    "%s refuses to start while fencing is disabled (stonith-enabled=false): set up fencing, then clean it up"
                            .formatted(name);
            case Reason.MayStillRun(var name, var node, var isInMaintenance) ->
                    isInMaintenance
                            ? "%s may still run on %s, which has left the cluster in maintenance"
                                    .formatted(name, node)
                            : "%s is lost, and %s may still run there, because fencing is disabled"
                                    .formatted(node, name);
            case Reason.Overruled(var name, var node, var against, var parts) ->
                    "%s should not run on %s (%s), but %s"
                            .formatted(
                                    name,
                                    node,
                                    describe(against),
                                    parts.isEmpty()
                                            ? "no other host is better"
                                            : "that is outweighed by " + describe(parts));
            case Reason.WaitsForRoom(var name, var node, var partners) ->
                    "%s and %s can't swap hosts: each needs the room that the other has, and %s has none to spare"
                            .formatted(name, list(partners), node);
            case Reason.ChangeKept(var name, _) ->
                    "the parameters of %s were changed, and it keeps running if its host finds it with them (on-change=keep)"
                            .formatted(name);
            case Reason.ChangeRejected(var name, var detail) ->
                    "the agent fails with the changed parameters of %s (%s), so it is not restarted or migrated. Correct the parameters or the file they name, without a clean-up"
                            .formatted(name, detail);
            case Reason.ChangeNotKept(var name) ->
                    "on-change=keep does not help: the new parameters of %s may name something else than what runs"
                            .formatted(name);
            case Reason.DefinitionChanged(var name) -> "the definition of " + name + " was changed";
            case Reason.NotLive it -> it.resource() + " can't migrate live: " + it.detail();
            case Reason.Kept(var name, var node, var because, var isSent) ->
                    "%s is %s %s: %s"
                            .formatted(
                                    name,
                                    isSent ? "sent to" : "kept on",
                                    node,
                                    String.join("; ", because));
            case Reason.Spared(var other) -> "otherwise " + other.clause();
            case Reason.MayRelocate(var name) ->
                    name + " may be stopped and started: on-drain=relocate applies to it";
            case Reason.TicketMissing(var name, var ticket, var standby) ->
                    "%s needs the ticket '%s', which is %s"
                            .formatted(name, ticket, standby ? "on standby" : "not granted");
            case Reason.LockedElsewhere(var name, var node) ->
                    "%s waits for %s, with which it was shut down (shutdown-lock)"
                            .formatted(name, node);
            case Reason.EverythingStopped() -> "stop-all-resources is set";
            case Reason.NoFenceDevice() ->
                    "fencing is enabled, and there is no fence device: nothing can be managed";
            case Reason.NoQuorum(var nodes, var policy) ->
                    "the cluster has no quorum%s (no-quorum-policy=%s)"
                            .formatted(nodes.isEmpty() ? "" : " without " + list(nodes), policy);
            case Reason.Outweighed it -> outweighed(it);
            case Reason.Tied(var name, var node, var other, var score, var by) ->
                    "%s is as good for %s as %s (score %s), and %s"
                            .formatted(other, name, node, score, tieBreak(by));
            case Reason.PlacedEarlier(var name, var node) ->
                    "%s was given %s first, and what was placed after it has changed the scores"
                            .formatted(name, node);
            case Reason.Prevented it ->
                    it.resource() + " is assigned to " + it.node() + ", but can't run there";
            case Reason.MerePreference(var name, var node, var spared, var parts) ->
                    "%s prefers %s%s, but %s can't migrate live, and is not stopped just for a preference"
                            .formatted(
                                    name,
                                    node,
                                    parts.isEmpty() ? "" : " (" + describe(parts) + ")",
                                    spared);
            case Reason.InVain(var name, var node, var parts) ->
                    "%s prefers %s (%s), but does not run there"
                            .formatted(name, node, describe(parts));
            case Reason.RoomTaken(var node, var partner) -> partner + " gets the room on " + node;
            case Reason.HigherPriority(var name, var node, var partner, var own, var other) ->
                    "%s (priority %d) gives way to %s (priority %d) on %s"
                            .formatted(partner, other, name, own, node);
            case Reason.UnknownNode(var id, var node) ->
                    "the location '%s' has no effect: no node is called %s".formatted(id, node);
            case Reason.AnyRole(var name, var partner, var bond) ->
                    "%s may run with any instance of %s: %s lacks with-rsc-role=Promoted"
                            .formatted(name, partner, bond.describe());
            case Reason.OnlyOrdered(var name, var partner, var node) ->
                    "%s is ordered after %s, which is on %s: only a colocation keeps them together"
                            .formatted(name, partner, node);
            case Reason.FewFailures(var name, var node, var most) ->
                    "%s has not failed often enough to be kept from %s (migration-threshold %s)"
                            .formatted(name, node, Score.of(most));
            case Reason.EarlierFailures(var name, var node, var times, var last) ->
                    "%s has failed %d times on %s%s"
                            .formatted(
                                    name, times, node, last.map(", last at "::concat).orElse(""));
            case Reason.Contains(var name, var inside) ->
                    "%s is the container of %s".formatted(name, inside);
            case Reason.SimilarAttribute(var name) -> "no node has it; maybe " + name + " is meant";
            case Reason.Stays it -> stays(it);
            case Reason.PromotionLocation(var name, var node, var by) ->
                    name
                            + (by.points().isNegative() ? " must not" : " should")
                            + " be promoted on %s: %s".formatted(node, by.describe());
            case Reason.PromotionScore(var name, var node, var attribute, var score) -> {
                var what =
                        score.map(it -> "the promotion score " + it).orElse("no promotion score");
                yield "the agent of %s has set %s on %s (the node attribute %s)"
                        .formatted(name, what, node, attribute);
            }
            case Reason.Outranked(var name, var node, var other, var score, var better, var most) ->
                    "%s is promoted on %s (%s points in all) rather than on %s (%s), and promoted-max is %d"
                            .formatted(name, other, better, node, score, most);
            case Reason.PromotedOnce(var name, var partner, var bond) ->
                    "a live migration of %s needs %s promoted on both hosts (%s), and only one instance may be promoted (promoted-max=1)"
                            .formatted(name, partner, bond.describe());
            case Reason.Setting(var owner, var name, var value) ->
                    name
                            + "="
                            + value
                            + owner.map(" is set on "::concat)
                                    .orElse(" is the default of all resources");
            case Reason.Leftover(var owner, var name, var value, var parent) ->
                    "%s has %s=%s of its own, probably left over; but once stopped, it could not start while %s is unmanaged"
                            .formatted(owner, name, value, parent);
            case Reason.Option(var name, var value) -> "the cluster has " + name + "=" + value;
            case Reason.Failure(var name, var node, var task, var result, var words) ->
                    "the %s of %s on %s failed: %s".formatted(task, name, node, result)
                            + words.map(it -> " (\"" + it + "\")").orElse("");
            case Reason.MigrationFailed(var name, var node, var count, var until) ->
                    "the migration of %s to %s has failed %s"
                                    .formatted(name, node, count == 1 ? "once" : count + " times")
                            + until.map(it -> "; the next attempt may be made at " + it).orElse("");
            case Reason.Requested it -> requested(it);
            case Reason.Note(var name, var text) ->
                    "the latest request for " + name + " had the reason: " + text;
            case Reason.DrbdFence(var id, var node) ->
                    "DRBD's fence handler set '%s' when replication broke, and removes it after a resync: the data on %s may be old. Delete it only if the newer data is lost for good"
                            .formatted(id, node);
            case Reason.Rule(var id, var node, var applies, var rule, var until) ->
                    "the rule of '%s' (%s) %s to %s"
                                    .formatted(
                                            id, rule, applies ? "applies" : "does not apply", node)
                            + until.map(it -> " until " + it).orElse("");
            case Reason.Attribute it ->
                    "the attribute %s of %s is %s%s"
                            .formatted(
                                    it.name(), it.node(), it.value().orElse("not set"), writer(it));
        };
    }

    /// Describes a ban by the score that causes it. `nodes` is a text, so that a caller can name several nodes at once.
    static String banned(Reason.Banned ban, String nodes) {
        ScorePart by = ban.by();
        String fact = ban.resource() + " may not run on " + nodes;
        if (by.kind() == ScorePart.Kind.HOLD || by.kind() == ScorePart.Kind.MIGRATION)
            return fact + " now: " + by.name();
        if (by.kind() == ScorePart.Kind.HISTORY)
            return fact
                    + " until it is cleaned up"
                    + (by.by().equals("on-fail=stop") ? " (on-fail=stop)" : "");
        return fact
                + ": "
                + by.describe()
                + (by.points().isMinusInfinity() ? "" : " (any negative total bans a node)");
    }

    /// Returns a hint at what has set a node attribute.
    private static String writer(Reason.Attribute it) {
        return switch (it.writer()) {
            case FENCE_HANDLER ->
                    ", probably set by a replication fence handler: the data on %s may be stale"
                            .formatted(it.node());
            case HEALTH_AGENT -> " (a health agent sets it)";
            case NETWORK_AGENT -> " (a connectivity check sets it)";
            case AGENT -> " (a resource agent or script sets it)";
            case UNKNOWN ->
                    it.value().isEmpty()
                            ? ""
                            : " (a script or fence handler may have set it: find out why before you change it)";
        };
    }

    private static String state(Reason.NodeUnfit unfit) {
        return switch (unfit.state()) {
            case UNCLEAN -> unfit.answers() ? " must be fenced" : " is lost";
            case OFFLINE -> " is offline";
            case JOINING -> " has not joined the cluster yet";
            case SHUTTING_DOWN -> " is shutting down";
            case STANDBY_AFTER_FAILURE -> " is on standby because of a failure there";
            case STANDBY -> " is on standby";
            case MAINTENANCE -> " is in maintenance";
        };
    }

    private static String shortages(Reason.NoRoom room) {
        if (room.shortages().isEmpty()) return " and all that must run with it";
        return room.shortages().stream()
                .map(it ->
                        MemoryAttributes.amount(it.what(), it.needed())
                                + ", and "
                                + (it.free() <= 0
                                        ? "none is"
                                        : it.free() == 1 ? "1 is" : it.free() + " are")
                                + " free")
                .collect(joining("; ", ": it needs ", ""));
    }

    private static String elsewhere(Reason.PartnerElsewhere it) {
        String role =
                it.role()
                        .map(wanted -> wanted.toString().toLowerCase(Locale.ROOT) + " ")
                        .orElse("");
        String partner = role.isEmpty() ? it.partner() : "the " + role + it.partner();
        String where = it.partnerNodes().isEmpty() ? "nowhere" : "on " + list(it.partnerNodes());
        return "%s must run with %s (%s), which is %s"
                .formatted(it.resource(), partner, it.bond().describe(), role + where);
    }

    private static String tie(Reason.Tie tie) {
        return switch (tie) {
            case AFTER, AFTER_AND_WITH -> " is ordered after ";
            case BEFORE -> " is ordered before ";
            case WITH -> " is colocated with ";
            case OTHER -> " depends on ";
        };
    }

    private static String outweighed(Reason.Outweighed it) {
        // An infinite score decides alone, so the other scores are not listed.
        var mandatory =
                it.otherContributions().stream()
                        .filter(part -> part.points().isInfinity())
                        .map(ScorePart::name)
                        .distinct()
                        .toList();
        if (!mandatory.isEmpty())
            return "%s is bound to %s while it can run there: %s"
                    .formatted(it.resource(), it.otherNode(), list(mandatory));
        var sums = new ArrayList<String>();
        if (!it.otherContributions().isEmpty())
            sums.add(
                    it.otherNode() + " has " + describe(ScorePart.merged(it.otherContributions())));
        if (!it.contributions().isEmpty())
            sums.add(it.node() + " has " + describe(ScorePart.merged(it.contributions())));
        return "%s prefers %s to %s".formatted(it.resource(), it.otherNode(), it.node())
                + (sums.isEmpty() ? "" : ": " + String.join("; ", sums));
    }

    private static String describe(List<ScorePart> parts) {
        return list(parts.stream().map(ScorePart::describe).toList());
    }

    private static String tieBreak(Reason.TieBreak by) {
        return switch (by) {
            case STAYS -> "it is there already";
            case ROOM_LOAD_NAME -> "had more room or fewer resources, or comes first by name";
            case LOAD_NAME -> "had fewer resources, or comes first by name";
            case NAME -> "comes first by name";
        };
    }

    /// Explains why a resource stays on its node: by the scores that favour the node, if there are any.
    private static String stays(Reason.Stays it) {
        var wanted = it.contributions().stream().map(ScorePart::name).distinct().toList();
        if (!wanted.isEmpty()) return it.node() + " is preferred: " + list(wanted);
        return it.hasChoice()
                ? "it already runs there, and no other host is preferred"
                : "no other host can run it";
    }

    /// Describes the location constraint that an operator's command has created. A pin or ban without an end may have been
    /// forgotten, so its id is named.
    private static String requested(Reason.Requested it) {
        var request = it.request();
        String note = it.detail().map(text -> " (" + text + ")").orElse("");
        String noExpiry =
                ", with no expiry: a move, ban or pin has left '" + request.id() + "' behind";
        String end = request.until().map(time -> " until " + time + note).orElse(note + noExpiry);
        return switch (request.kind()) {
            case PIN -> it.resource() + " is pinned to " + request.node() + end;
            case AVOID -> it.resource() + " is banned from " + request.node() + end;
            case MOVE -> it.resource() + " was asked to move to " + request.node() + note;
        };
    }

    private static String inParentheses(Optional<ResourceLink> bond) {
        return bond.map(it -> " (" + it.describe() + ")").orElse("");
    }

    static String list(List<?> names) {
        return names.stream().map(Object::toString).collect(joining(", "));
    }
}

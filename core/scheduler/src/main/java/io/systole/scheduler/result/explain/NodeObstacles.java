package io.systole.scheduler.result.explain;

import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnDrain;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.placement.decision.Holds;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Explains from the scores what keeps a resource off a node: bans, colocations and preferences.
///
/// This is a part of [CauseSearch], and calls back into it when the cause lies in another resource or in the node.
/// [OwnCauses] has the causes that hold on every node, and [LocationOrigins] traces points to the rules and attributes
/// behind them. `asLeaf` makes a [Cause] of a reason that has no further causes. A score is a sum of [ScorePart]s; the `by`
/// of a part names its source, such as a constraint.
final class NodeObstacles {
    private final CauseSearch search;
    private final DecidedPlan decided;
    private final Assignment assignment;
    private final OwnCauses own;
    private final LocationOrigins origins;

    NodeObstacles(CauseSearch search, DecidedPlan decided) {
        this.search = search;
        this.decided = decided;
        this.assignment = decided.assignment;
        this.own = new OwnCauses(decided);
        this.origins = new LocationOrigins(decided);
    }

    /// Whether the reason only says that another node was preferred, so that the resource could run on this one.
    static boolean isPreference(Reason reason) {
        return reason instanceof Reason.Outweighed
                || reason instanceof Reason.Tied
                || reason instanceof Reason.MerePreference
                || reason instanceof Reason.PlacedEarlier;
    }

    /// Whether the reason rules out the node, whatever the preferences are.
    static boolean excludes(Reason reason) {
        return reason instanceof Reason.NodeUnfit
                || reason instanceof Reason.HostUnfit
                || reason instanceof Reason.Banned
                || reason instanceof Reason.NotNamed
                || reason instanceof Reason.Confined
                || reason instanceof Reason.TooManyFailures
                || reason instanceof Reason.NoRoom
                || reason instanceof Reason.NoCapacity
                || reason instanceof Reason.PartnerThere
                || reason instanceof Reason.PartnerBarred
                || reason instanceof Reason.Kept;
    }

    /// Returns all obstacles that would have to be removed for the resource to run on the node.
    List<Cause> of(Primitive primitive, Node node) {
        var found = new ArrayList<>(own.of(primitive));
        // Scores decide nothing for a resource that is unmanaged, in doubt or removed.
        if (decided.isLeftAlone(primitive) || primitive.isRemoved()) return found;
        // In the explanation of another resource, it is enough to say that this one is disabled.
        if (search.isNested() && primitive.targetRole() == Role.STOPPED) return found;
        // Why the node can't run any resource, such as a standby.
        found.addAll(search.unfit(node));
        if (decided.situation.of(node).isDrained()) found.addAll(moreImportant(primitive, node));
        Stream.of(reportedDefect(primitive, node), lackOfMemory(primitive, node))
                .flatMap(Optional::stream)
                .map(it -> new Reason.HostUnfit(primitive.plainName(), node.name(), it).asLeaf())
                .forEach(found::add);
        // A fixed placement overrides the scores, so they would explain nothing. `kept` explains
        // the fixed placement.
        if (assignment.holds().of(primitive).isPresent())
            return found.isEmpty() ? search.kept(primitive) : found;
        var bans = bans(primitive, node);
        found.addAll(bans);
        // The state of a migration may decide the node, and then the scores are not compared.
        List<Cause> migrationCauses = search.required(primitive);
        if (!migrationCauses.isEmpty()) {
            if (found.isEmpty()) found.addAll(migrationCauses);
            if (bans.isEmpty())
                found.addAll(
                        own.failedMigrations(
                                primitive, it -> it.target() == node && !it.hasMigratedSince()));
            return found;
        }
        // Scores are not worth comparing if the resource has to follow a partner to another node.
        if (bans.stream().noneMatch(it -> it.reason() instanceof Reason.PartnerElsewhere))
            compare(primitive, node, /* hasOtherObstacle= */ !found.isEmpty())
                    .ifPresent(found::add);
        // If the scores explain nothing, a mandatory colocation may.
        if (found.isEmpty())
            for (Colocation colocation : decided.index.primaries(primitive))
                if (colocation.score().isMandatory())
                    found.addAll(primary(primitive, node, colocation));
        return found;
    }

    /// Names the resource that is down, and for which this one is banned from the node. A drain alone would not interrupt it.
    private List<Cause> moreImportant(Primitive primitive, Node node) {
        for (Holds.Ban ban : assignment.holds().bans())
            if (ban.resource() == primitive
                    && ban.node() == node
                    && ban.reason() instanceof BanReason.Displaced(var purpose)
                    && purpose.fate() == DirectedMove.Fate.DOWN)
                return decided.higherPriority(purpose.other(), primitive, node).stream()
                        .map(Reason::asLeaf)
                        .toList();
        return List.of();
    }

    /// Returns the defect that the host has reported for the resource, such as a missing disk, if the defect has kept the
    /// resource away: migrations to the host are excluded, or the resource got another node. It is also returned if the
    /// node's score is negative, because after a failed start the defect is the likely cause.
    private Optional<String> reportedDefect(Primitive primitive, Node node) {
        var unfit = decided.situation.of(primitive).unfit();
        boolean isObstacle =
                unfit.include(node)
                        && (unfit.areExcluded()
                                || assignment.node(primitive).isPresent()
                                || assignment.scores(primitive).of(node).isNegative());
        return isObstacle
                ? Optional.of(unfit.describe(node, "there"))
                : unfit.abandoned()
                        .filter(it -> it.host() == node)
                        .map(it -> it.cause().describe("there"));
    }

    /// Measured memory is no cause for a resource that gets no node, because it keeps nothing down.
    private Optional<String> lackOfMemory(Primitive primitive, Node node) {
        if (assignment.node(primitive).isEmpty() || !assignment.of(node).isUsable())
            return Optional.empty();
        return decided.analysis.memory().shortfall(primitive, node).map(it -> it.describe("there"));
    }

    /// Returns what keeps all instances of a clone or bundle off the node. For a group, explains the first member that is not
    /// placed on the node.
    List<Cause> of(NamedInstances named, Node node) {
        var away = named.all().stream().filter(it -> !decided.isPlaced(it, node)).toList();
        if (away.isEmpty()) return List.of();
        if (!named.isMany()) return search.against(away.getFirst(), node);
        var unplaced =
                away.stream()
                        .filter(it -> !it.isRemoved() && assignment.node(it).isEmpty())
                        .findFirst();
        if (unplaced.isPresent()) return search.against(unplaced.get(), node);
        var found = new ArrayList<>(search.unfit(node));
        found.addAll(bans(named.collective(), node));
        if (found.isEmpty())
            found.add(new Reason.AllInstancesPlaced(named.name(), named.most()).asLeaf());
        return List.copyOf(found);
    }

    /// Returns what made the score negative. If it is −INFINITY, only the parts of −INFINITY count. On a node that can't
    /// run anything, bans that come from other resources are omitted.
    List<Cause> bans(Resource resource, Node node) {
        var scores = assignment.scores(resource);
        if (!assignment.initialNodes(resource).contains(node))
            return List.of(notConsidered(resource, node));
        Score score = scores.of(node);
        if (!score.isNegative()) return List.of();
        List<Cause> all =
                ScorePart.of(scores, node).stream()
                        .filter(it -> it.points().isNegative())
                        .filter(it -> it.points().isMinusInfinity() || !score.isMinusInfinity())
                        .flatMap(part -> bans(resource, node, part).stream())
                        .distinct()
                        .toList();
        var real = all.stream().filter(it -> !isEcho(it)).toList();
        return real.isEmpty() ? all : real;
    }

    /// Whether the ban comes from a mandatory colocation in which no cause was found. Partners pass their bans back and forth, so
    /// beside another ban it only repeats that one.
    private static boolean isEcho(Cause cause) {
        return cause.reason() instanceof Reason.Banned(_, _, var by)
                && by.points().isMinusInfinity()
                && (by.kind() == ScorePart.Kind.COLOCATION || by.kind() == ScorePart.Kind.PARTNER);
    }

    private List<Cause> bans(Resource resource, Node node, ScorePart part) {
        String name = resource.plainName();
        var banned = new Reason.Banned(name, node.name(), part);
        boolean isNodeUsable = assignment.of(node).isUsable();
        return switch (part.kind()) {
            case LOCATION -> List.of(new Cause(banned, origins.of(part, node)));
            case HISTORY -> List.of(new Cause(banned, failures(resource, node)));
            case MIGRATION ->
                    isNodeUsable
                            ? List.of(
                                    new Cause(
                                            banned,
                                            own.failedMigrations(
                                                    resource, it -> it.target() == node)))
                            : List.of();
            case FAILURES -> tooManyFailures(part.by(), node);
            case ROLE -> requiredStopCauses(resource, node);
            case TICKET -> List.of(); // OwnCauses reports a missing ticket.
            case SHUTDOWN_LOCK ->
                    List.of(new Reason.LockedElsewhere(name, new NodeName(part.by())).asLeaf());
            case NOT_NAMED -> confined(resource, node);
            case CAPACITY -> List.of(new RoomCauses(decided).of(resource, node));
            case COLOCATION, PARTNER ->
                    isNodeUsable ? colocationCauses(resource, node, banned) : List.of();
            case HOLD -> isNodeUsable ? replanningBanCauses(resource, node, banned) : List.of();
            case INSTANCE -> isNodeUsable ? instanceLimitCauses(resource, node) : List.of();
            case NOT_FOR_REMOTE_NODES, BUNDLE ->
                    List.of(
                            new Reason.NoNodeForIt(name, node.name(), node.isInsideBundle())
                                    .asLeaf());
            case NODE, STICKINESS, KEPT, PROMOTION ->
                    isNodeUsable ? List.of(banned.asLeaf()) : List.of();
        };
    }

    /// Explains a ban that comes from `resource-discovery=exclusive`, which confines a resource to the nodes that its
    /// locations name.
    private List<Cause> confined(Resource resource, Node node) {
        List<Cause> exclusive = origins.exclusive(resource);
        return exclusive.isEmpty()
                ? List.of(new Reason.NotNamed(resource.plainName(), node.name()).asLeaf())
                : exclusive;
    }

    /// Explains why the resource never had a score for the node: the node is of the wrong kind, or the cluster is
    /// asymmetric and no location names the node.
    private Cause notConsidered(Resource resource, Node node) {
        if (node.isInsideBundle() || decided.inventory.options().symmetric())
            return new Reason.NoNodeForIt(resource.plainName(), node.name(), node.isInsideBundle())
                    .asLeaf();
        var why = new ArrayList<>(origins.unmet(resource, node));
        why.add(OwnCauses.option("symmetric-cluster", "false"));
        return new Reason.NotNamed(resource.plainName(), node.name()).causedBy(why);
    }

    /// Returns the failures on the node. If there are none, returns the failures on other nodes: one of those was so severe that
    /// it counts everywhere.
    private List<Cause> failures(Resource resource, Node node) {
        var there = own.failures(resource, node);
        return there.isEmpty() ? own.failures(resource) : there;
    }

    /// Explains why a failure or `on-drain=stop` keeps the resource stopped. [OwnCauses] reports `target-role=Stopped`.
    private List<Cause> requiredStopCauses(Resource resource, Node node) {
        if (resource.targetRole() == Role.STOPPED) return List.of();
        boolean hasFailed = decided.situation.of(resource).requestedRole() == Role.STOPPED;
        boolean stopsOnDrain = resource instanceof Primitive it && it.onDrain() == OnDrain.STOP;
        List<Cause> why =
                hasFailed
                        ? failures(resource, node)
                        : stopsOnDrain ? OwnCauses.setting(resource, "on-drain") : List.of();
        return why.isEmpty()
                ? why
                : List.of(
                        new Reason.Disabled(resource.plainName(), /* requested= */ false)
                                .causedBy(why));
    }

    private List<Cause> tooManyFailures(String id, Node node) {
        if (!(decided.inventory.resource(id).orElse(null) instanceof Primitive failed))
            return List.of();
        var why = new ArrayList<>(own.failures(failed, node));
        if (OwnCauses.hasFailure(why, Task.START)
                && decided.inventory.options().startFailureIsFatal())
            why.add(OwnCauses.option("start-failure-is-fatal", "true"));
        int count = decided.situation.failCount(failed, node);
        int most = failed.options().migrationThreshold();
        return List.of(
                new Reason.TooManyFailures(failed.plainName(), node.name(), count, most)
                        .causedBy(why));
    }

    /// Explains why the clone or bundle puts no further instance on the node: the node has its share, the whole clone is
    /// banned from the node, or all instances are placed elsewhere.
    private List<Cause> instanceLimitCauses(Resource instance, Node node) {
        Resource whole =
                instance.top() instanceof Clone ? instance.top() : instance.topIncludingBundle();
        var copies = NamedInstances.of(whole);
        int there = (int) copies.all().stream().filter(it -> decided.isPlaced(it, node)).count();
        if (there > 0)
            return List.of(new Reason.NodeIsFull(copies.name(), node.name(), there).asLeaf());
        List<Cause> ofAll = whole == instance ? List.of() : bans(whole, node);
        boolean areAllPlaced =
                copies.all().stream().filter(it -> assignment.node(it).isPresent()).count()
                        >= copies.most();
        return ofAll.isEmpty() && areAllPlaced
                ? List.of(new Reason.AllInstancesPlaced(copies.name(), copies.most()).asLeaf())
                : ofAll;
    }

    /// Explains the bans that an earlier planning round has added for the resource and the node.
    private List<Cause> replanningBanCauses(Resource resource, Node node, Reason.Banned banned) {
        var found = new ArrayList<Cause>();
        String name = resource.plainName();
        for (Holds.Ban ban : assignment.holds().bans()) {
            if (ban.resource() != resource || ban.node() != node) continue;
            if (ban.reason() instanceof BanReason.Unfit(var defect))
                found.add(new Reason.HostUnfit(name, node.name(), defect).asLeaf());
            if (ban.reason() instanceof BanReason.DiskOutdated(var disk))
                found.add(
                        new Reason.DiskOutdated(
                                        name,
                                        disk.target(),
                                        disk.defined(),
                                        disk.used(),
                                        disk.isCertain())
                                .asLeaf());
            // A cheaper plan has given the resource's place on the node to other resources.
            if (ban.reason() instanceof BanReason.Displaced)
                found.add(banned.causedBy(new RoomCauses(decided).newcomers(resource, node)));
            if (ban.reason() instanceof BanReason.Shutdown)
                found.add(
                        new Reason.NotLive(name, ban.reason().describe(), /* unset= */ false)
                                .asLeaf());
            ban.reason().relatedResource().map(search::kept).ifPresent(found::addAll);
        }
        return found.isEmpty() ? List.of(banned.asLeaf()) : found;
    }

    // ---- Colocations.

    /// Explains a ban that comes from a colocation. A partner that the search has come from is skipped, because the
    /// explanation would be circular.
    private List<Cause> colocationCauses(Resource resource, Node node, Reason.Banned banned) {
        ScorePart part = banned.by();
        // With the kind COLOCATION, this resource is the dependent. With PARTNER it is the primary,
        // to which a dependent has passed on its points.
        String colocationId = part.by();
        boolean isDependent = part.kind() == ScorePart.Kind.COLOCATION;
        var found = new ArrayList<Cause>();
        boolean leadsBack = false;
        for (Colocation colocation :
                isDependent
                        ? decided.index.primaries(resource)
                        : decided.index.dependents(resource)) {
            if (!colocation.id().equals(colocationId)) continue;
            if (search.isOnPath(isDependent ? colocation.primary() : colocation.dependent(), node))
                leadsBack = true;
            else
                found.addAll(
                        isDependent
                                ? primary(resource, node, colocation)
                                : dependent(resource, node, colocation));
        }
        return found.isEmpty() && !leadsBack ? List.of(banned.asLeaf()) : found;
    }

    /// Explains how the colocation's primary keeps the resource off the node; empty if the colocation is met there.
    List<Cause> primary(Resource resource, Node node, Colocation colocation) {
        Resource partner = colocation.primary();
        String name = resource.plainName();
        String partnerName = partner.plainName();
        // Only the roles promoted and unpromoted restrict which instances count.
        var role = Optional.of(colocation.primaryRole()).filter(it -> it.above(Role.STARTED));
        var link = ResourceLink.of(colocation);
        boolean apart = colocation.score().isNegative();
        var partnerNodes = new LinkedHashSet<Node>();
        var parts = partner.primitives();
        // A colocation with a group needs the whole group, so the node of the last member counts.
        boolean needsAll = partner instanceof Group && !apart && !parts.isEmpty();
        for (Primitive part : needsAll ? List.of(parts.getLast()) : parts)
            if (role.isEmpty() || role.get() == assignment.nextRole(part))
                host(part).ifPresent(partnerNodes::add);
        // The colocation is met if the partner is on the node, or for a negative one if it is not.
        if (apart != partnerNodes.contains(node)) return List.of();
        if (apart)
            return List.of(
                    new Reason.PartnerThere(
                                    name, node.name(), partnerName, link, colocation.score())
                            .asLeaf());
        // If an instance of a promotable partner is on the node, its role is the obstacle.
        // Otherwise the obstacle is whatever keeps the partner off the node.
        var there = parts.stream().filter(it -> host(it).equals(Optional.of(node)));
        var instance = there.filter(it -> it.top().options().promotable()).findFirst();
        var why = instance.map(search::role).orElseGet(() -> of(NamedInstances.of(partner), node));
        var nodes = DecidedPlan.names(partnerNodes);
        return List.of(
                new Reason.PartnerElsewhere(name, node.name(), partnerName, link, role, nodes)
                        .causedBy(why));
    }

    /// Returns the assigned node. A resource in a bundle counts as running where its container does.
    private Optional<Node> host(Primitive part) {
        var node = assignment.node(part);
        var container = node.filter(Node::isInsideBundle).flatMap(Node::launcher);
        return container.flatMap(assignment::node).or(() -> node);
    }

    /// Explains how the colocation's dependent keeps the resource off the node; empty unless the dependent has reasons of its own
    /// to avoid the node, or is there and must be kept apart.
    List<Cause> dependent(Resource resource, Node node, Colocation colocation) {
        Resource partner = colocation.dependent();
        String name = resource.plainName();
        var link = ResourceLink.of(colocation);
        if (colocation.score().isNegative()) {
            boolean isThere =
                    partner.primitives().stream().anyMatch(it -> decided.isPlaced(it, node));
            var reason =
                    new Reason.PartnerThere(
                            name, node.name(), partner.plainName(), link, colocation.score());
            return colocation.score().isMandatory() && isThere
                    ? List.of(reason.asLeaf())
                    : List.of();
        }
        var why = new ArrayList<Cause>();
        for (Primitive part : partner.primitives())
            if (why.isEmpty() && !decided.isPlaced(part, node)) {
                why.addAll(search.against(part, node));
                why.removeIf(it -> isPreference(it.reason()));
            }
        var barred = new Reason.PartnerBarred(name, node.name(), partner.plainName(), link);
        return why.isEmpty() ? why : List.of(new Cause(barred, why));
    }

    // ---- Preferences.

    /// Compares `node` with the node that the resource got. If `node` is banned, its score without the bans counts.
    ///
    /// A lower score is the cause. Without that, and without another obstacle, the cause is that the move was skipped as a
    /// mere preference, that the resource was placed before the scores changed, or that a tie was broken.
    private Optional<Cause> compare(Primitive primitive, Node node, boolean hasOtherObstacle) {
        var scores = assignment.scores(primitive);
        Node chosen = assignment.node(primitive).orElse(node);
        if (chosen == node || !scores.has(node)) return Optional.empty();
        String name = primitive.plainName();
        var partsHere =
                ScorePart.of(scores, node).stream()
                        .filter(it -> !it.points().isMinusInfinity())
                        .toList();
        Score here = scores.of(node).isMinusInfinity() ? ScorePart.sum(partsHere) : scores.of(node);
        Score there = scores.of(chosen);
        if (here.compareTo(there) < 0) {
            var partsThere = ScorePart.of(scores, chosen);
            var why = new ArrayList<>(originsOfPoints(primitive, partsThere, chosen));
            why.addAll(rulesBehindLowerScore(node, partsHere, partsThere));
            return Optional.of(
                    new Reason.Outweighed(
                                    name,
                                    node.name(),
                                    chosen.name(),
                                    here,
                                    there,
                                    partsHere,
                                    partsThere)
                            .causedBy(why));
        }
        if (hasOtherObstacle || scores.of(node).isMinusInfinity()) return Optional.empty();
        // On a tie, a skipped move explains only the node that was its target.
        var skipped =
                decided.skippedMove(primitive)
                        .filter(it -> !here.equals(there) || it.node().equals(node.name()));
        if (skipped.isPresent()) {
            var move = skipped.get();
            var parts = ScorePart.positiveConstraints(scores, node);
            var reason =
                    new Reason.MerePreference(move.resource(), node.name(), move.partner(), parts);
            return Optional.of(reason.asLeaf());
        }
        if (!here.equals(there))
            return Optional.of(new Reason.PlacedEarlier(name, chosen.name()).asLeaf());
        var by = tieBreak(primitive, chosen);
        boolean isBoundByStickiness =
                by == Reason.TieBreak.STAYS
                        && Score.of(primitive.options().stickiness()).isInfinity();
        List<Cause> why =
                isBoundByStickiness
                        ? OwnCauses.setting(primitive, "resource-stickiness")
                        : List.of();
        return Optional.of(
                new Reason.Tied(name, node.name(), chosen.name(), there, by).causedBy(why));
    }

    /// Returns the rules and attributes that give `node` fewer points than the chosen node.
    private List<Cause> rulesBehindLowerScore(
            Node node, List<ScorePart> partsHere, List<ScorePart> partsThere) {
        var inferior = partsHere.stream().filter(it -> isInferior(it, partsThere)).toList();
        return origins.of(inferior, node).stream()
                .filter(it ->
                        it.reason() instanceof Reason.Rule
                                || it.reason() instanceof Reason.Attribute)
                .toList();
    }

    /// Whether the part is negative, or its source, such as a location, gives the other node more points.
    private static boolean isInferior(ScorePart part, List<ScorePart> ofOther) {
        return part.points().isNegative()
                || ofOther.stream()
                        .anyMatch(it ->
                                it.by().equals(part.by())
                                        && it.points().compareTo(part.points()) > 0);
    }

    /// Returns the origins of the points for a node, including those that dependents have passed on.
    List<Cause> originsOfPoints(Resource resource, List<ScorePart> parts, Node node) {
        var found = new ArrayList<>(origins.of(parts, node));
        var handedOn =
                parts.stream()
                        .filter(it -> it.kind() == ScorePart.Kind.PARTNER)
                        .map(ScorePart::by)
                        .collect(Collectors.toSet());
        if (handedOn.isEmpty() || resource.top() instanceof Clone) return found;
        for (Colocation colocation : decided.index.dependents(resource)) {
            if (!handedOn.contains(colocation.id())) continue;
            for (Primitive partner : colocation.dependent().top().primitives()) {
                var wanted = ScorePart.positiveConstraints(assignment.scores(partner), node);
                var stays =
                        new Reason.Stays(
                                partner.plainName(), node.name(), wanted, /* hasChoice= */ true);
                if (partner != resource && !wanted.isEmpty())
                    found.add(stays.causedBy(origins.of(wanted, node)));
            }
        }
        return found;
    }

    private Reason.TieBreak tieBreak(Primitive primitive, Node chosen) {
        if (decided.situation.currentNode(primitive).equals(Optional.of(chosen)))
            return Reason.TieBreak.STAYS;
        return switch (decided.inventory.options().placement()) {
            case MINIMAL -> Reason.TieBreak.NAME;
            case BALANCED -> Reason.TieBreak.ROOM_LOAD_NAME;
            case DEFAULT, UTILIZATION -> Reason.TieBreak.LOAD_NAME;
        };
    }
}

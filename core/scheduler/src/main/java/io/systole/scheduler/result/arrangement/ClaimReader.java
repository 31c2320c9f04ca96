package io.systole.scheduler.result.arrangement;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnDrain;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.capacity.CapacityLedger;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import io.systole.scheduler.placement.need.Need;
import io.systole.scheduler.result.arrangement.Goal.Loss;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.outage.InterruptionCause;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Makes the [RoomModel] of a cluster. It takes the rules that have nothing to do with room from a plan: what restarts anyway, which hosts are
/// banned, and where all goes that the model can't describe, such as bundles.
final class ClaimReader {
    private final PlanReview review;
    private final Holds standing;
    private final Situation situation;
    private final Assignment assignment;

    /// By their indexes, which are the numbers of the hosts in the model.
    final List<Node> nodes;

    private final List<String> kinds;
    private final Map<Primitive, Interruption> interruptions = new HashMap<>();
    private final List<Claim> claims = new ArrayList<>();
    private final Map<Primitive, Claim> byResource = new LinkedHashMap<>();
    private final SharedParts parts;
    private final List<Primitive> overfilling;
    private final Map<Integer, Claim> anywhere = new HashMap<>();
    private final List<Goal> goals = new ArrayList<>();

    /// @param standing the holds that depend on no plan
    ClaimReader(PlanReview review, Holds standing) {
        this.review = review;
        this.standing = standing;
        situation = review.situation();
        assignment = review.assignment();
        nodes = situation.nodes().stream().sorted(Comparator.comparingInt(Node::index)).toList();
        kinds =
                situation.primitives().stream()
                        .filter(_ -> situation.countsCapacity())
                        .flatMap(it -> it.utilization().keySet().stream())
                        .distinct()
                        .sorted()
                        .toList();
        review.analysis()
                .interruptions()
                .forEach(it -> interruptions.putIfAbsent(it.resource(), it));
        parts = new SharedParts(review, this);
        overfilling = review.analysis().memory().overfilling();
    }

    RoomModel read() {
        for (Primitive it : situation.primitives())
            if (!parts.isPlaced(it.topIncludingBundle())) byResource.put(it, claimOf(it));
        byResource.forEach((resource, claim) -> {
            if (!SharedParts.isShared(resource.topIncludingBundle())) tie(claim, resource, false);
        });
        byResource.forEach(this::addGoals);
        for (Resource top : situation.inventory().topLevel())
            if (parts.isPlaced(top)) addInstances((Clone) top);
        var model =
                new RoomModel(
                        nodes.stream().map(this::capacity).toList(),
                        kinds,
                        claims,
                        parts.all(),
                        goals);
        sortGoals(model);
        return model;
    }

    /// Among equals the smaller come first, so that the most are met. Of those that come whether or not they fit the larger are first, so that
    /// the least memory is missing.
    private void sortGoals(RoomModel model) {
        var loads = new HostLoads(model);
        double[] shares = new double[claims.size()];
        for (Unit unit : new GrantedGoals(model).with(goals).units())
            for (Claim claim : unit.claims)
                shares[claim.index] = loads.share(unit.size) / unit.claims.size();
        goals.sort(
                Comparator.comparing(Goal::weight, Goal.Weight.GREATEST_FIRST)
                        .thenComparingDouble(it -> {
                            double ofUnit = shares[it.claim().index];
                            if (it.kind() == Goal.Kind.LEAVES) return ofUnit;
                            double own = loads.share(it.claim().size);
                            double share =
                                    it.claim().partners.isEmpty() ? own : Math.max(own, ofUnit);
                            return it.weight().loss() == Loss.OVERFILLS ? -share : share;
                        }));
    }

    // ---- Amounts and hosts.

    long[] size(List<Primitive> resources) {
        long[] size = new long[kinds.size() + (situation.memory().counts() ? 1 : 0)];
        for (Primitive it : resources) {
            for (int kind = 0; kind < kinds.size(); kind++)
                size[kind] += it.need().of(kinds.get(kind));
            if (situation.memory().counts()) size[kinds.size()] += situation.memory().size(it);
        }
        return size;
    }

    /// Leaves out the room of further copies of what the cluster may not stop. A host that has reported no memory is not limited by it.
    private long[] capacity(Node node) {
        long[] capacity = size(List.of());
        Utilization free =
                CapacityLedger.free(
                        node,
                        review.analysis().ledger().afterPlan(node).stream()
                                .filter(it -> !assignment.isOn(it, node))
                                .toList());
        for (int kind = 0; kind < kinds.size(); kind++) capacity[kind] = free.of(kinds.get(kind));
        if (situation.memory().counts())
            capacity[kinds.size()] =
                    situation
                            .memory()
                            .capacity(node)
                            .orElseGet(() ->
                                    assignment.of(node).isUsable()
                                            ? size(situation.primitives())[kinds.size()]
                                            : 0);
        return capacity;
    }

    BitSet hosts(Predicate<Node> which) {
        var hosts = new BitSet();
        for (Node node : nodes) hosts.set(node.index(), which.test(node));
        return hosts;
    }

    /// Whether the resource could go to the node, leaving aside room and where others are.
    boolean isOpen(Primitive resource, Node node) {
        if (!assignment.of(node).isUsable() || !assignment.initialScores(resource).has(node))
            return false;
        return resource.lineage().stream()
                .map(assignment::initialScores)
                .allMatch(it ->
                        !it.has(node) || !it.of(node).isNegative() || isLifted(it, resource, node));
    }

    /// Whether the node is banned only for where the plan has put others.
    private boolean isLifted(NodeScores scores, Primitive resource, Node node) {
        return scores.contributions(node).stream()
                        .allMatch(it -> !it.amount().isNegative() || it.cause() == Cause.HOLD)
                && review.holds().bans().stream()
                        .filter(it -> it.resource() == resource && it.node() == node)
                        .allMatch(it ->
                                it.reason() instanceof BanReason.Excluded
                                        || it.reason() instanceof BanReason.NeededElsewhere
                                        || it.reason() instanceof BanReason.MemberMissing);
    }

    // ---- Claims.

    private Claim add(Optional<Primitive> resource) {
        var claim = new Claim(claims.size(), resource, size(resource.stream().toList()));
        claims.add(claim);
        return claim;
    }

    private Claim claimOf(Primitive resource) {
        Claim claim = add(Optional.of(resource));
        var activity = situation.of(resource);
        Optional<Node> home =
                situation.currentNode(resource).filter(it -> situation.of(it).isReachable());
        claim.home = home.map(Node::index).orElse(Claim.NOWHERE);
        claim.isServing = isServing(resource);
        claim.mayOverfill = situation.memory().counts() && situation.memory().mayOverfill(resource);
        claim.mayStay =
                claim.isServing
                        && !situation.isOnLeavingNode(resource)
                        && situation.of(home.orElseThrow()).isClean();
        if (isFixed(resource)) {
            claim.favourite = assignment.node(resource).map(Node::index).orElse(Claim.NOWHERE);
            claim.isFixed = claim.favourite != Claim.NOWHERE;
            claim.mayStay = false;
            return claim;
        }
        claim.favourite = claim.home;
        if (!isWanted(resource)) return claim;
        claim.startHosts.or(hosts(it -> isOpen(resource, it)));
        // Unfit hosts are the last resort of a start.
        BitSet fit = hosts(it -> claim.startHosts.get(it.index()) && !activity.unfit().include(it));
        if (!fit.isEmpty()) claim.startHosts.and(fit);
        if (!claim.isServing || !activity.migratable()) return claim;
        BitSet pins = hosts(it -> claim.startHosts.get(it.index()) && isPinned(resource, it));
        claim.liveHosts.or(pins.isEmpty() ? claim.startHosts : pins);
        claim.liveHosts.and(
                hosts(it -> activity.canMigrateTo(it) && !activity.unfit().exclude(it)));
        return claim;
    }

    private boolean isPinned(Primitive resource, Node node) {
        return resource.lineage().stream()
                .map(assignment::initialScores)
                .anyMatch(it -> it.has(node) && it.of(node).isInfinity());
    }

    /// Whether the resource runs, and the plan interrupts it at most for lack of a place.
    boolean isServing(Primitive resource) {
        if (!situation.isServing(resource)) return false;
        Interruption interruption = interruptions.get(resource);
        if (interruption == null) return true;
        InterruptionCause cause = interruption.cause().kind();
        return cause == InterruptionCause.DISPLACED || !(cause.isForced() || cause.isRequested());
    }

    boolean isFixed(Primitive resource) {
        var activity = situation.of(resource);
        return isBound(resource)
                || SharedParts.isShared(resource.topIncludingBundle())
                || resource.isConnection()
                || resource.containsGuestNode()
                || (activity.active().size() > 1 && isServing(resource))
                || review.running().colocations(resource).stream()
                        .anyMatch(
                                it -> it.score().isMandatory() && !it.attribute().equals("#uname"));
    }

    /// Whether the cluster may not choose the resource's node now. A VM that only awaits the next attempt of its migration may give way.
    boolean isBound(Primitive resource) {
        var activity = situation.of(resource);
        return !assignment.isManaged(resource)
                || assignment.isBlocked(resource)
                || activity.isBoundToNode()
                || activity.startPending()
                || standing.of(resource).isPresent();
    }

    boolean isWanted(Primitive resource) {
        return !review.constraints().all().isSwitchedOff(resource)
                && !resource.isRemoved()
                && situation.of(resource).requestedRole() != Role.STOPPED
                && (isServing(resource) || !situation.mayBeDownForDrain(resource));
    }

    // ---- Ties.

    /// Adds what the resource needs and avoids to the claim, which is its own or uses it as a part.
    private void tie(Claim claim, Primitive resource, boolean isPromoted) {
        for (Need need : review.needs().of(resource))
            if (need.kind() == Need.Kind.ORDERING && (isPromoted || !need.whenPromoted()))
                require(claim, resource, need.resource(), need.promoted(), /* isLocal= */ false);
        for (Ordering.AtLeast order : review.needs().minimumOrderingsOf(resource))
            // Any of them would do, so those are taken that have the best prospects.
            order.firsts().stream()
                    .sorted(Comparator.comparingInt(it -> -prospect(it.resource())))
                    .limit(order.minimum())
                    .forEach(it ->
                            require(
                                    claim,
                                    resource,
                                    it.resource(),
                                    it.task().equals(Task.PROMOTE),
                                    /* isLocal= */ false));
        for (Resource owner : resource.lineage())
            for (Colocation rule : review.constraints().all().thisWith(owner)) {
                if (!rule.score().isMandatory()
                        || !rule.attribute().equals("#uname")
                        || (rule.dependentRole() == Role.PROMOTED && !isPromoted)) continue;
                if (rule.score().isInfinity())
                    require(
                            claim,
                            resource,
                            rule.primary(),
                            rule.primaryRole() == Role.PROMOTED,
                            /* isLocal= */ true);
                else avoid(claim, rule);
            }
    }

    private int prospect(Resource resource) {
        List<Primitive> members = resource.primitives();
        return (members.stream().allMatch(this::isServing) ? 4 : 0)
                + (assignment.location(resource).isPresent() ? 2 : 0)
                + (members.stream().allMatch(this::isWanted) ? 1 : 0);
    }

    private void require(
            Claim claim, Primitive resource, Resource needed, boolean isPromoted, boolean isLocal) {
        Resource top = needed.topIncludingBundle();
        if (!SharedParts.isShared(top)) {
            for (Primitive it : needed.primitives()) {
                Claim other = Objects.requireNonNull(byResource.get(it));
                if (other == claim) continue;
                // What has been running without its dependency can go on. Only a VM outlives its
                // failure.
                if (!claim.isServing
                        || other.isServing
                        || (!resource.isVm() && situation.of(it).isActive()))
                    claim.needs.add(other);
                if (isLocal) claim.partners.add(other);
            }
            return;
        }
        if (top == resource.topIncludingBundle()) return;
        SharedPart part = parts.of(top, isPromoted);
        // A dependant uses the instance on its own host, if there is one.
        if (isLocal
                || (claim.mayStay
                        && !isPromoted
                        && claim.home != Claim.NOWHERE
                        && part.upNow().get(claim.home))) use(claim, part);
        else if (!claim.isServing || !part.upNow().isEmpty()) claim.needs.add(anywhere(part));
    }

    private void use(Claim claim, SharedPart part) {
        if (claim.parts.stream().anyMatch(it -> it.index() == part.index())) return;
        claim.parts.add(part);
        claim.restrictTo(part.hosts());
        claim.liveHosts.and(part.liveHosts());
        if (part.isRole()) use(claim, parts.of(part.collective(), /* isRole= */ false));
        if (part.isPlaced())
            for (Primitive it : part.collective().children().getFirst().primitives())
                tie(claim, it, part.isRole());
    }

    /// The instances that a claim avoids are taken to be where the plan has them.
    private void avoid(Claim claim, Colocation rule) {
        for (Primitive it : rule.primary().primitives()) {
            Claim rival = byResource.get(it);
            if (rival == null
                    || rule.primaryRole() == Role.PROMOTED
                    || rule.primaryRole() == Role.UNPROMOTED) {
                if (rule.primaryRole().above(Role.STARTED)
                        && assignment.nextRole(it) != rule.primaryRole()) continue;
                claim.restrictTo(hosts(node -> !assignment.isOn(it, node)));
            } else if (rival != claim) {
                claim.rivals.add(rival);
                rival.rivals.add(claim);
            }
        }
    }

    /// Returns the claim that the part is up on some host.
    private Claim anywhere(SharedPart part) {
        Claim claim = anywhere.get(part.index());
        if (claim != null) return claim;
        claim = add(Optional.empty());
        anywhere.put(part.index(), claim);
        claim.isServing = !part.upNow().isEmpty();
        claim.startHosts.or(part.hosts());
        claim.liveHosts.or(part.hosts());
        use(claim, part);
        claim.liveHosts.or(part.upNow());
        return claim;
    }

    // ---- Goals.

    private void addGoals(Primitive resource, Claim claim) {
        if (SharedParts.isShared(resource.topIncludingBundle())
                || (!claim.isFixed && !claim.mayStay && claim.startHosts.isEmpty())) return;
        boolean isVm = resource.isVm() || resource.isMigratable();
        boolean isInterrupted = interruptions.containsKey(resource);
        boolean runs =
                review.analysis().starts(resource)
                        || (situation.of(resource).isActive() && !isInterrupted);
        if (!claim.isFixed && !claim.mayOverfill && situation.memory().counts() && isVm)
            add(
                    claim,
                    Goal.Kind.FITS,
                    resource,
                    claim.mayStay ? Loss.OVERFILLS_NEEDLESSLY : Loss.OVERFILLS,
                    !overfilling.contains(resource));
        if (!situation.isServing(resource)) {
            if (claim.isFixed && !runs) return;
            Loss loss = isVm ? Loss.VM_STAYS_DOWN : Loss.SERVICE_STAYS_DOWN;
            if (!isVm && !runs && resource.top().priority() == 0 && isOnlyExcluded(claim))
                loss = Loss.SERVICE_IS_EXCLUDED;
            add(claim, Goal.Kind.RUNS, resource, loss, runs);
            return;
        }
        Loss ofService = claim.mayStay ? Loss.SERVICE_STOPS : Loss.LEAVING_SERVICE_STOPS;
        add(claim, Goal.Kind.RUNS, resource, isVm ? Loss.VM_STOPS : ofService, runs);
        if (!claim.isServing) return;
        Node home = nodes.get(claim.home);
        boolean consents =
                resource.onDrain() == OnDrain.RELOCATE || resource.onDrain() == OnDrain.STOP;
        boolean isToLeave = claim.mayStay && isToLeave(resource, claim, home);
        boolean restartsToLeave = isToLeave && consents && !resource.isMigratable();
        if (!restartsToLeave) {
            Loss loss = claim.mayStay ? Loss.VM_RESTARTS : Loss.LEAVING_VM_RESTARTS;
            // A VM that may be restarted in order to leave does not stay instead.
            if (isToLeave && consents && isInterrupted && runs) loss = Loss.RESTARTS_TO_LEAVE;
            if (isVm || !consents)
                add(claim, Goal.Kind.KEEPS_RUNNING, resource, loss, !isInterrupted);
            // A service may follow its scores, but should not be pushed aside.
            else
                add(
                        claim,
                        Goal.Kind.KEEPS_RUNNING,
                        resource,
                        Loss.SERVICE_RESTARTS,
                        !isInterrupted || (runs && !isPushedAside(resource, home)));
        }
        if (isToLeave)
            add(
                    claim,
                    Goal.Kind.LEAVES,
                    resource,
                    restartsToLeave ? Loss.STOPS_FOR_DRAIN : Loss.STAYS,
                    runs && !assignment.isOn(resource, home) && !overfilling.contains(resource));
    }

    private boolean isOnlyExcluded(Claim claim) {
        return kinds.isEmpty()
                && Stream.concat(Stream.of(claim), claim.partners.stream())
                        .anyMatch(it -> !it.rivals.isEmpty());
    }

    /// Whether others have taken its room there, or have drawn its score below zero, as a dependent does that must avoid the node for now.
    private boolean isPushedAside(Primitive resource, Node node) {
        NodeScores scores = assignment.scores(resource);
        return scores.has(node)
                && scores.of(node).isNegative()
                && scores.contributions(node).stream()
                        .anyMatch(it ->
                                it.cause() == Cause.CAPACITY
                                        || (it.cause() == Cause.PARTNER
                                                && it.amount().isNegative()));
    }

    /// Whether a drain, a ban, a pin or a partner calls the resource away from its host.
    private boolean isToLeave(Primitive resource, Claim claim, Node home) {
        if (situation.of(home).isDrained()) return true;
        if (!assignment.of(home).isUsable()) return false;
        return !isOpen(resource, home)
                || (!isPinned(resource, home)
                        && claim.startHosts.stream()
                                .anyMatch(it -> isPinned(resource, nodes.get(it))))
                || claim.parts.stream().anyMatch(it -> !it.hosts().get(claim.home))
                || claim.partners.stream()
                        .anyMatch(it ->
                                it.isServing && (it.isFixed ? it.favourite : it.home) != claim.home)
                || (!assignment.isOn(resource, home)
                        && claim.rivals.stream()
                                .anyMatch(it -> it.isServing && it.home == claim.home));
    }

    private void addInstances(Clone clone) {
        SharedPart part = parts.of(clone, /* isRole= */ false);
        for (Resource instance : clone.children()) {
            Primitive first = instance.primitives().getFirst();
            boolean isBound = instance.primitives().stream().anyMatch(this::isBound);
            Optional<Node> node = isBound ? assignment.node(first) : situation.currentNode(first);
            if (node.isEmpty()) continue;
            int host = node.get().index();
            if (!isBound && !(part.upNow().get(host) && part.hosts().get(host))) continue;
            Claim claim = add(Optional.empty());
            claim.home = host;
            claim.favourite = host;
            claim.isFixed = isBound;
            claim.isServing = true;
            claim.mayStay = !isBound;
            use(claim, parts.of(clone, isBound && assignment.nextRole(first) == Role.PROMOTED));
            add(
                    claim,
                    Goal.Kind.KEEPS_RUNNING,
                    clone,
                    Loss.INSTANCE_STOPS,
                    instance.primitives().stream().noneMatch(interruptions::containsKey));
        }
        if (!part.upNow().isEmpty() && !part.hosts().isEmpty())
            add(
                    anywhere(part),
                    Goal.Kind.RUNS,
                    clone,
                    part.upNow().intersects(part.hosts())
                            ? Loss.SERVICE_STOPS
                            : Loss.LEAVING_SERVICE_STOPS,
                    clone.children().stream().anyMatch(it -> assignment.location(it).isPresent()));
    }

    private void add(Claim claim, Goal.Kind kind, Resource resource, Loss loss, boolean isMet) {
        goals.add(new Goal(claim, kind, Goal.Weight.of(resource, loss), isMet));
    }
}

package io.systole.scheduler.result.arrangement;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Arrangement;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.placement.decision.DirectedMove.Fate;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Turns a [Packing] into the [Arrangement] that the planner follows.
final class ArrangementWriter {
    private final PlanReview review;
    private final RoomModel model;
    private final Packing packing;
    private final ClaimReader reader;
    private final List<Node> nodes;
    private final DirectedMove.Spares purpose;
    private final List<DirectedMove> moves = new ArrayList<>();
    private final List<Holds.Ban> bans = new ArrayList<>();
    private final Map<Primitive, Arrangement.Stages> stages = new LinkedHashMap<>();
    private final List<Primitive> displaced = new ArrayList<>();
    private final Map<Primitive, Role> roles = new LinkedHashMap<>();

    /// The claims that are interrupted although no setting allows that.
    private final Set<Claim> restarted = new HashSet<>();

    /// @param purpose the resource that gains most
    ArrangementWriter(
            PlanReview review,
            ClaimReader reader,
            RoomModel model,
            Packing packing,
            DirectedMove.Spares purpose) {
        this.review = review;
        this.reader = reader;
        this.model = model;
        this.packing = packing;
        nodes = reader.nodes;
        this.purpose = purpose;
        for (Goal goal : model.goals())
            if (goal.weight().loss() == Goal.Loss.VM_RESTARTS && !packing.meets(goal))
                restarted.add(goal.claim());
    }

    /// Returns what the plan without an arrangement does to a resource that gains by it.
    static DirectedMove.Spares spares(Primitive resource, PlanReview review) {
        var analysis = review.analysis();
        Fate fate;
        if (analysis.memory().overfilling().contains(resource)) fate = Fate.OVERFILLING;
        else if (review.assignment().node(resource).isEmpty()
                || !review.situation().isServing(resource)) fate = Fate.DOWN;
        else if (analysis.interrupts(resource)) fate = Fate.INTERRUPTED;
        else fate = analysis.starts(resource) ? Fate.CROWDING : Fate.DETAINED;
        return new DirectedMove.Spares(resource, fate);
    }

    Arrangement write() {
        for (SharedPart part : model.parts())
            if (part.isPlaced() && !part.isRole() && matters(part)) placeInstances(part);
        for (SharedPart part : model.parts())
            if (part.isPlaced() && part.isRole()) chooseRoles(part);
        for (Claim claim : model.claims()) claim.resource.ifPresent(it -> place(it, claim));
        return new Arrangement(moves, bans, displaced, roles, stages);
    }

    /// A clone that takes no room and may run everywhere is left to the scores.
    private boolean matters(SharedPart part) {
        return Arrays.stream(part.size()).anyMatch(it -> it != 0)
                || part.limit() < part.hosts().cardinality()
                || ((Clone) part.collective()).isPromotable();
    }

    private void place(Primitive resource, Claim claim) {
        int host = packing.host(claim);
        if (host != claim.home)
            stages.put(
                    resource,
                    new Arrangement.Stages(
                            packing.sequence().departure(claim),
                            packing.sequence().arrival(claim)));
        if (claim.isFixed) return;
        if (givesWay(claim)) {
            displace(resource, claim);
            if (host == claim.home) return;
        }
        // The scores may yet find room for it. Without these bans, each rival would cost a round.
        if (host == Claim.NOWHERE)
            for (Claim rival : claim.rivals)
                if (packing.host(rival) != Claim.NOWHERE && rival.resource.isPresent())
                    bans.add(
                            new Holds.Ban(
                                    resource,
                                    nodes.get(packing.host(rival)),
                                    new BanReason.Excluded(rival.resource.get())));
        if (host != Claim.NOWHERE
                && review.assignment().of(nodes.get(host)).isUsable()
                && isTied(claim))
            moves.add(
                    new DirectedMove(resource, nodes.get(host), purposeOf(resource, claim, host)));
    }

    /// Lack of room needs no ban. One that would restart in place, because its dependency moves, is stopped until the next plan.
    private void displace(Primitive resource, Claim claim) {
        displaced.add(resource);
        Node home = nodes.get(claim.home);
        var reason =
                new BanReason.Displaced(
                        newcomer(claim.home).map(it -> spares(it, review)).orElse(purpose));
        if (packing.host(claim) == claim.home)
            nodes.forEach(it -> bans.add(new Holds.Ban(resource, it, reason)));
        else if (!review.assignment().of(home).isUsable()
                || IntStream.range(0, model.declared())
                        .allMatch(kind ->
                                claim.size[kind]
                                        <= Math.max(0, packing.loads().free(claim.home, kind))))
            bans.add(new Holds.Ban(resource, home, reason));
    }

    /// Whether it is interrupted only for the sake of others.
    private boolean givesWay(Claim claim) {
        return claim.mayStay && (packing.host(claim) == Claim.NOWHERE || restarted.contains(claim));
    }

    private boolean isTied(Claim claim) {
        return Arrays.stream(claim.size).anyMatch(it -> it != 0)
                || !review.running().colocations(claim.resource.orElseThrow()).isEmpty()
                || !claim.parts.isEmpty();
    }

    private DirectedMove.Purpose purposeOf(Primitive resource, Claim claim, int host) {
        if (host == claim.home) return purpose;
        if (packing.evicted().get(claim.index) && packing.granted().keeps(claim))
            return newcomer(claim.home)
                    .<DirectedMove.Purpose>map(
                            it -> new DirectedMove.MakesRoom(it, nodes.get(claim.home)))
                    .orElse(purpose);
        if (!claim.isServing && host == claim.favourite) return new DirectedMove.Returns();
        List<Claim> leaving =
                model.claims().stream()
                        .filter(it -> it.home == host && it.mayStay && packing.host(it) != host)
                        .toList();
        if (leaving.stream().anyMatch(this::givesWay))
            return claim.mayStay ? purpose : new DirectedMove.Spares(resource, Fate.DOWN);
        return leaving.stream()
                .filter(it -> packing.evicted().get(it.index))
                .flatMap(it -> it.resource.stream())
                .findFirst()
                .<DirectedMove.Purpose>map(DirectedMove.TakesRoom::new)
                .orElse(purpose);
    }

    /// Returns the most important, and then the largest, of the resources that come to the host.
    private Optional<Primitive> newcomer(int host) {
        return model.claims().stream()
                .filter(it ->
                        it.resource.isPresent()
                                && packing.host(it) == host
                                && !(it.isServing && it.home == host))
                .max(
                        Comparator.comparingInt(
                                        (Claim it) -> it.resource.orElseThrow().top().priority())
                                .thenComparingDouble(it -> packing.loads().share(it.size)))
                .flatMap(it -> it.resource);
    }

    /// An instance keeps its node if that is to have one. A further node gets an instance that is down, or else one that gives way.
    private void placeInstances(SharedPart part) {
        Situation situation = review.situation();
        var wanted =
                new LinkedHashSet<>(
                        nodes.stream()
                                .filter(it -> packing.loads().isUp(part, it.index()))
                                .toList());
        var spare = new ArrayList<Resource>();
        for (Resource instance : part.collective().children()) {
            Optional<Node> home = situation.currentNode(instance);
            if (instance.primitives().stream().anyMatch(reader::isBound))
                review.assignment().location(instance).ifPresent(wanted::remove);
            else if (home.isPresent() && wanted.remove(home.get())) direct(instance, home.get());
            else {
                home.filter(it -> part.upNow().get(it.index()))
                        .ifPresent(it -> displace(instance, part, it));
                if (!instance.isRemoved()) spare.add(instance);
            }
        }
        spare.sort(Comparator.comparing(it -> situation.of(it).isActive()));
        for (Resource instance : spare.subList(0, Math.min(spare.size(), wanted.size()))) {
            Node node = wanted.removeFirst();
            direct(instance, node);
            for (Primitive it : instance.primitives())
                stages.put(
                        it,
                        new Arrangement.Stages(
                                stages.getOrDefault(it, Arrangement.Stages.FIRST).departure(),
                                packing.sequence().stage(part, node.index())));
        }
    }

    private void direct(Resource instance, Node node) {
        if (review.assignment().of(node).isUsable())
            instance.forEachPrimitive(it -> moves.add(new DirectedMove(it, node, purpose)));
    }

    private void displace(Resource instance, SharedPart part, Node home) {
        for (Primitive it : instance.primitives()) {
            stages.put(
                    it,
                    new Arrangement.Stages(
                            packing.sequence().stage(part, home.index()), /* arrival= */ 0));
            if (part.hosts().get(home.index()))
                bans.add(new Holds.Ban(it, home, new BanReason.Displaced(purpose)));
        }
    }

    /// The other instances are left to the scores, unless all roles are given.
    private void chooseRoles(SharedPart role) {
        long promoted = nodes.stream().filter(it -> packing.loads().isUp(role, it.index())).count();
        for (DirectedMove move : moves)
            if (move.resource().top() != role.collective()) continue;
            else if (packing.loads().isUp(role, move.node().index()))
                roles.put(move.resource(), Role.PROMOTED);
            else if (promoted >= role.limit()) roles.put(move.resource(), Role.UNPROMOTED);
    }
}

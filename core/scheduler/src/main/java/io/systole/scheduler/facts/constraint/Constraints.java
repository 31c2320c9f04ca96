package io.systole.scheduler.facts.constraint;

import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.ConstraintDefinition.ColocationDefinition;
import io.systole.cib.config.ConstraintDefinition.LocationDefinition;
import io.systole.cib.config.ConstraintDefinition.OrderDefinition;
import io.systole.cib.config.ConstraintDefinition.TicketDefinition;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.storage.StorageUse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// All constraints of a CIB, configured and implied, resolved to resources and nodes. [#resolve] builds them once, and placement
/// and action planning read them.
public final class Constraints {
    private final List<Ordering> orderings = new ArrayList<>();
    private final List<Colocation> configuredColocations = new ArrayList<>();
    private final List<Location> locations;
    private final List<List<Location>> locationsByResource;
    private final boolean hasClockLocations;
    private final ColocationIndex colocations;
    private final List<TicketEffect> ticketEffects;
    private final List<RecoveryNeed.FencingWanted> demands;
    private final Set<Primitive> frozenByTicket = new HashSet<>();

    /// The resources that must not be promoted, each with the ticket that it lacks.
    private final Map<Resource, String> unpromotable;

    /// The colocations as they apply once all resources are placed.
    private final ColocationPartners afterPlacement;

    /// The `on-move` setting of each ordering, by constraint id.
    private final Map<String, OnMove> onMove = new HashMap<>();

    private final Situation situation;
    private @Nullable StorageTies storage;

    /// Reads the configured constraints, and those that node health and negative colocations imply.
    private Constraints(Situation situation) {
        var inventory = situation.inventory();
        this.situation = situation;
        this.colocations = new ColocationIndex(inventory.all().size());
        this.afterPlacement = new ColocationPartners(colocations, ColocationPartners.Progress.DONE);
        var targets = new ConstraintTargets(situation);
        var found = new ArrayList<Location>();
        var locationReader = new LocationReader(situation, targets, found::add);
        var orderReader = new OrderReader(targets, inventory.cib().pacemaker(), orderings::add);
        var tickets = new TicketReader(situation, targets);
        var colocationReader =
                new ColocationReader(targets, inventory.options().health(), this::addConfigured);
        NodeHealthReader.read(inventory, found::add);
        for (ConstraintDefinition definition : inventory.cib().configuration().constraints()) {
            if (definition instanceof OrderDefinition it) onMove.put(it.id(), OnMove.of(it));
            if (definition.id().isEmpty()) continue;
            switch (definition) {
                case LocationDefinition location -> locationReader.read(location);
                case ColocationDefinition colocation -> colocationReader.read(colocation);
                case OrderDefinition order -> orderReader.read(order);
                case TicketDefinition ticket -> tickets.read(ticket);
            }
        }
        this.locations = List.copyOf(found.reversed());
        this.locationsByResource = byResource(inventory.all().size(), locations);
        this.hasClockLocations =
                locations.stream().anyMatch(it -> it.origin() == Location.Origin.CLOCK);
        this.ticketEffects = List.copyOf(tickets.effects);
        this.demands = List.copyOf(tickets.demands);
        this.unpromotable = tickets.unpromotable;
        for (TicketEffect effect : ticketEffects)
            if (effect instanceof TicketEffect.Freeze(var primitive, _))
                frozenByTicket.add(primitive);
    }

    private void addConfigured(Colocation colocation) {
        colocations.add(colocation);
        configuredColocations.add(colocation);
        if (colocation.score().isMinusInfinity()) orderings.addAll(SeparationOrders.of(colocation));
    }

    /// Reads the configured constraints, and adds those implied by node health, groups, containers and negative
    /// colocations.
    public static Constraints resolve(Inventory inventory, Situation situation) {
        return resolve(inventory, situation, inventory.policy());
    }

    /// @param policy decides whether the missing ties to storage are supplied
    public static Constraints resolve(Inventory inventory, Situation situation, Policy policy) {
        var constraints = new Constraints(situation);
        if (policy.has(Behavior.TIE_TO_STORAGE) && StorageTies.mayExistIn(inventory)) {
            var supplied = new ArrayList<Ordering>();
            constraints.storage().supply(supplied::add, constraints.colocations::add);
            // They come first, because a weaker ordering of the same actions would hide them.
            constraints.orderings.addAll(0, supplied);
        }
        // The implied colocations come last, because they depend on which resources the tickets
        // have frozen.
        var implied =
                new ImpliedColocations(
                        primitive ->
                                situation.of(primitive).managed()
                                        && !constraints.isFrozen(primitive),
                        constraints.colocations::add);
        for (Resource resource : inventory.topLevel()) implied.of(resource);
        return constraints;
    }

    private static List<List<Location>> byResource(int resources, List<Location> locations) {
        var lists = new ArrayList<List<Location>>();
        for (int i = 0; i < resources; i++) lists.add(List.of());
        for (Location location : locations) {
            int index = location.resource().index();
            if (lists.get(index).isEmpty()) lists.set(index, new ArrayList<>());
            lists.get(index).add(location);
        }
        return lists;
    }

    /// Returns the configured orderings in configuration order. Those implied by groups and clones are created with their
    /// actions.
    public List<Ordering> orderings() {
        return Collections.unmodifiableList(orderings);
    }

    public StorageTies storage() {
        if (storage == null) {
            // No ordering has been supplied yet, because only the ties supply them.
            var graph =
                    new TieGraph(
                            situation.inventory(), orderings, configuredColocations, this::onMove);
            storage =
                    new StorageTies(
                            situation, graph, (it, node) -> isBanned(it, node, Role.PROMOTED));
        }
        return storage;
    }

    /// Whether the location constraints keep the resource from having this role on the node.
    public boolean isBanned(Resource resource, Node node, Role role) {
        List<Score> scores =
                resource.lineage().stream()
                        .flatMap(it -> locations(it).stream())
                        .filter(it -> it.appliesTo(role))
                        .flatMap(it -> it.nodeScores().stream())
                        .filter(it -> it.node() == node)
                        .map(Location.NodeScore::score)
                        .toList();
        return scores.isEmpty()
                ? !situation.options().symmetric()
                : scores.contains(Score.MINUS_INFINITY);
    }

    /// Whether the administrator wants the resource stopped: by its `target-role`, or by a [#closingBan].
    public boolean isSwitchedOff(Primitive resource) {
        return resource.targetRole() == Role.STOPPED || closingBan(resource).isPresent();
    }

    /// Returns a ban by the clock that, with other such bans and the lasting ones, leaves the resource no node. An example is a
    /// test machine that is banned everywhere from 19:00 on. Unlike a ban for a lost gateway, that is a wish to stop it.
    public Optional<Location> closingBan(Primitive resource) {
        if (!hasClockLocations) return Optional.empty();
        Location byClock = null;
        var closed = new HashSet<Node>();
        for (Resource owner : resource.lineage())
            for (Location it : locations(owner)) {
                if (it.origin() == Location.Origin.PASSING || !it.appliesTo(Role.STARTED)) continue;
                for (Location.NodeScore at : it.nodeScores())
                    if (at.score().isMinusInfinity()) {
                        closed.add(at.node());
                        if (it.origin() == Location.Origin.CLOCK) byClock = it;
                    }
            }
        return Optional.ofNullable(byClock).filter(_ -> closed.containsAll(situation.nodes()));
    }

    /// Returns the `on-move` setting of this ordering, or else that of its dependant, `then`.
    public OnMove onMove(String constraintId, Resource then) {
        if (StorageUse.isSupplied(constraintId) && OnMove.of(then) == OnMove.KEEP)
            return OnMove.UNSPECIFIED;
        OnMove configured = onMove.getOrDefault(constraintId, OnMove.UNSPECIFIED);
        return configured == OnMove.UNSPECIFIED ? OnMove.of(then) : configured;
    }

    /// Returns the colocations with the resource or an ancestor as primary, the most important first.
    public List<Colocation> withThis(Resource primary) {
        return afterPlacement.withThis(primary);
    }

    /// Returns the colocations with the resource or an ancestor as dependent, the most important first.
    public List<Colocation> thisWith(Resource dependent) {
        return afterPlacement.thisWith(dependent);
    }

    /// Returns the effective colocations of every resource during placement. They are based on a copy of the index.
    ///
    /// @param progress reports how far placement has come, on which it depends whether some colocations count
    public ColocationPartners partners(ColocationPartners.Progress progress) {
        return new ColocationPartners(new ColocationIndex(colocations), progress);
    }

    /// Returns all location constraints, the last one in the CIB first. They are applied in this order, as in Pacemaker.
    public List<Location> locations() {
        return locations;
    }

    /// Returns the location constraints of the resource itself, the last one in the CIB first.
    public List<Location> locations(Resource resource) {
        return locationsByResource.get(resource.index());
    }

    /// Returns the immediate effects of missing tickets, in configuration order.
    public List<TicketEffect> ticketEffects() {
        return ticketEffects;
    }

    /// Whether a lost ticket forbids any action on the resource.
    public boolean isFrozen(Resource resource) {
        return resource instanceof Primitive primitive && frozenByTicket.contains(primitive);
    }

    /// Whether a missing ticket stops or demotes the resource.
    public boolean lacksTicket(Resource resource) {
        return unpromotable.containsKey(resource)
                || ticketEffects.stream()
                        .anyMatch(it ->
                                it instanceof TicketEffect.Ban(var banned, _) && banned == resource)
                || resource.parent().filter(this::lacksTicket).isPresent();
    }

    /// Returns the ticket that is needed for promotion, if it is missing.
    public Optional<String> missingPromotionTicket(Resource clone) {
        return Optional.ofNullable(unpromotable.get(clone));
    }

    /// Returns the connection to the remote or guest node to which the resource is confined. A resource is confined if its
    /// meta-attribute `container` names that connection, or the VM or container of that guest node.
    public static Optional<Primitive> confiningConnection(Primitive primitive) {
        if (primitive.isConnection() || primitive.launcher().isEmpty()) return Optional.empty();
        Primitive launcher = primitive.launcher().get();
        if (launcher.isConnection()) return Optional.of(launcher);
        for (Primitive inside : launcher.launched())
            if (inside.isConnection()) return Optional.of(inside);
        return Optional.empty();
    }

    /// Returns the fencing demanded because of lost tickets, in configuration order.
    public List<RecoveryNeed.FencingWanted> demands() {
        return demands;
    }

    /// Returns the colocations of the resource and its parents, in either role.
    public Set<Colocation> colocations(Resource resource) {
        var all = new LinkedHashSet<Colocation>();
        for (Resource at : resource.lineage()) {
            all.addAll(thisWith(at));
            all.addAll(withThis(at));
        }
        return all;
    }
}

package io.systole.scheduler.placement.decision;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The restrictions that placement must obey in one plan: resources that are held where they run or directed to a node, and nodes
/// that resources must avoid. Immutable: the scheduler plans in rounds, and each round gets a new instance.
public final class Holds {
    public static final Holds NONE = new Holds(Map.of(), Set.of(), Arrangement.NONE);

    /// A node that a resource must avoid for now.
    public record Ban(Primitive resource, Node node, BanReason reason) {}

    private final Map<Primitive, FixedPlacement> fixedPlacements;
    private final Set<Ban> bans;

    /// The arrangement from which these holds have grown.
    private final Arrangement arrangement;

    private Holds(
            Map<Primitive, FixedPlacement> fixedPlacements,
            Set<Ban> bans,
            Arrangement arrangement) {
        this.arrangement = arrangement;
        this.fixedPlacements = Collections.unmodifiableMap(fixedPlacements);
        this.bans = Collections.unmodifiableSet(bans);
    }

    /// Returns a copy with more fixed placements and bans. A hold replaces a directed move or a looser hold; otherwise the
    /// first fixed placement of a resource stays. A new ban ends a directed move to its node, except
    /// that a resource rather starts beside half a cloned group than stays down, as under Pacemaker.
    public Holds with(Collection<? extends FixedPlacement> more, Collection<Ban> moreBans) {
        var all = new LinkedHashMap<>(fixedPlacements);
        for (FixedPlacement fixed : more) all.merge(fixed.resource(), fixed, Holds::stricter);
        var allBans = new LinkedHashSet<>(bans);
        allBans.addAll(moreBans);
        for (Ban ban : moreBans)
            if (all.get(ban.resource()) instanceof DirectedMove move
                    && move.node() == ban.node()
                    && !(ban.reason() instanceof BanReason.MemberMissing))
                all.remove(ban.resource());
        return new Holds(all, allBans, arrangement);
    }

    public Holds with(Arrangement wanted) {
        return new Holds(fixedPlacements, bans, wanted).with(wanted.moves(), wanted.bans());
    }

    /// Returns the resources that give way in the arrangement.
    public List<Primitive> displaced() {
        return arrangement.displaced();
    }

    /// Returns the role that the arrangement gives to an instance, unless a hold has replaced its move.
    public Optional<Role> role(Primitive instance) {
        return Optional.ofNullable(arrangement.roles().get(instance))
                .filter(_ -> isDirected(instance));
    }

    /// Returns when the resource leaves and arrives, if the arrangement moves it.
    public Optional<Arrangement.Stages> stages(Primitive resource) {
        return Optional.ofNullable(arrangement.stages().get(resource));
    }

    public Holds with(Collection<? extends FixedPlacement> more) {
        return with(more, List.of());
    }

    public Holds withBans(Collection<Ban> more) {
        return with(List.of(), more);
    }

    private static FixedPlacement stricter(FixedPlacement known, FixedPlacement other) {
        boolean replaces =
                other instanceof Hold hold
                        && (!(known instanceof Hold held)
                                || hold.strength().compareTo(held.strength()) > 0);
        return replaces ? other : known;
    }

    /// Returns a copy without the fixed placements of these resources.
    public Holds without(Collection<Primitive> resources) {
        var left = new LinkedHashMap<>(fixedPlacements);
        left.keySet().removeAll(resources);
        return new Holds(left, bans, arrangement);
    }

    /// Returns the holds and directed moves, in the order in which they were added.
    public Collection<FixedPlacement> all() {
        return fixedPlacements.values();
    }

    /// Returns the holds, without the directed moves.
    public List<Hold> inPlace() {
        return all().stream().filter(Hold.class::isInstance).map(Hold.class::cast).toList();
    }

    public Set<Ban> bans() {
        return bans;
    }

    public Optional<FixedPlacement> of(Resource resource) {
        return resource instanceof Primitive primitive
                ? Optional.ofNullable(fixedPlacements.get(primitive))
                : Optional.empty();
    }

    /// Whether the resource, or a part of it, has a fixed placement.
    public boolean affects(Resource resource) {
        if (fixedPlacements.isEmpty()) return false;
        if (resource instanceof Primitive) return of(resource).isPresent();
        for (Resource child : resource.children()) if (affects(child)) return true;
        return false;
    }

    public Optional<Hold> holdOf(Resource resource) {
        return of(resource).filter(Hold.class::isInstance).map(Hold.class::cast);
    }

    public boolean isDirected(Resource resource) {
        return of(resource).filter(DirectedMove.class::isInstance).isPresent();
    }

    /// Whether the resource has the stronger kind of hold: it keeps running whatever happens to its dependencies. The
    /// looser kind only keeps its node.
    public boolean keepsRunning(Resource resource) {
        return holdOf(resource)
                .filter(hold -> hold.strength() == Hold.Strength.KEEP_RUNNING)
                .isPresent();
    }

    /// Whether a resource is held on this node.
    public boolean hasHoldOn(Node node) {
        return inPlace().stream().anyMatch(hold -> hold.node() == node);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Holds that
                && fixedPlacements.equals(that.fixedPlacements)
                && bans.equals(that.bans);
    }

    @Override
    public int hashCode() {
        return 31 * fixedPlacements.hashCode() + bans.hashCode();
    }
}

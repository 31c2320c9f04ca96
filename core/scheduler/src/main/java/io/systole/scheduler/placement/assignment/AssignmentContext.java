package io.systole.scheduler.placement.assignment;

import io.systole.model.Role;
import io.systole.scheduler.facts.constraint.ColocationPartners;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.ClusterOptions.NoQuorum;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.RunProgress;
import io.systole.scheduler.placement.colocation.ColocationScores;
import io.systole.scheduler.placement.colocation.DependentPreferences;
import io.systole.scheduler.placement.colocation.Influence;
import io.systole.scheduler.placement.colocation.SamePlace;
import io.systole.scheduler.placement.decision.ScoreTables;
import io.systole.scheduler.placement.promotion.PromotionScores;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// Holds the state that the assigners of primitives, groups, clones and bundles share, and dispatches a resource to the right
/// one.
///
/// Placing one resource may require that another is placed first, so the assigners call back here.
final class AssignmentContext {
    final Inventory inventory;
    final Situation situation;
    final Constraints constraints;
    final AssignmentBuilder builder;
    final ColocationPartners partners;
    final Influence influence;
    final DependentPreferences preferences;
    final ColocationScores colocationScores;
    final PromotionScores promotionScores;

    /// Whether any host has reported that it can't run some VM. If none has, the search for a better host is skipped.
    final boolean hasUnfitHosts;

    final List<Node> finishedHosts;

    /// The indexes of the clones for which [#beginRoleChoice] was called.
    private final BitSet choosingRoles = new BitSet();

    final Rebalancing rebalancing;
    final MemoryPreference memory;
    final PreferenceOnlyMoves preferenceOnlyMoves;
    private final PrimitiveAssigner primitives;
    private final GroupAssigner groups;
    private final CloneAssigner clones;
    private final BundleAssigner bundles;

    AssignmentContext(
            Inventory inventory, Situation situation, Constraints constraints, ScoreTables scores) {
        this.inventory = inventory;
        this.situation = situation;
        this.constraints = constraints;
        this.hasUnfitHosts =
                inventory.all().stream()
                        .anyMatch(it -> !situation.of(it).unfit().defects().isEmpty());
        this.builder = new AssignmentBuilder(inventory, situation, constraints, scores);
        this.rebalancing = new Rebalancing(inventory, situation, constraints);
        this.memory = new MemoryPreference(this, scores.holds());
        this.finishedHosts = RunProgress.finishedHosts(inventory);
        this.partners = constraints.partners(new Progress());
        this.preferenceOnlyMoves = new PreferenceOnlyMoves(this);
        this.influence = new Influence(builder);
        var places = new SamePlace(builder, inventory);
        this.preferences =
                new DependentPreferences(builder, places, influence, partners, constraints);
        this.colocationScores = new ColocationScores(builder, places, situation);
        this.promotionScores = new PromotionScores(situation, builder);
        var instances = new InstanceAssigner(this);
        this.primitives = new PrimitiveAssigner(this);
        this.groups = new GroupAssigner(this);
        this.clones = new CloneAssigner(this, instances);
        this.bundles = new BundleAssigner(this, instances);
    }

    /// Places a resource and everything below it.
    ///
    /// @param wanted a node that is taken if its score is as high as the best
    /// @return the resource's node; a collective may have none although its parts have
    Optional<Node> assign(Resource resource, Optional<Node> wanted, AssignmentMode mode) {
        return switch (resource) {
            case Primitive primitive -> primitives.assign(primitive, wanted, mode);
            case Group group -> groups.assign(group, wanted, mode);
            case Clone clone -> clones.assign(clone, wanted, mode);
            case Bundle bundle -> bundles.assign(bundle, wanted, mode);
        };
    }

    /// Returns a new comparator. Use one for each sorting, because it caches scores.
    InstanceOrder instanceOrder() {
        return new InstanceOrder(this);
    }

    /// With `no-quorum-policy=freeze`, no resource gets a higher role without quorum.
    boolean isFrozen(Role current, Role next) {
        return next.above(current)
                && !situation.quorate()
                && inventory.options().noQuorum() == NoQuorum.FREEZE;
    }

    /// Records that the choice of the clone's roles has begun. If the clone is inside a bundle, the bundle's colocations
    /// apply to it from now on.
    void beginRoleChoice(Clone clone) {
        choosingRoles.set(clone.index());
    }

    /// Tells [ColocationPartners] how far placement has come, because the colocations that apply to a resource depend on
    /// that.
    private final class Progress implements ColocationPartners.Progress {
        @Override
        public boolean isManaged(Resource resource) {
            return builder.isManaged(resource);
        }

        /// Whether the bundle's colocations apply to this resource inside it. For a clone they do once its roles are being
        /// chosen, and for any other resource once it is placed.
        @Override
        public boolean representsBundle(Resource inside) {
            return inside instanceof Clone
                    ? choosingRoles.get(inside.index())
                    : !builder.isUnassigned(inside);
        }
    }
}

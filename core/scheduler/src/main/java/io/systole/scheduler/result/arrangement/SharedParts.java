package io.systole.scheduler.result.arrangement;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.promotion.PromotionScores;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reads the [SharedPart]s of clones and bundles, each on first use.
final class SharedParts {
    private record Key(Resource collective, boolean isRole) {}

    private final PlanReview review;
    private final ClaimReader reader;
    private final Map<Key, SharedPart> parts = new LinkedHashMap<>();
    private final Map<Clone, Boolean> placed = new HashMap<>();

    SharedParts(PlanReview review, ClaimReader reader) {
        this.review = review;
        this.reader = reader;
    }

    static boolean isShared(Resource top) {
        return top instanceof Clone || top instanceof Bundle;
    }

    /// Whether it is a clone whose instances are alike, and one to a host. Only such a clone is placed by the search.
    boolean isPlaced(Resource top) {
        return top instanceof Clone clone && placed.computeIfAbsent(clone, this::hasEqualInstances);
    }

    private boolean hasEqualInstances(Clone clone) {
        return !clone.isUnique()
                && clone.copies().perNode() == 1
                && !clone.primitives().isEmpty()
                && clone.children().stream().noneMatch(this::isLeftIncomplete);
    }

    private boolean isLeftIncomplete(Resource instance) {
        List<Primitive> members = instance.primitives();
        return members.stream().anyMatch(reader::isBound)
                && members.stream().map(review.assignment()::node).distinct().count() > 1;
    }

    List<SharedPart> all() {
        return List.copyOf(parts.values());
    }

    SharedPart of(Resource collective, boolean isRole) {
        return parts.computeIfAbsent(new Key(collective, isRole), this::read);
    }

    private SharedPart read(Key key) {
        Resource collective = key.collective();
        var upNow = new BitSet();
        var planned = new BitSet();
        for (Resource instance : collective.children()) {
            List<Primitive> members = instance.primitives();
            if (members.stream().allMatch(it -> isUp(it, key.isRole())))
                review.situation().currentNode(instance).ifPresent(it -> upNow.set(it.index()));
            if (!key.isRole() || review.assignment().nextRole(instance) == Role.PROMOTED)
                review.assignment().location(instance).ifPresent(it -> planned.set(it.index()));
        }
        if (!isPlaced(collective))
            return new SharedPart(
                    parts.size(),
                    collective,
                    key.isRole(),
                    reader.size(List.of()),
                    planned,
                    upNow,
                    Integer.MAX_VALUE,
                    /* isPlaced= */ false);
        Clone clone = (Clone) collective;
        BitSet hosts =
                reader.hosts(node ->
                        mayHaveInstance(clone, node)
                                && (!key.isRole()
                                        || planned.get(node.index())
                                        || mayBePromoted(clone, node)));
        return new SharedPart(
                parts.size(),
                clone,
                key.isRole(),
                reader.size(key.isRole() ? List.of() : clone.children().getFirst().primitives()),
                hosts,
                upNow,
                Math.max(
                        upNow.cardinality(),
                        key.isRole() ? clone.copies().promotedMax() : clone.copies().max()),
                /* isPlaced= */ true);
    }

    private boolean isUp(Primitive member, boolean isRole) {
        return reader.isServing(member)
                && (!isRole || review.situation().of(member).role() == Role.PROMOTED);
    }

    /// An instance that is bound to the node serves there only if it is healthy.
    private boolean mayHaveInstance(Clone clone, Node node) {
        Resource instance =
                clone.children().stream()
                        .filter(it -> review.situation().isActiveOn(it, node))
                        .findFirst()
                        .or(() ->
                                clone.children().stream()
                                        .filter(it ->
                                                it.primitives().stream().noneMatch(reader::isBound))
                                        .findFirst())
                        .orElse(null);
        return instance != null
                && instance.primitives().stream()
                        .allMatch(it ->
                                reader.isOpen(it, node)
                                        && (reader.isBound(it)
                                                ? reader.isServing(it)
                                                : reader.isWanted(it)));
    }

    /// Whether the agent has found the node's copy good enough.
    private boolean mayBePromoted(Clone clone, Node node) {
        return !review.constraints().all().isBanned(clone, node, Role.PROMOTED)
                && clone.children().stream()
                        .filter(it -> review.situation().isActiveOn(it, node))
                        .flatMap(it -> it.primitives().stream())
                        .filter(it ->
                                reader.isServing(it)
                                        && !reader.isBound(it)
                                        && it.targetRole() != Role.UNPROMOTED)
                        .anyMatch(it -> PromotionScores.isPositive(it, node));
    }
}

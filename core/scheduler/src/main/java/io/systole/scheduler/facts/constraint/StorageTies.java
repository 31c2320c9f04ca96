package io.systole.scheduler.facts.constraint;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.facts.storage.StorageUse.Evidence;
import io.systole.scheduler.facts.storage.StorageUse.Lack;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Compares the [StorageUse]s with the configured constraints, and supplies those that are missing.
///
/// A supplied constraint must not itself stop anything. So a resource that runs without its storage gets none. And a use that is
/// only presumed keeps no resource from starting, and passes a failure on only along a mandatory ordering.
public final class StorageTies {

    /// The score by which a start prefers the host of storage that it presumably uses.
    private static final Score PREFERENCE = new Score(500_000);

    private record Use(Primitive user, Primitive storage, Evidence evidence) {
        boolean isPromoted() {
            return storage.top().options().promotable() && user.top() != storage.top();
        }

        boolean isPresumed() {
            return evidence instanceof Evidence.Constraint;
        }
    }

    private final Situation situation;
    private final TieGraph graph;
    private final BiPredicate<Resource, Node> isBanned;
    private final StorageUseFinder finder;
    private final List<Use> uses = new ArrayList<>();

    StorageTies(Situation situation, TieGraph graph, BiPredicate<Resource, Node> isBanned) {
        this.isBanned = isBanned;
        this.situation = situation;
        this.graph = graph;
        finder = new StorageUseFinder(situation.inventory(), graph);
        for (Primitive user : finder.users())
            finder.of(user)
                    .forEach((storage, evidence) -> uses.add(new Use(user, storage, evidence)));
    }

    public static boolean mayExistIn(Inventory inventory) {
        return inventory.primitives().stream()
                .anyMatch(it -> it.agent().isStorage() || it.meta(StorageUse.SETTING).isPresent());
    }

    public List<StorageUse> uses() {
        var found = new LinkedHashMap<List<String>, StorageUse>();
        for (Use it : uses) {
            String user = it.user.constraintTarget().id();
            String storage = it.storage.constraintTarget().id();
            if (user.equals(storage)) continue;
            Set<Lack> lacks = lacks(it);
            found.putIfAbsent(
                    List.of(user, storage),
                    new StorageUse(
                            user,
                            storage,
                            it.evidence,
                            it.isPromoted(),
                            startsAfter(it, TieGraph.Tie::isMandatory),
                            lacks,
                            !lacks.isEmpty() && isContradicted(it)));
        }
        return List.copyOf(found.values());
    }

    /// Whether a constraint would have to be supplied if the VM's definition named this storage.
    public boolean isMissing(String vm, String storage) {
        return finder.named(vm)
                .flatMap(user ->
                        finder.named(storage)
                                .map(it -> new Use(user, it, new Evidence.Definition())))
                .filter(it -> !isOrdered(it) || !isColocated(it))
                .isPresent();
    }

    /// Returns the VMs that use the storage, also through further layers.
    public List<Primitive> vmsOn(Primitive storage) {
        var found = new LinkedHashSet<Primitive>();
        for (var open = new ArrayDeque<>(List.of(storage)); !open.isEmpty(); ) {
            String layer = open.remove().baseId();
            for (Use it : uses)
                if (it.storage.baseId().equals(layer) && found.add(it.user) && !it.user.isVm())
                    open.add(it.user);
        }
        return found.stream().filter(it -> it.isVm() && it.isUnique()).toList();
    }

    /// A host that lacks the storage of a VM.
    public record Unserved(Primitive vm, Node host, Primitive storage) {}

    /// Returns the hosts to which a VM must not move, although it gets no constraints because it runs without its storage.
    public List<Unserved> unserved() {
        var found = new ArrayList<Unserved>();
        for (Use it : uses)
            if (it.user.isVm() && it.user.isUnique() && !it.isPresumed() && runsWithout(it))
                for (Node host : situation.nodes())
                    if (!isContradicted(it)
                            && !isColocated(it)
                            && (!mayServe(it, host) || hasFailedOn(it, List.of(host)))
                            && !situation.isActiveOn(it.user, host))
                        found.add(new Unserved(it.user, host, it.storage));
        return found;
    }

    private boolean startsAfter(Use it, Predicate<TieGraph.Tie> which) {
        return graph.startsAfter(it.user, it.storage, it.isPromoted(), which);
    }

    private boolean isOrdered(Use it) {
        return startsAfter(it, tie -> tie.isMandatory() && !tie.isKept());
    }

    /// Two plain clones that are ordered need no colocation.
    private boolean isColocated(Use it) {
        return graph.runsWith(it.user, it.storage, it.isPromoted())
                || (it.user.top() instanceof Clone
                        && it.storage.top() instanceof Clone
                        && (!it.isPromoted() || it.isPresumed())
                        && startsAfter(it, _ -> true));
    }

    private boolean isContradicted(Use it) {
        return it.user.top() == it.storage.top()
                || graph.areSeparate(it.user, it.storage)
                || graph.startsAfter(it.storage, it.user, /* isPromoted= */ false, _ -> true);
    }

    /// A colocation that only lacks the role has a warning of its own. An ordering is enough after a clone on all hosts; for a presumed use, of any kind.
    private Set<Lack> lacks(Use it) {
        var lacks = EnumSet.noneOf(Lack.class);
        boolean isLenient = it.isPresumed() && it.storage.top() instanceof Clone;
        Predicate<TieGraph.Tie> counts = tie -> tie.isMandatory() || isLenient;
        if (!startsAfter(it, counts))
            lacks.add(
                    graph.startsAfter(it.user, it.storage, /* isPromoted= */ false, counts)
                            ? Lack.PROMOTION
                            : Lack.ORDERING);

        if (!isColocated(it)
                && !(lacks.isEmpty() && isEverywhere(it))
                && !graph.runsWith(it.user, it.storage, /* isPromoted= */ false))
            lacks.add(Lack.COLOCATION);
        return Collections.unmodifiableSet(lacks);
    }

    private boolean isEverywhere(Use it) {
        if (!(it.storage.top() instanceof Clone clone)
                || (clone.isPromotable() && !(it.user.top() instanceof Clone))) return false;
        List<Node> hosts =
                situation.nodes().stream()
                        .filter(host -> host.isClusterNode() && !isBanned.test(it.user, host))
                        .toList();
        return (clone.isPromotable() ? clone.copies().promotedMax() : clone.copies().max())
                        >= hosts.size()
                && hosts.stream().noneMatch(host -> isBanned.test(clone, host));
    }

    /// Passes on the constraints that are missing.
    void supply(Consumer<Ordering> orderings, Consumer<Colocation> colocations) {
        var supplied = new HashSet<List<Resource>>();
        for (Use use : uses) {
            Use it = remainderOf(use);
            boolean isOrdered = isOrdered(it);
            boolean isColocated = isColocated(it);
            if ((isOrdered && isColocated) || isContradicted(it) || runsWithout(it)) continue;
            Resource user = it.user.constraintTarget();
            Resource storage = it.storage.constraintTarget();
            if (!supplied.add(List.of(user, storage))) continue;
            String id = StorageUse.SUPPLIED + storage.id();
            boolean binds = binds(it);
            if (!isOrdered) {
                orderings.accept(
                        new Ordering.Pair(
                                id,
                                new Ordering.Event(
                                        storage, it.isPromoted() ? Task.PROMOTE : Task.START),
                                new Ordering.Event(user, Task.START),
                                binds ? Ordering.Force.MANDATORY : Ordering.Force.OPTIONAL));
                orderings.accept(
                        new Ordering.Pair(
                                id,
                                new Ordering.Event(user, Task.STOP),
                                new Ordering.Event(
                                        storage, it.isPromoted() ? Task.DEMOTE : Task.STOP),
                                binds
                                        ? Ordering.Force.MANDATORY_INVERSE
                                        : Ordering.Force.OPTIONAL));
            }
            // A finite colocation excludes the other hosts even if the preferred one is full.
            if (!isColocated && (binds || !situation.countsCapacity()))
                colocations.accept(
                        new Colocation(
                                id,
                                user,
                                storage,
                                binds ? Score.INFINITY : PREFERENCE,
                                ColocationReader.DEFAULT_ATTRIBUTE,
                                Role.UNKNOWN,
                                it.isPromoted() ? Role.PROMOTED : Role.UNKNOWN,
                                binds && user.options().critical(),
                                /* explicit= */ true));
        }
    }

    /// Returns the use, or that of the layer below in the group if the user runs without the storage itself. A guest keeps a volume open
    /// after its mount has gone.
    private Use remainderOf(Use it) {
        if (it.isPresumed() || !(it.storage.top() instanceof Group group) || !runsWithout(it))
            return it;
        return group.members().subList(0, group.members().indexOf(it.storage)).reversed().stream()
                .filter(layer -> layer.agent().isStorage())
                .map(layer -> new Use(it.user, layer, it.evidence))
                .filter(lower -> !runsWithout(lower))
                .findFirst()
                .orElse(it);
    }

    private boolean binds(Use it) {
        if (!it.isPresumed()) return true;
        List<Node> hosts =
                instances(it.user)
                        .filter(situation::isServing)
                        .flatMap(user -> situation.of(user).active().stream())
                        .toList();
        return !hosts.isEmpty()
                && (startsAfter(it, TieGraph.Tie::isMandatory)
                        || (it.storage.targetRole() != Role.STOPPED && !hasFailedOn(it, hosts)));
    }

    private boolean hasFailedOn(Use it, List<Node> hosts) {
        return instances(it.storage)
                .map(situation::of)
                .anyMatch(copy -> copy.failed() && !Collections.disjoint(copy.active(), hosts));
    }

    private boolean runsWithout(Use it) {
        return instances(it.user)
                .filter(situation::isServing)
                .anyMatch(user ->
                        situation.of(user).active().stream().noneMatch(host -> mayServe(it, host)));
    }

    /// After a clean-up nothing is known of the storage until its probe.
    private boolean mayServe(Use it, Node host) {
        List<ResourceActivity> copies = instances(it.storage).map(situation::of).toList();
        if (copies.stream()
                .anyMatch(copy ->
                        copy.active().contains(host)
                                && (!it.isPromoted()
                                        || copy.role() == Role.PROMOTED
                                        || copy.failed()))) return true;
        return host.isClusterNode()
                && situation.options().startupProbes()
                && (it.storage.top() instanceof Clone || !copies.getFirst().isActive())
                && !situation.of(it.storage.top()).knownOn().contains(host)
                && copies.stream().noneMatch(copy -> copy.knownOn().contains(host));
    }

    private static Stream<Primitive> instances(Primitive first) {
        return first.constraintTarget().primitives().stream()
                .filter(it -> it.baseId().equals(first.baseId()));
    }
}

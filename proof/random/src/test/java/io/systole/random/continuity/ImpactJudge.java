package io.systole.random.continuity;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.transition.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Tells what a plan does to each resource, and whether an interruption is necessary.
final class ImpactJudge {
    private final DocumentFacts facts;
    private final PlannedChanges changes;
    private final ResourceDependencies needs;
    private final PossibleNodes possibleNodes;
    private final Schedule schedule;
    private final Map<Primitive, Optional<Necessity>> reasons = new HashMap<>();
    private final Set<Primitive> inProgress = new HashSet<>();

    ImpactJudge(DocumentFacts facts, PlannedChanges changes, Schedule schedule) {
        this.facts = facts;
        this.changes = changes;
        this.needs = new ResourceDependencies(facts);
        this.possibleNodes = new PossibleNodes(facts, changes);
        this.schedule = schedule;
    }

    ResourceFate fate(Primitive resource) {
        if (!facts.runs(resource)) return new ResourceFate.Stays();
        Node home = facts.home(resource).orElseThrow();
        var startedOn =
                changes.all(resource, Task.START).stream()
                        .flatMap(step -> step.target().stream())
                        .map(Step.Target::name)
                        .toList();
        boolean leaves =
                changes.includes(resource, Task.MIGRATE_TO, home)
                        || !changes.all(resource, Task.MIGRATE_FROM).isEmpty();
        if (leaves) return new ResourceFate.Live();
        if (changes.includes(resource, Task.STOP, home)) {
            boolean cleanUp =
                    facts.of(resource).migrations().leftovers().contains(home)
                            && startedOn.isEmpty();
            return cleanUp
                    ? new ResourceFate.Live()
                    : new ResourceFate.Interrupted(home, ResourceFate.Cause.STOP, startedOn);
        }
        if (changes.fencing(home).isPresent())
            return new ResourceFate.Interrupted(home, ResourceFate.Cause.FENCING, startedOn);
        return new ResourceFate.Stays();
    }

    /// Why an interrupted resource has to be interrupted; empty if there is no need.
    Optional<Necessity> necessity(Primitive resource) {
        var known = reasons.get(resource);
        if (known != null) return known;
        if (!inProgress.add(resource)) return Optional.empty();
        var found = find(resource);
        inProgress.remove(resource);
        reasons.put(resource, found);
        return found;
    }

    private Optional<Necessity> find(Primitive resource) {
        if (!(fate(resource) instanceof ResourceFate.Interrupted interruption))
            return Optional.empty();
        var activity = facts.of(resource);
        Node home = interruption.home();
        if (facts.isNotWanted(resource)) return Optional.of(Necessity.NOT_WANTED);
        if (facts.mayBeIncompleteCopy(resource)) return Optional.of(Necessity.INCOMPLETE_COPY);
        if (facts.isWithoutQuorum(resource)) return Optional.of(Necessity.NO_QUORUM);
        if (hasFailed(resource)) return Optional.of(Necessity.FAILED);
        if (resource.launched().stream().anyMatch(it -> facts.of(it).failed()))
            return Optional.of(Necessity.INNER_RESOURCE_FAILED);
        if (activity.startPending()) return Optional.of(Necessity.UNFINISHED);
        if (facts.isActiveTwice(resource)) return Optional.of(Necessity.ACTIVE_TWICE);
        if (facts.isChanged(resource)) return Optional.of(Necessity.CHANGED);
        if (!facts.isReachable(home) || facts.isSentToDoomedNode(resource))
            return Optional.of(Necessity.NODE_LOST);
        if (isInside(home)) return Optional.of(Necessity.HOST_RESTARTS);
        if (resource.isBundled() && bundleIsInterrupted(resource))
            return Optional.of(Necessity.HOST_RESTARTS);
        boolean hasToStop =
                !mayMigrate(resource)
                        || facts.hasUsedUpItsMigrations(resource, home)
                        || activity.change().doubt().filter(it -> !it.endsByItself()).isPresent()
                        || possibleNodes.of(resource).isEmpty()
                        || canOnlyBootElsewhere(resource);
        if (facts.situation().of(home).shuttingDown() && hasToStop)
            return Optional.of(Necessity.NODE_LEAVES);
        if (allowsInterruption(resource)) return Optional.of(Necessity.ALLOWED);
        var dependency = dependency(resource);
        // Such a restart frees no room, so it needs another reason.
        boolean restartsInPlace = place(resource).equals(Optional.of(home.name().value()));
        if (!restartsInPlace && isOutranked(resource, home))
            return Optional.of(Necessity.OUTRANKED);
        if (dependency.isPresent()) return dependency;
        // Only a VM is believed to run without a dependency that is down.
        if (!mayMigrate(resource) && hasLostDependency(resource))
            return Optional.of(Necessity.DEPENDENCY_GONE);
        if (givesWayToSwitchover(resource) || givesUpStorage(resource))
            return Optional.of(Necessity.OUTRANKED);
        if (hasLostPromoted(resource)) return Optional.of(Necessity.DEPENDENCY_GONE);
        if (hasLostPartner(resource)) return Optional.of(Necessity.PARTNER_GONE);
        if (isOrderedToStop(resource)) return Optional.of(Necessity.ORDERED_STOP);
        boolean canLeave =
                mayMigrate(resource)
                        && activity.unfit().defects().keySet().stream()
                                .noneMatch(it ->
                                        activity.unfit().isIncompatible(it)
                                                && place(resource)
                                                        .equals(Optional.of(it.name().value())))
                        && interruption.startsElsewhere()
                        && !facts.hadTimeToLeave(home);
        if (interruption.by() == ResourceFate.Cause.FENCING && !canLeave)
            return Optional.of(Necessity.NODE_LOST);
        if (place(resource).isEmpty()) {
            if (facts.situation().of(home).shuttingDown())
                return Optional.of(Necessity.NODE_LEAVES);
            if (possibleNodes.of(resource).isEmpty()) return Optional.of(Necessity.NOWHERE);
            return mayMigrate(resource) ? Optional.empty() : Optional.of(Necessity.CROWDED_OUT);
        }
        if (activity.lock().isPresent()) return Optional.of(Necessity.NODE_LEAVES);
        if (!interruption.startsElsewhere() && changes.unfencing(home).isPresent())
            return Optional.of(Necessity.UNFENCING);
        boolean moves = !place(resource).get().equals(home.name().value());
        if (moves && !mayMigrate(resource)) return Optional.of(Necessity.NOT_MIGRATABLE);
        return Optional.empty();
    }

    /// It boots on a host that lacks its processor's features, and all others report that they can't run it.
    private boolean canOnlyBootElsewhere(Primitive vm) {
        var unfit = facts.of(vm).unfit();
        return unfit.defects().keySet().stream()
                        .anyMatch(it ->
                                unfit.isIncompatible(it) && changes.includes(vm, Task.START, it))
                && possibleNodes.of(vm).stream().allMatch(unfit::include);
    }

    /// One of a higher priority, or what that needs, takes its place, in a plan that saves one of a higher priority. A drain is no such emergency.
    private boolean isOutranked(Primitive resource, Node home) {
        var higher =
                facts.primitives().stream()
                        .filter(it -> it.top().priority() > resource.top().priority())
                        .filter(it -> isStarted(it) || !changes.all(it, Task.MIGRATE_TO).isEmpty())
                        .toList();
        return facts.competesForRoom(resource)
                && higher.stream()
                        .flatMap(this::withStartingDependencies)
                        .anyMatch(it -> place(it).equals(Optional.of(home.name().value())))
                && higher.stream().anyMatch(this::isInNeed);
    }

    /// It uses a promoted role that moves, for one of a higher priority that is down and must run with that role.
    private boolean givesWayToSwitchover(Primitive resource) {
        var used = new ArrayList<>(needs.promotedFor(resource));
        promotedPartners(resource).forEach(used::add);
        used.removeIf(clone ->
                clone.primitives().stream().allMatch(it -> changes.all(it, Task.DEMOTE).isEmpty()));
        return facts.primitives().stream()
                .filter(it -> it.top().priority() > resource.top().priority())
                .filter(it -> !facts.isHealthy(it) && isStarted(it))
                .flatMap(this::promotedPartners)
                .anyMatch(used::contains);
    }

    /// Its storage moves, for one of a higher priority that is down and must run with that storage.
    private boolean givesUpStorage(Primitive resource) {
        return facts.primitives().stream()
                .filter(it -> it.top().priority() > resource.top().priority())
                .filter(it -> !facts.isHealthy(it) && isStarted(it))
                .flatMap(it -> facts.constraints().thisWith(it).stream())
                .filter(it -> it.score().isInfinity())
                .flatMap(it -> it.primary().primitives().stream())
                .filter(it -> it.agent().isStorage() && isInterrupted(it) && isStarted(it))
                .anyMatch(storage ->
                        needs.of(resource).stream().anyMatch(it -> it.of().contains(storage)));
    }

    private Stream<Resource> promotedPartners(Primitive resource) {
        return facts.constraints().thisWith(resource).stream()
                .filter(it -> it.score().isInfinity() && it.primaryRole() == Role.PROMOTED)
                .map(it -> it.primary());
    }

    private Stream<Primitive> withStartingDependencies(Primitive resource) {
        return Stream.concat(
                Stream.of(resource),
                needs.of(resource).stream()
                        .flatMap(it -> it.of().stream())
                        .filter(it -> !facts.isHealthy(it) && isStarted(it)));
    }

    private boolean isStarted(Primitive resource) {
        return !changes.all(resource, Task.START).isEmpty();
    }

    private boolean isInNeed(Primitive resource) {
        return !facts.isHealthy(resource)
                || facts.situation().of(facts.home(resource).orElseThrow()).isBeingEvacuated()
                || facts.situation().of(facts.home(resource).orElseThrow()).shuttingDown();
    }

    /// A failed live migration says nothing about the health of the resource.
    private boolean hasFailed(Primitive resource) {
        var activity = facts.of(resource);
        if (activity.blocked()) return true;
        return activity.failed() && !facts.hasFailedOnlyToMigrate(resource);
    }

    boolean mayMigrate(Primitive resource) {
        return resource.isMigratable();
    }

    /// The node that the scheduler has chosen.
    Optional<String> place(Primitive resource) {
        return schedule.explanation().choices(resource.id()).stream()
                .filter(choice -> choice.resource().equals(resource.id()))
                .flatMap(choice -> choice.place().stream())
                .map(node -> node.value())
                .findFirst();
    }

    static boolean allowsInterruption(Primitive resource) {
        String value = resource.meta("on-drain").orElse("");
        return value.equals("relocate") || value.equals("stop");
    }

    /// Whether the node exists only through a resource that is itself interrupted.
    private boolean isInside(Node home) {
        return home.connection().filter(this::isInterrupted).isPresent()
                || home.launcher().filter(this::isInterrupted).isPresent();
    }

    private boolean bundleIsInterrupted(Primitive resource) {
        if (!(resource.topIncludingBundle() instanceof Bundle bundle)) return false;
        for (var replica : bundle.replicas()) {
            var parts = new ArrayList<Primitive>(List.of(replica.container()));
            replica.address().ifPresent(parts::add);
            replica.connection().ifPresent(parts::add);
            replica.instance().ifPresent(parts::add);
            boolean mine = parts.contains(resource);
            parts.remove(resource);
            if (mine && parts.stream().anyMatch(this::isInterrupted)) return true;
        }
        return false;
    }

    private boolean isInterrupted(Primitive other) {
        return fate(other) instanceof ResourceFate.Interrupted;
    }

    /// It depends, perhaps through others, on a resource that is interrupted as its `on-drain` allows.
    boolean followsAllowedInterruption(Primitive resource, Set<Primitive> seen) {
        return seen.add(resource)
                && needs.of(resource).stream()
                        .filter(need ->
                                need.of().stream().filter(it -> !isUnavailable(it)).count()
                                        < need.atLeast())
                        .flatMap(need -> need.of().stream())
                        .filter(this::isInterrupted)
                        .anyMatch(it ->
                                allowsInterruption(it) || followsAllowedInterruption(it, seen));
    }

    /// It depends on such a resource, which the plan does not start.
    boolean needsWhatStaysDown(Primitive resource, Predicate<Primitive> counts) {
        return needs.of(resource).stream()
                .anyMatch(need ->
                        !need.of().isEmpty()
                                && need.of().stream()
                                        .allMatch(it -> counts.test(it) && !isStarted(it)));
    }

    /// A dependant is migrating or being looked for, so the boot waits for a later plan.
    boolean awaitsDependant(Primitive resource) {
        return facts.primitives().stream()
                .filter(it ->
                        facts.of(it).halfDone().isPresent()
                                || !facts.of(it).migration().toProbe().isEmpty())
                .flatMap(it -> needs.of(it).stream())
                .anyMatch(need -> need.of().contains(resource));
    }

    boolean hasLostDependency(Primitive resource) {
        return needs.of(resource).stream()
                .anyMatch(
                        need -> need.of().stream().noneMatch(facts::runs) && !need.of().isEmpty());
    }

    /// It needs a minimum of a set or a clone, and too few stay up. Pacemaker restarts no dependant for that.
    boolean hasLostMinimum(Primitive resource) {
        return needs.of(resource).stream()
                .filter(needs::isMinimum)
                .anyMatch(need ->
                        need.of().stream().filter(it -> !isUnavailable(it)).count()
                                < need.atLeast());
    }

    boolean followsLostMinimum(Primitive resource) {
        return needs.of(resource).stream()
                .flatMap(it -> it.of().stream())
                .anyMatch(it -> isInterrupted(it) && hasLostMinimum(it));
    }

    /// Whether a dependency becomes unavailable, and whether that is necessary in turn.
    private Optional<Necessity> dependency(Primitive resource) {
        var launcher = resource.launcher();
        if (launcher.isPresent() && isInterrupted(launcher.get()))
            return Optional.of(Necessity.HOST_RESTARTS);
        Optional<Necessity> planned = Optional.empty();
        for (var need : needs.of(resource)) {
            var lost = new ArrayList<Primitive>();
            // Beside one that boots, an alternative whose own start has to wait is of no help.
            boolean isAnyStarting = need.of().stream().anyMatch(this::isStarting);
            for (Primitive one : need.of())
                if (isUnavailable(one) || (isAnyStarting && !facts.runs(one))) lost.add(one);
            if (need.of().size() - lost.size() >= need.atLeast()) continue;
            boolean starts = lost.stream().anyMatch(this::isStarting);
            if (starts) return Optional.of(Necessity.DEPENDENCY_STARTS);
            if (lost.stream().anyMatch(this::isUnavoidablyGone))
                return Optional.of(Necessity.DEPENDENCY_GONE);
            boolean allPlanned = lost.stream().anyMatch(one -> necessity(one).isPresent());
            if (allPlanned && !mayMigrate(resource) && !hasMigratable(resource))
                planned = Optional.of(Necessity.DEPENDENCY_MOVES);
        }
        return planned;
    }

    private static boolean hasMigratable(Resource resource) {
        return resource.metaIsTrue("allow-migrate");
    }

    /// It is ordered after a promotion, and no promoted instance is left that it could use.
    private boolean hasLostPromoted(Primitive resource) {
        return needs.promotedFor(resource).stream()
                .anyMatch(clone ->
                        clone.children().stream()
                                .noneMatch(it ->
                                        facts.situation().of(it).role() == Role.PROMOTED
                                                && !facts.situation().of(it).failed()
                                                && it.primitives().stream()
                                                        .noneMatch(part ->
                                                                isInterrupted(part)
                                                                        && isUnavoidablyGone(part))
                                                && facts.situation().of(it).active().stream()
                                                        .anyMatch(node ->
                                                                node.attribute(
                                                                                        "master-"
                                                                                                + it
                                                                                                        .baseId())
                                                                                .isPresent()
                                                                        && facts.situation()
                                                                                .of(node)
                                                                                .isClean()
                                                                        && !facts.situation()
                                                                                .of(node)
                                                                                .shuttingDown())));
    }

    /// Interrupted or not running, whether it is about to start or not.
    private boolean isUnavailable(Primitive one) {
        if (isInterrupted(one)) return true;
        if (facts.of(one).blocked() || facts.of(one).failed()) return true;
        if (!facts.of(one).managed()
                && facts.home(one)
                        .filter(it -> facts.situation().of(it).shuttingDown())
                        .isPresent()) return true;
        return !facts.runs(one)
                && (isStarting(one) || !facts.of(one).managed() || place(one).isEmpty());
    }

    private boolean isStarting(Primitive one) {
        return !facts.runs(one) && isStarted(one);
    }

    /// A partner on another node, or on none, is not lost: the resource has been running without it. During a migration it has
    /// partners on both nodes.
    boolean hasLostPartner(Primitive resource) {
        for (Primitive other : facts.primitives()) {
            if (other == resource) continue;
            for (var rule : facts.constraints().colocations(other)) {
                boolean bound =
                        rule.score().equals(Score.INFINITY)
                                && rule.primary().includes(other)
                                && (rule.dependent() == resource
                                        || rule.dependent().isAncestorOf(resource));
                boolean together =
                        facts.home(other).equals(facts.home(resource))
                                || facts.home(resource)
                                        .filter(facts.of(other).active()::contains)
                                        .isPresent()
                                || (facts.home(other).isPresent()
                                        && facts.home(other).equals(arrival(resource)));
                if (bound && together && isUnavoidablyGone(other)) return true;
            }
        }
        return false;
    }

    private Optional<Node> arrival(Primitive resource) {
        return facts.of(resource).halfDone().map(move -> move.target());
    }

    /// Unavailable, and not because the plan chose so.
    private boolean isUnavoidablyGone(Primitive one) {
        if (!isUnavailable(one)) return false;
        return !isInterrupted(one)
                || necessity(one).filter(it -> it.origin() == Necessity.Origin.WORLD).isPresent();
    }

    private boolean isOrderedToStop(Primitive resource) {
        for (Ordering ordering : facts.constraints().orderings()) {
            if (!(ordering instanceof Ordering.Pair(_, var first, var then, var force))) continue;
            boolean asks =
                    force == Force.MANDATORY
                            && first.task().equals(Task.STOP)
                            && then.task().equals(Task.STOP)
                            && (then.resource() == resource
                                    || then.resource().isAncestorOf(resource));
            if (!asks) continue;
            var members = new ArrayList<Primitive>();
            first.resource().forEachPrimitive(members::add);
            if (members.stream().anyMatch(this::isInterrupted)) return true;
        }
        return false;
    }
}

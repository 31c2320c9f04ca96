package io.systole.random.continuity;

import io.systole.cib.Cib;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.NodeState;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.ExitCode;
import io.systole.model.LenientParser;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.drift.Difference;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.inventory.ClusterOptions.PlacementStrategy;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.status.InterpretedStatus;
import io.systole.scheduler.placement.need.StorageOutageFinder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the document says before anything is decided: what runs where, and in which condition.
final class DocumentFacts {
    private static final int SECONDS_TO_RETRY = 540;

    private final Situation situation;
    private final Constraints constraints;
    private final Set<Primitive> changed = new HashSet<>();
    private final List<Primitive> primitives = new ArrayList<>();

    private DocumentFacts(Situation situation) {
        this.situation = situation;
        this.constraints = Constraints.resolve(situation.inventory(), situation);
        for (Difference difference : Drift.detect(situation, Drift.Secrets.MASKED).differences())
            if (restarts(difference)) changed.add(difference.resource());
        for (Resource resource : situation.inventory().topLevel())
            resource.forEachPrimitive(primitives::add);
    }

    static DocumentFacts of(Cib cib, Instant now) {
        Situation plain = InterpretedStatus.read(Inventory.expand(cib, now, Policy.CONTINUITY));
        var outages = StorageOutageFinder.find(plain);
        return new DocumentFacts(
                outages.isEmpty()
                        ? plain
                        : InterpretedStatus.read(
                                Inventory.expand(cib, now, Policy.CONTINUITY), outages));
    }

    private static boolean restarts(Difference difference) {
        return switch (difference) {
            case Difference.AgentChanged _,
                    Difference.Replaced _,
                    Difference.CleanUp _,
                    Difference.RestartNeeded _,
                    Difference.StopNeeded _ ->
                    true;
            case Difference.ReloadNeeded _,
                    Difference.CheckNeeded _,
                    Difference.Inconclusive _,
                    Difference.Reschedule _,
                    Difference.Cancel _,
                    Difference.FailedConfirmation _,
                    Difference.ClearFailures _,
                    Difference.Unfence _ ->
                    false;
        };
    }

    Situation situation() {
        return situation;
    }

    Constraints constraints() {
        return constraints;
    }

    List<Primitive> primitives() {
        return primitives;
    }

    ResourceActivity of(Primitive resource) {
        return situation.of(resource);
    }

    /// Where it serves its users: during a migration, on the source.
    Optional<Node> home(Primitive resource) {
        return situation.of(resource).isActive()
                ? situation.currentNode(resource)
                : Optional.empty();
    }

    boolean runs(Primitive resource) {
        return home(resource).isPresent() && of(resource).role().above(Role.STOPPED);
    }

    /// It runs without a failure on a node that answers.
    boolean isHealthy(Primitive resource) {
        return runs(resource)
                && !of(resource).failed()
                && isReachable(home(resource).orElseThrow());
    }

    /// Whether it may need the place of another resource, or another one its place.
    boolean competesForRoom(Primitive resource) {
        return situation.inventory().options().placement() != PlacementStrategy.DEFAULT
                || resource.lineage().stream()
                        .flatMap(it ->
                                Stream.concat(
                                        constraints.thisWith(it).stream(),
                                        constraints.withThis(it).stream()))
                        .anyMatch(it -> it.score().isMinusInfinity());
    }

    boolean hasFailedOnlyToMigrate(Primitive resource) {
        var failures =
                situation.failedOperations().stream()
                        .filter(failure -> failure.resource() == resource)
                        .map(failure -> failure.entry().task())
                        .toList();
        return !failures.isEmpty() && failures.stream().allMatch(TaskName::isMigration);
    }

    /// After a failed post-copy migration the guest may be paused forever, and its agent can't tell.
    boolean mayBeIncompleteCopy(Primitive resource) {
        return usesPostCopy(resource)
                && situation.failedOperations().stream()
                        .anyMatch(it ->
                                it.resource() == resource
                                        && it.entry().task().equals(Task.MIGRATE_TO));
    }

    boolean usesPostCopy(Primitive resource) {
        return situation
                .parameters(resource, Optional.empty())
                .getOrDefault("migrate_options", "")
                .contains("--postcopy");
    }

    /// A shutdown waits for three failed migrations, or for one until its time runs out.
    boolean hasUsedUpItsMigrations(Primitive resource, Node home) {
        var failedTo = new HashMap<String, Integer>();
        for (OperationHistory history : situation.histories()) {
            if (history.resource() != resource) continue;
            for (HistoryEntry entry : history.record().entries()) {
                boolean reportsFailure = entry.isProbe() || entry.exitCode() != ExitCode.OK;
                if (reportsFailure && entry.note() instanceof Note.MigrationFailures(int inARow))
                    failedTo.merge(
                            entry.attribute("migrate_target", history.node().name().value()),
                            inARow,
                            Math::max);
            }
        }
        long since = LenientParser.integer(home.attribute("shutdown").orElse("")).orElse(0);
        boolean isLate = situation.now().getEpochSecond() - since >= SECONDS_TO_RETRY;
        return failedTo.values().stream().mapToInt(it -> it).sum() >= (isLate ? 1 : 3);
    }

    boolean isChanged(Primitive resource) {
        return changed.contains(resource);
    }

    /// Whether it really runs on more than one node; a half-done or finished migration does not count.
    boolean isActiveTwice(Primitive resource) {
        var activity = of(resource);
        var real = new HashSet<>(activity.active());
        real.removeAll(activity.migrations().leftovers());
        activity.halfDone().ifPresent(move -> real.remove(move.target()));
        return real.size() > 1;
    }

    /// It has left a drained node for one that must be fenced, so it can neither stay nor return.
    boolean isSentToDoomedNode(Primitive resource) {
        return of(resource)
                .halfDone()
                .filter(it ->
                        situation.of(it.source()).isDrained()
                                && !situation.of(it.target()).isClean())
                .isPresent();
    }

    boolean isNotWanted(Primitive resource) {
        if (situation.inventory().options().stopAll() || resource.isRemoved()) return true;
        if (isBannedByTicket(resource)) return true;
        for (Resource at = resource; at != null; at = at.parent().orElse(null))
            if (at.options().targetRole() == Role.STOPPED || at.targetRole() == Role.STOPPED)
                return true;
        return false;
    }

    private boolean isBannedByTicket(Primitive resource) {
        return constraints.ticketEffects().stream()
                .anyMatch(effect -> effect.resource() == resource);
    }

    boolean isWithoutQuorum(Primitive resource) {
        if (situation.quorate()) return false;
        return switch (situation.inventory().options().noQuorum()) {
            case STOP, DEMOTE, FENCE -> true;
            case FREEZE, IGNORE -> false;
        };
    }

    /// Whether the node is a member and its controller is online, whatever is assumed about its resources.
    boolean isReachable(Node node) {
        if (!situation.of(node).online()) return false;
        return node.isPacemakerRemote()
                || situation.inventory().cib().status().nodes().stream()
                        .filter(state -> state.name().filter(node.name()::isSame).isPresent())
                        .anyMatch(DocumentFacts::isControllerOnline);
    }

    private static boolean isControllerOnline(NodeState state) {
        String value = state.attribute("crmd").orElse("offline");
        boolean up = value.equalsIgnoreCase("online") || LenientParser.atLeast(value, 0) > 0;
        return up && state.attribute("join").filter("member"::equals).isPresent();
    }

    /// Whether the node has been evacuated long enough: a stop failed there, for which it is to be fenced, and the first resource
    /// to leave after that did so longer ago than `evacuate-before-fencing` allows. If one has failed to leave, the time
    /// counts from the failed stop.
    boolean hadTimeToLeave(Node node) {
        var inventory = situation.inventory();
        var limit = inventory.options().evacuateBeforeFencing();
        long latest = inventory.now().minus(limit).getEpochSecond();
        return situation.failedOperations().stream()
                .filter(failure -> failure.node() == node)
                .filter(failure -> failure.entry().task().equals(Task.STOP))
                .mapToLong(failure -> failure.entry().lastChange())
                .anyMatch(since ->
                        departures(node)
                                .filter(it -> it.lastChange() >= since)
                                .anyMatch(it ->
                                        (it.hasFailed() ? since : it.lastChange()) <= latest));
    }

    /// The operations by which resources left the node live, or tried to.
    private Stream<HistoryEntry> departures(Node node) {
        return situation.inventory().cib().status().nodes().stream()
                .flatMap(state -> state.resources().stream())
                .flatMap(history -> history.entries().stream())
                .filter(entry -> entry.task().isMigration())
                .filter(entry ->
                        entry.attribute("migrate_source").filter(node.name()::isSame).isPresent());
    }

    /// Whether a lost node must be fenced before the resource may run elsewhere.
    boolean mustBeFenced(Primitive resource) {
        return situation.inventory().options().fencingEnabled()
                && resource.options().requires().needsFencing();
    }
}

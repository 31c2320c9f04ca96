package io.systole.transition;

import io.systole.model.LenientParser;
import io.systole.model.Task;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Limits how many live migrations run at once on each node, by the transition's `migration-limit`.
///
/// A migration counts on its source and on its target, from the start of `migrate_to` to the end of `migrate_from`.
/// `migrate_from` is never delayed, because the VM is already on its way.
public final class MigrationLimit {
    private record Route(String from, String to) {
        boolean touches(String node) {
            return from.equals(node) || to.equals(node);
        }
    }

    /// Identifies a migration. Clone instances may have the same id, but then they leave different nodes.
    private record MigratingResource(String resource, Route route) {}

    /// The limit for each node; 0 means no limit.
    private final int perNode;

    private final Map<MigratingResource, Route> underWay = new LinkedHashMap<>();

    private MigrationLimit(int perNode) {
        this.perNode = perNode;
    }

    /// Returns the limit in the graph's header, or an unlimited one if the header has none.
    public static MigrationLimit of(TransitionGraph graph) {
        return new MigrationLimit(
                graph.header("migration-limit")
                        .map(text -> LenientParser.atLeast(text, 0))
                        .orElse(0));
    }

    public static MigrationLimit none() {
        return new MigrationLimit(0);
    }

    /// Whether the step may begin.
    public boolean admits(Step step) {
        Optional<Route> route = route(step);
        if (route.isEmpty()) return true;
        return step.operation().equals(Task.MIGRATE_FROM)
                || perNode <= 0
                || (count(route.get().from()) < perNode && count(route.get().to()) < perNode);
    }

    /// Counts the step if it is a migration, even beyond the limit.
    public void take(Step step) {
        route(step)
                .ifPresent(
                        route -> underWay.put(new MigratingResource(resource(step), route), route));
    }

    /// Records the end of a step. A migration stops counting when its `migrate_from` has ended, or its `migrate_to` has
    /// failed.
    public void ended(Step step, boolean succeeded) {
        boolean isOver =
                step.operation().equals(Task.MIGRATE_FROM)
                        || (!succeeded && step.operation().equals(Task.MIGRATE_TO));
        if (isOver)
            route(step)
                    .ifPresent(
                            route -> underWay.remove(new MigratingResource(resource(step), route)));
    }

    private long count(String node) {
        return underWay.values().stream().filter(route -> route.touches(node)).count();
    }

    private static Optional<Route> route(Step step) {
        if (!step.operation().equals(Task.MIGRATE_TO)
                && !step.operation().equals(Task.MIGRATE_FROM)) return Optional.empty();
        return Optional.of(
                new Route(
                        step.meta("migrate_source").orElse(""),
                        step.meta("migrate_target").orElse("")));
    }

    private static String resource(Step step) {
        return step.resource().map(Step.ResourceName::id).orElse("");
    }
}

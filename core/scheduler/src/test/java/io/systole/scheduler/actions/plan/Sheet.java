package io.systole.scheduler.actions.plan;

import static io.systole.clusters.SmallCluster.dummy;

import io.systole.clusters.SmallCluster;
import io.systole.model.Interval;
import io.systole.model.TaskName;
import io.systole.scheduler.PlacedCluster;
import io.systole.scheduler.Stages;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A plan draft for tests. No operation is configured, and every action with a node can run unless it is forbidden.
public final class Sheet {
    public final PlacedCluster cluster;
    public final PlanDraft draft;
    private final Set<String> unmanaged = new HashSet<>();
    private final Set<String> impossible = new HashSet<>();

    private Sheet(SmallCluster cluster) {
        this.cluster = Stages.place(cluster);
        this.draft =
                new PlanDraft(
                        this.cluster.inventory().all().size(), new Plain(), this::updateRunnable);
    }

    public static Sheet of(SmallCluster cluster) {
        return new Sheet(cluster);
    }

    /// Two nodes, and primitives of these names that are not active anywhere.
    public static Sheet with(String... resources) {
        var cluster = new SmallCluster("n1", "n2");
        for (String resource : resources) cluster.resource(dummy(resource));
        return new Sheet(cluster);
    }

    public Planning planning() {
        var drift = Drift.detect(cluster.situation(), Drift.Secrets.MASKED);
        return new Planning(
                cluster.situation(), cluster.constraints(), drift, cluster.assignment(), draft);
    }

    public Resource resource(String id) {
        return cluster.resource(id);
    }

    public Node node(String name) {
        return cluster.inventory().node(name).orElseThrow();
    }

    public void unmanage(String resource) {
        unmanaged.add(resource);
    }

    /// Actions with this key can't run from now on.
    public void forbid(String key) {
        impossible.add(key);
    }

    public Action required(String resource, TaskName task, String node) {
        return draft.obtain(resource(resource), task, node(node), Necessity.REQUIRED);
    }

    public Action optional(String resource, TaskName task, String node) {
        return draft.obtain(resource(resource), task, node(node), Necessity.OPTIONAL);
    }

    public Action somewhere(String resource, TaskName task) {
        return draft.obtain(resource(resource), task, Optional.empty(), Necessity.OPTIONAL);
    }

    private void updateRunnable(Action action) {
        action.setRunnable(action.node().isPresent() && !impossible.contains(action.key()));
    }

    private final class Plain implements PlanDraft.Details {
        @Override
        public Map<String, String> metaOf(
                Resource resource, TaskName task, Interval interval, String key) {
            return interval.isRecurring()
                    ? Map.of("interval", Long.toString(interval.millis()))
                    : Map.of();
        }

        @Override
        public Map<String, String> parametersOf(Action action, Node node) {
            return Map.of();
        }

        @Override
        public boolean isManaged(Resource resource) {
            return !unmanaged.contains(resource.id());
        }

        @Override
        public Action.Prerequisite prerequisiteOf(Resource resource, TaskName task) {
            return Action.Prerequisite.NOTHING;
        }
    }
}

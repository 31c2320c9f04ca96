package io.systole.scheduler.placement.assignment;

import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.MergeSort;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import io.systole.scheduler.placement.decision.ScoreLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Places a bundle: first the containers, like the instances of a clone, then the address, the connection and the inner
/// resource of each replica.
///
/// A second call for the same bundle repeats these steps, as in Pacemaker, but the parts stay where they are.
final class BundleAssigner {
    private final AssignmentContext context;
    private final AssignmentBuilder builder;
    private final InstanceAssigner instances;

    BundleAssigner(AssignmentContext context, InstanceAssigner instances) {
        this.context = context;
        this.builder = context.builder;
        this.instances = instances;
    }

    /// Places all parts of the bundle.
    ///
    /// @param wanted a node that a part takes if its score is as high as the best
    /// @return always empty, because a bundle has no node of its own
    Optional<Node> assign(Bundle bundle, Optional<Node> wanted, AssignmentMode mode) {
        builder.begin(bundle);
        // Record the scores for the score output.
        builder.noteScores(ScoreLine.Stage.BUNDLE, bundle);
        List<Resource> containers = new ArrayList<>();
        for (Bundle.Replica replica : bundle.replicas()) containers.add(replica.container());
        containers = MergeSort.sorted(containers, context.instanceOrder());
        instances.assign(bundle, containers, /* total= */ containers.size(), bundle.perHost());
        // Placing an instance would place its whole clone first, unless that clone is marked as
        // being placed.
        bundle.inner().ifPresent(builder::begin);
        for (Bundle.Replica replica : bundle.replicas()) assignParts(replica, wanted, mode);
        bundle.inner().ifPresent(builder::end);
        bundle.inner().ifPresent(inner -> assignInner(inner, bundle, wanted, mode));
        builder.end(bundle);
        builder.markAssigned(bundle);
        return Optional.empty();
    }

    /// Places the address, the connection and the inner instance of a replica whose container is placed.
    private void assignParts(Bundle.Replica replica, Optional<Node> wanted, AssignmentMode mode) {
        replica.address().ifPresent(address -> context.assign(address, wanted, mode));
        Primitive connection = replica.connection().orElse(null);
        if (connection != null) {
            builder.node(replica.container())
                    .filter(Node::isPacemakerRemote)
                    .flatMap(Node::connection)
                    .ifPresent(outer -> colocate(connection, outer));
            context.assign(connection, wanted, mode);
        }
        if (replica.instance().isEmpty() || replica.node().isEmpty()) return;
        restrictTo(replica.node().get(), replica.instance().get());
        context.assign(replica.instance().get(), replica.node(), mode);
    }

    /// If a container runs on a remote node, the connection into it must run where that node's own connection runs.
    private void colocate(Primitive connection, Primitive outer) {
        String id = "#replica-remote-with-host-remote";
        context.partners.add(
                Colocation.implied(id, connection, outer, Score.INFINITY, /* influence= */ true));
    }

    /// Confines an inner instance to the node that its container provides. It gets INFINITY there, unless it has reached
    /// its `migration-threshold` on that node.
    private void restrictTo(Node inside, Primitive instance) {
        NodeScores scores = builder.scores(instance);
        for (Node node : scores.nodes()) {
            if (node != inside) scores.ban(node, Cause.BUNDLE, /* detail= */ "");
            else if (!hasFailedTooOften(instance, node))
                scores.set(node, Score.INFINITY, Cause.BUNDLE, /* detail= */ "");
        }
    }

    /// Whether the instance has reached its `migration-threshold` on the node. A threshold of 0 means no limit.
    private boolean hasFailedTooOften(Primitive instance, Node node) {
        int threshold = instance.options().migrationThreshold();
        if (threshold == 0 || context.situation.of(instance).failureIgnored()) return false;
        int failures = context.situation.failCount(instance, node);
        return failures > 0 && failures >= threshold;
    }

    /// Places the inner clone, on the bundle's own nodes only. Its instances already have their nodes, so this mainly
    /// chooses their roles.
    private void assignInner(
            Clone inner, Bundle bundle, Optional<Node> wanted, AssignmentMode mode) {
        NodeScores scores = builder.scores(inner);
        for (Node node : scores.nodes()) {
            boolean own =
                    bundle.replicas().stream()
                            .anyMatch(replica -> replica.node().filter(node::equals).isPresent());
            scores.set(
                    node, own ? Score.ZERO : Score.MINUS_INFINITY, Cause.BUNDLE, /* detail= */ "");
        }
        context.assign(inner, wanted, mode);
    }
}

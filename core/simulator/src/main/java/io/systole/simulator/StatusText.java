package io.systole.simulator;

import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.FailureSummary;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.placement.observe.ObservedCluster;
import io.systole.scheduler.placement.observe.ResourceStatus;
import io.systole.scheduler.placement.observe.VisibleAttributes;
import java.util.List;
import java.util.stream.Collectors;

/// Prints the cluster status as Pacemaker's tools do: first the nodes in an unusual state, then the others in lists, then the
/// resources.
final class StatusText {
    private final IndentedList out;

    private StatusText(IndentedList out) {
        this.out = out;
    }

    /// Prints the status into the list that is currently open.
    static void print(ObservedCluster status, IndentedList out) {
        var text = new StatusText(out);
        if (!status.nodes().isEmpty()) {
            out.open("Node List");
            text.printNodes(status.nodes());
            out.close();
            out.blank();
        }
        out.open("Full List of Resources");
        if (status.resources().isEmpty()) out.item("No resources");
        status.resources().forEach(text::print);
        out.close();
    }

    private void printNodes(List<NodeStatus> nodes) {
        for (NodeStatus node : nodes) if (!node.isPlain()) out.item(node.describe());
        for (NodeStatus.Kind kind : NodeStatus.Kind.values()) {
            printPlain("Online", nodes, kind, NodeStatus.State.ONLINE);
            // An offline guest node is not listed, because its VM is.
            if (kind != NodeStatus.Kind.GUEST)
                printPlain("OFFLINE", nodes, kind, NodeStatus.State.OFFLINE);
        }
    }

    private void printPlain(
            String label, List<NodeStatus> nodes, NodeStatus.Kind kind, NodeStatus.State state) {
        String names =
                nodes.stream()
                        .filter(node ->
                                node.isPlain() && node.kind() == kind && node.state() == state)
                        .map(NodeStatus::name)
                        .map(NodeName::value)
                        .collect(Collectors.joining(" "));
        if (names.isEmpty()) return;
        String prefix =
                switch (kind) {
                    case CLUSTER -> "";
                    case REMOTE -> "Remote";
                    case GUEST -> "Guest";
                };
        out.item(prefix + label + ": [ " + names + " ]");
    }

    private void print(ResourceStatus resource) {
        switch (resource) {
            case ResourceStatus.Single single -> out.item(single.describe());
            case ResourceStatus.Group group -> print(group.describe(), group.members());
            case ResourceStatus.Bundle bundle -> print(bundle.describe(), bundle.replicas());
            case ResourceStatus.Clone clone -> {
                out.open(clone.describe());
                clone.instances().forEach(this::print);
                clone.tallies().forEach(tally -> out.item(tally.describe()));
                out.close();
            }
        }
    }

    private void print(String title, List<ResourceStatus.Single> parts) {
        out.open(title);
        parts.forEach(this::print);
        out.close();
    }

    static void printAttributes(List<VisibleAttributes> attributes, IndentedList out) {
        if (attributes.isEmpty()) return;
        out.blank();
        out.open("Node Attributes");
        for (VisibleAttributes node : attributes) {
            out.open("Node: " + node.node());
            node.lines().forEach(line -> out.item(line.describe()));
            out.close();
        }
        out.close();
    }

    static void printFailures(FailureSummary failures, IndentedList out) {
        if (!failures.counts().isEmpty()) {
            out.blank();
            out.open("Migration Summary");
            for (FailureSummary.OnNode node : failures.counts()) {
                out.open("Node: " + node.node());
                node.counts().forEach(count -> out.item(count.describe()));
                out.close();
            }
            out.close();
        }
        if (!failures.operations().isEmpty()) {
            out.blank();
            out.open("Failed Resource Actions");
            failures.operations().forEach(operation -> out.item(operation.describe()));
            out.close();
        }
    }
}

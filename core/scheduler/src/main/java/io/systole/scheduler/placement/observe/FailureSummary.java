package io.systole.scheduler.placement.observe;

import io.systole.model.NodeName;
import io.systole.model.Score;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The fail counts and failed operations of a cluster, for display.
public record FailureSummary(List<OnNode> counts, List<Operation> operations) {
    public FailureSummary {
        counts = List.copyOf(counts);
        operations = List.copyOf(operations);
    }

    public record OnNode(NodeName node, List<Count> counts) {
        public OnNode {
            counts = List.copyOf(counts);
        }
    }

    /// The failures of one resource on one node.
    ///
    /// @param threshold the fail count at which the resource must leave the node
    /// @param last the time of the last failure, formatted
    public record Count(String resource, Score threshold, Score failures, Optional<String> last) {
        public String describe() {
            return resource
                    + ": migration-threshold="
                    + threshold
                    + " fail-count="
                    + failures
                    + last.map(time -> " last-failure='" + time + "'").orElse("");
        }
    }

    /// A failed operation.
    ///
    /// @param answer the text of the exit code
    /// @param details `call=7, status='Done', …`, in the order in which they are shown
    public record Operation(
            String key, String node, String answer, int exitCode, List<Detail> details) {
        public Operation {
            details = List.copyOf(details);
        }

        public String describe() {
            return key
                    + " on "
                    + node
                    + " '"
                    + answer
                    + "' ("
                    + exitCode
                    + "): "
                    + details.stream().map(Detail::describe).collect(Collectors.joining(", "));
        }
    }

    public record Detail(String name, String value, boolean quoted) {
        String describe() {
            return quoted ? name + "='" + value + "'" : name + "=" + value;
        }
    }
}

package io.systole.scheduler.result.explain;

import io.systole.model.NodeName;
import java.util.List;

/// The answer to `systole why` for one primitive: its outcome in the plan, and the causes.
public record Why(Outcome outcome, List<Cause> causes) {
    public Why {
        causes = List.copyOf(causes);
    }

    public String resource() {
        return outcome.resource();
    }

    /// Returns the outcome as one sentence.
    public String what() {
        return ChangeText.render(outcome);
    }

    /// Returns the causes as sentences, each followed by its own causes.
    public List<String> because() {
        return Cause.sentences(causes);
    }

    /// Whether the resource is on this node before or after the plan. This distinguishes the instances of a clone.
    public boolean concerns(NodeName node) {
        return outcome.before().contains(node) || outcome.after().contains(node);
    }
}

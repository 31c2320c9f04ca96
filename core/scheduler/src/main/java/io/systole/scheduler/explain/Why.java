package io.systole.scheduler.explain;

import io.systole.model.NodeName;
import java.util.List;

/// The answer to "why?": what happens to a resource, and from what that follows.
public record Why(Outcome outcome, List<Cause> causes) {
    public Why {
        causes = List.copyOf(causes);
    }

    public String resource() {
        return outcome.resource();
    }

    /// One sentence.
    public String what() {
        return ChangeText.render(outcome);
    }

    /// Sentences, each followed by its own reasons.
    public List<String> because() {
        return Cause.sentences(causes);
    }

    /// Tells the instances of a clone apart.
    public boolean concerns(NodeName node) {
        return outcome.before().contains(node) || outcome.after().contains(node);
    }
}

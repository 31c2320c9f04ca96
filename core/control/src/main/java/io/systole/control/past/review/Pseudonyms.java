package io.systole.control.past.review;

import io.systole.model.NodeName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Anonymizes a [Review] by numbering its resources and hosts. Free text can't be cleared of names reliably, so it is left out.
final class Pseudonyms {
    private final Map<String, String> resources = new HashMap<>();
    private final Map<NodeName, NodeName> hosts = new HashMap<>();

    Review in(Review review) {
        return new Review(
                review.from(),
                review.until(),
                review.decisions(),
                review.resources().stream().map(this::resource).toList(),
                review.interruptions().stream().map(this::in).toList());
    }

    private PastInterruption in(PastInterruption it) {
        return new PastInterruption(
                resource(it.resource()),
                host(it.host()),
                it.began(),
                it.onlyPlanned(),
                it.end().map(end -> new PastInterruption.End(end.at(), host(end.host()))),
                it.accuracy(),
                in(it.diagnosis()));
    }

    private InterruptionAssessment in(InterruptionAssessment it) {
        InterruptionOrigin origin = it.origin();
        return new InterruptionAssessment(
                it.kind(),
                new InterruptionOrigin(
                        origin.trigger(),
                        resource(origin.resource()),
                        host(origin.host()),
                        /* rules= */ List.of()),
                it.continuity(),
                /* input= */ "",
                /* because= */ List.of());
    }

    private String resource(String name) {
        return resources.computeIfAbsent(name, _ -> "resource-" + (resources.size() + 1));
    }

    private NodeName host(NodeName name) {
        return hosts.computeIfAbsent(name, _ -> new NodeName("host-" + (hosts.size() + 1)));
    }
}

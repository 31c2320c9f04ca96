package io.systole.control.past.review;

import java.time.Instant;
import java.util.List;

/// The result of `systole review`: the interruptions that a series of saved scheduler inputs shows.
///
/// @param resources     all that ran at some time, without clones and fence devices
/// @param interruptions the oldest first
/// @param decisions the number of saved inputs
public record Review(
        Instant from,
        Instant until,
        int decisions,
        List<String> resources,
        List<PastInterruption> interruptions) {
    public Review {
        resources = List.copyOf(resources);
        interruptions = List.copyOf(interruptions);
    }

    /// Returns the interruptions of a kind that are known to have happened.
    public List<PastInterruption> happened(InterruptionAssessment.Kind kind) {
        return interruptions.stream()
                .filter(it -> !it.onlyPlanned() && it.diagnosis().kind() == kind)
                .toList();
    }

    /// Returns a copy with numbers for resources and hosts, and without any other text of the cluster.
    public Review anonymous() {
        return new Pseudonyms().in(this);
    }
}

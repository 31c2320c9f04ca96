package io.systole.control.review;

import io.systole.model.NodeName;
import java.util.List;

/// Where and how an interruption began.
///
/// @param resource the interrupted one, or one that it depends on
/// @param host     where the trigger happened
/// @param rules    ids of the constraints by which it reached the interrupted resource
public record InterruptionOrigin(
        InterruptionTrigger trigger, String resource, NodeName host, List<String> rules) {
    public InterruptionOrigin {
        rules = List.copyOf(rules);
    }
}

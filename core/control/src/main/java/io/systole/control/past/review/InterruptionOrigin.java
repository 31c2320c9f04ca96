package io.systole.control.past.review;

import io.systole.model.NodeName;
import java.util.List;

/// The root cause of a past interruption: the trigger, and the resource and host at which it happened.
///
/// @param resource the interrupted resource, or one of its dependencies
/// @param host     where the trigger happened
/// @param rules    ids of the constraints through which the trigger affected the interrupted resource
public record InterruptionOrigin(
        InterruptionTrigger trigger, String resource, NodeName host, List<String> rules) {
    public InterruptionOrigin {
        rules = List.copyOf(rules);
    }
}

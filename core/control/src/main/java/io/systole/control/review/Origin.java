package io.systole.control.review;

import io.systole.model.NodeName;
import java.util.List;

/// Where and how an interruption began.
///
/// @param resource the interrupted one, or one that it depends on
/// @param host     where the trigger happened
/// @param rules    ids of the constraints by which it reached the interrupted resource
public record Origin(Trigger trigger, String resource, NodeName host, List<String> rules) {
    public Origin {
        rules = List.copyOf(rules);
    }
}

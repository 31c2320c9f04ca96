package io.systole.simulator.audit;

import io.systole.simulator.remedy.Goal;
import java.util.List;

/// The effect of one simulated event on one resource.
///
/// @param root the resource at which the interruption begins
/// @param rules the constraints through which it spreads
/// @param goal what a fix must achieve for this resource
record AffectedResource(
        EventImpact trial,
        String resource,
        String root,
        String because,
        List<String> rules,
        Goal goal) {}

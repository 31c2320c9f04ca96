package io.systole.scheduler;

import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.plan.ActionPlan;

/// A possible plan, and its impact.
///
/// @param analysis of the plan without its optional orders
record CandidatePlan(Assignment assignment, ActionPlan plan, ImpactAnalysis analysis) {}

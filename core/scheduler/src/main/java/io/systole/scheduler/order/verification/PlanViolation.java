package io.systole.scheduler.order.verification;

import io.systole.model.NodeName;
import io.systole.transition.Step;

/// A harmful step that [PlanVerifier] has found in a transition graph. The harm may occur only in some order of the steps, or
/// after another step has failed.
public sealed interface PlanViolation {
    /// Returns the step that does the harm.
    Step step();

    /// The step stops or demotes a resource while another one needs it.
    record TakenAway(Step step, String user, NodeName node, String constraint)
            implements PlanViolation {}

    /// The step starts, promotes or migrates a resource before its dependency `needed` is ready for it on `node`.
    record NotReady(Step step, String needed, boolean promoted, NodeName node, String constraint)
            implements PlanViolation {}

    /// The step starts a resource that may be active on `other` at the same time.
    record ActiveTwice(Step step, NodeName other) implements PlanViolation {}

    /// The step stops a VM as a leftover on the only host whose hypervisor runs it.
    record GuestTakenForLeftover(Step step) implements PlanViolation {}

    /// The step starts a VM from a definition that is known to be outdated.
    record Outdated(Step step) implements PlanViolation {}

    /// Returns a description such as `the stop of storage on kvm2 may come while db runs on kvm2 and needs it
    /// (storage-then-db)`.
    default String words() {
        String when =
                switch (this) {
                    case TakenAway(_, var user, var node, var constraint) ->
                            "while %s runs on %s and needs it (%s)"
                                    .formatted(user, node, constraint);
                    case NotReady(_, var needed, var promoted, var node, var constraint) ->
                            "before %s is %s for it on %s (%s)"
                                    .formatted(
                                            needed,
                                            promoted ? "promoted" : "ready",
                                            node,
                                            constraint);
                    case GuestTakenForLeftover _ ->
                            "as a clean-up, while the hypervisor runs its only guest there";
                    case Outdated _ -> "while its definition there is outdated";
                    case ActiveTwice(_, var other) -> "while it is active on " + other;
                };
        return "the %s of %s on %s may come %s"
                .formatted(
                        step().operation(),
                        step().resource().orElseThrow().id(),
                        step().target().orElseThrow().name(),
                        when);
    }
}

package io.systole.control.past.review;

import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ResourceChange.Verb;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.ResourceImpact;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reconstructs the scheduler's decision for a saved input, to explain the interruptions that followed. The plan is computed on
/// demand, because most inputs lead to no interruption.
///
/// An input does not show which scheduler read it. If the input names the policy `continuity`, an interruption is first looked up
/// in that policy's plan, and then in the plan by Pacemaker's rules.
final class PastPlan {
    /// The text that `crm_report` writes in place of a secret.
    private static final String MASK = "****";

    /// A plan for the input.
    ///
    /// @param trial the replay under `continuity`, which shows whether an interruption was avoidable
    private record Decision(Schedule schedule, ImpactReport impact, ContinuitySimulation trial) {}

    private final SavedInput input;
    private final Histories histories;

    /// The resources that are interrupted already at the time of this input.
    private final Map<String, InterruptionAssessment> down;

    /// The outages that have not begun, but were in the same plans as the outages in `down`, by resource.
    private final Map<String, InterruptionAssessment> unfinished;

    private @Nullable Decision pacemakerDecision;
    private @Nullable Decision underContinuity;

    PastPlan(SavedInput first) {
        this(
                first,
                new Histories(first.document()),
                /* down= */ Map.of(),
                /* unfinished= */ Map.of());
    }

    private PastPlan(
            SavedInput input,
            Histories histories,
            Map<String, InterruptionAssessment> down,
            Map<String, InterruptionAssessment> unfinished) {
        this.unfinished = unfinished;
        this.input = input;
        this.histories = histories;
        this.down = down;
    }

    /// Returns the plan of the next input. A transition may be aborted after its first stops, so that a later plan makes
    /// the remaining stops. These stops keep their assessment from the first plan, because `continuity` would never have
    /// reached the later input.
    ///
    /// @param downThen the resources that are interrupted at the time of `next`
    PastPlan followedBy(
            SavedInput next, Histories itsHistories, Map<String, InterruptionAssessment> downThen) {
        // The inputs whose plans have begun an interruption that still lasts. If this input is
        // among them, its plan has been computed, and its other outages are still to come.
        var openInputs = downThen.values().stream().map(InterruptionAssessment::input).toList();
        var stillToCome = new HashMap<>(unfinished);
        if (pacemakerDecision != null && openInputs.contains(input.name()))
            for (Outage outage : pacemakerDecision.impact().outages())
                if (!downThen.containsKey(outage.resource()))
                    stillToCome.put(outage.resource(), assessment(pacemakerDecision, outage));
        // Forget the outages that have begun by now, and those of plans whose interruptions are
        // over.
        stillToCome
                .entrySet()
                .removeIf(it ->
                        downThen.containsKey(it.getKey())
                                || !openInputs.contains(it.getValue().input()));
        return new PastPlan(next, itsHistories, downThen, stillToCome);
    }

    SavedInput input() {
        return input;
    }

    /// Returns the assessment if the plan interrupts the resource.
    Optional<InterruptionAssessment> assessment(String resource) {
        return continuityDecision()
                .flatMap(it -> assessment(it, resource))
                .or(() -> assessment(pacemakerDecision(), resource));
    }

    private Optional<InterruptionAssessment> assessment(Decision plan, String resource) {
        return plan.impact().outages().stream()
                .filter(it -> it.resource().equals(resource))
                .findFirst()
                .map(it -> assessment(plan, it));
    }

    /// Whether the input names `continuity`, and that policy does not interrupt the resource.
    boolean sparesUnderOwnPolicy(String resource) {
        return continuityDecision().filter(it -> assessment(it, resource).isEmpty()).isPresent();
    }

    /// Returns the decision of `continuity`, if the input names that policy.
    private Optional<Decision> continuityDecision() {
        var original = pacemakerDecision().schedule().input();
        if (underContinuity == null
                && Scheduler.policyOf(original.cib(), input.at())
                        .equals(Optional.of(Policy.CONTINUITY))) {
            var schedule =
                    new Schedule.Input(
                                    original.cib(),
                                    original.now(),
                                    Policy.CONTINUITY,
                                    original.isLive())
                            .schedule();
            underContinuity =
                    new Decision(schedule, schedule.impact(), pacemakerDecision().trial());
        }
        return Optional.ofNullable(underContinuity);
    }

    Optional<NodeName> migrationTarget(String resource) {
        return pacemakerDecision().impact().live().stream()
                .filter(it -> it.resource().equals(resource))
                .findFirst()
                .map(ResourceImpact.Live::to);
    }

    /// Whether a recorded start had no stop before it. There are two cases: a reload is recorded as a start, and a migration that
    /// was cut short may be finished by a start on the host where the VM already runs.
    boolean startsWithoutStop(String resource) {
        if (histories
                .reachedTarget(resource)
                .filter(it ->
                        plansOperation(resource, Task.START, it)
                                && !plansOperation(resource, Task.STOP, it))
                .isPresent()) return true;
        return explanation().outcomes(resource).stream()
                .anyMatch(it -> it.is(Verb.RELOAD) && !it.disturbed());
    }

    /// Returns the target of a migration that was cut short, if the plan overlooks that the resource runs there. The target may
    /// still have records of an earlier migration. Pacemaker's rules can mistake these records for the end of the present
    /// migration, and then start the resource a second time. Such a plan stops the resource on the source, but neither stops it
    /// on the target nor finishes the migration. The result is empty if the input names `continuity`.
    Optional<NodeName> overlookedTarget(String resource, NodeName source) {
        return histories
                .staleTarget(resource, source)
                .filter(_ ->
                        plansOperation(resource, Task.STOP, source)
                                && continuityDecision().isEmpty())
                .filter(it ->
                        !plansOperation(resource, Task.STOP, it)
                                && !plansOperation(resource, Task.MIGRATE_FROM, it));
    }

    private boolean plansOperation(String resource, Task task, NodeName host) {
        return pacemakerDecision().schedule().graph().steps().stream()
                .filter(step -> step.operation().equals(task))
                .filter(step -> step.resource().filter(it -> it.id().equals(resource)).isPresent())
                .anyMatch(step -> step.target().filter(it -> host.isSame(it.name())).isPresent());
    }

    /// Whether the plan changes `resource` because it is ordered after `first`.
    boolean restartsAfter(String resource, String first) {
        return explanation().why(resource).stream()
                .flatMap(why -> why.causes().stream())
                .anyMatch(cause ->
                        cause.reason() instanceof Reason.Follows follows
                                && (follows.tie() == Reason.Tie.AFTER
                                        || follows.tie() == Reason.Tie.AFTER_AND_WITH)
                                && follows.partnerOutcome().resource().equals(first));
    }

    /// Whether the input names `continuity`, and that policy has nothing to do.
    boolean isIdleUnderOwnPolicy() {
        return continuityDecision().filter(it -> !it.schedule().graph().hasWork()).isPresent();
    }

    /// Assesses one outage: its origin, its reasons without secrets, and whether `continuity` would have avoided it.
    private InterruptionAssessment assessment(Decision plan, Outage outage) {
        Explanation explanation = plan.schedule().explanation();
        InterruptionOrigin origin =
                new OriginSearch(input, explanation, plan.impact(), histories, down).of(outage);
        InterruptionAssessment earlier = unfinished.get(outage.resource());
        if (earlier != null && earlier.origin().equals(origin)) return earlier;
        var causes =
                explanation.why(outage.resource()).stream()
                        .flatMap(why -> why.causes().stream())
                        .toList();
        var secrets = Secrets.of(input.document());
        var because = new ArrayList<Cause.Line>();
        for (var it : OperatorReasonText.of(input.document()).lines(causes))
            because.add(new Cause.Line(it.depth(), secrets.maskedIn(it.sentence()), it.isLink()));
        return new InterruptionAssessment(
                kind(outage, origin),
                origin,
                pacemakerDecision().trial().of(outage.resource(), origin),
                input.name(),
                List.copyOf(because));
    }

    /// Classifies an outage by its origin. `HEALTHY` means that the resource was stopped although it had not failed itself,
    /// although that was not requested.
    private static InterruptionAssessment.Kind kind(Outage outage, InterruptionOrigin origin) {
        boolean isOwn = origin.resource().equals(outage.resource());
        return switch (origin.trigger()) {
            case STOP_REQUESTED, REMOVED, TICKET_LOST, DEFINITION_CHANGED ->
                    InterruptionAssessment.Kind.REQUESTED;
            // A request to move a resource that can migrate is no request to stop it.
            case MOVE_REQUESTED ->
                    outage.canMigrate()
                            ? InterruptionAssessment.Kind.HEALTHY
                            : InterruptionAssessment.Kind.REQUESTED;
            case MONITOR_FAILED, FOUND_STOPPED, OPERATION_FAILED, ACTIVE_TWICE ->
                    isOwn
                            ? InterruptionAssessment.Kind.FAILED
                            : InterruptionAssessment.Kind.HEALTHY;
            case HOST_LOST ->
                    isOwn ? InterruptionAssessment.Kind.LOST : InterruptionAssessment.Kind.HEALTHY;
            case MIGRATION_FAILED,
                    MIGRATION_CUT_SHORT,
                    HOST_FENCED,
                    NO_QUORUM,
                    STANDBY,
                    SHUTDOWN,
                    MOVED,
                    NO_PLACE,
                    REARRANGED ->
                    InterruptionAssessment.Kind.HEALTHY;
            case UNKNOWN -> InterruptionAssessment.Kind.UNKNOWN;
        };
    }

    private Explanation explanation() {
        return pacemakerDecision().schedule().explanation();
    }

    /// Returns the decision by Pacemaker's rules.
    private Decision pacemakerDecision() {
        if (pacemakerDecision == null) {
            // Masked secrets would look like changed parameters. The scheduler ignores a
            // difference in secrets if the input is not marked as live.
            boolean isMasked =
                    input.document()
                            .children("configuration")
                            .flatMap(Element::selfAndDescendants)
                            .anyMatch(it -> it.attribute("value", "").startsWith(MASK));
            var schedule =
                    new Schedule.Input(
                                    CibReader.fromTree(input.document()),
                                    input.at(),
                                    Policy.PACEMAKER,
                                    /* isLive= */ !isMasked)
                            .schedule();
            pacemakerDecision =
                    new Decision(
                            schedule,
                            schedule.impact(),
                            new ContinuitySimulation(schedule.input()));
        }
        return pacemakerDecision;
    }
}

package io.systole.transition;

import io.systole.model.AnnotatedStepNumber;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.AnnotatedStepNumber.Note.MonitorRetry;
import io.systole.model.LenientParser;
import io.systole.model.ParameterDigest;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;

/// One action of a transition graph, with everything that Pacemaker's controller needs to perform it.
///
/// @param id           unique within the transition
/// @param kind         what performs it
/// @param operation    `start`, `monitor`, `cancel`, `stonith`, …
/// @param key          the operation key as executors know it (`web_start_0`)
/// @param internalKey  the scheduler's own key, if it differs (clone instances)
/// @param target       the node it runs on; pseudo-steps have none, except the fencing of a guest node
/// @param router       the cluster node through which a remote target is reached
/// @param shutdownLock since when the resource is locked to the target, in epoch seconds
/// @param resource     the resource it operates on
/// @param attributes   parameters and `CRM_meta_*`, sorted by name
/// @param downed       ids of the nodes this step is expected to bring down
/// @param maintenance  ids of remote nodes whose maintenance state changes, with the new state
public record Step(
        int id,
        Kind kind,
        TaskName operation,
        String key,
        Optional<String> internalKey,
        Optional<Target> target,
        Optional<String> router,
        OptionalLong shutdownLock,
        Optional<ResourceName> resource,
        SequencedMap<String, String> attributes,
        List<String> downed,
        SequencedMap<String, Boolean> maintenance) {

    public Step {
        downed = List.copyOf(downed);
    }

    public enum Kind {
        /// An agent's operation on a node (`rsc_op`).
        RESOURCE,
        /// Nothing to do: a point in time that other steps wait for (`pseudo_event`).
        PSEUDO,
        /// Work of the cluster itself: fencing, shutdown, clearing a fail count (`crm_event`).
        CLUSTER
    }

    public record Target(String name, String id) {}

    /// @param longId the id with the instance number, if the executor knows the instance by another id
    public record ResourceName(
            String elementName,
            String id,
            Optional<String> longId,
            String standard,
            String provider,
            String type) {}

    /// Returns a copy with another id and other attributes.
    public Step as(int newId, SequencedMap<String, String> newAttributes) {
        return new Step(
                newId,
                kind,
                operation,
                key,
                internalKey,
                target,
                router,
                shutdownLock,
                resource,
                newAttributes,
                downed,
                maintenance);
    }

    public Optional<String> meta(String name) {
        return Optional.ofNullable(attributes.get("CRM_meta_" + name));
    }

    public long intervalMillis() {
        return meta("interval").map(Long::parseLong).orElse(0L);
    }

    /// Returns the exit code that counts as success.
    public int expectedExitCode() {
        return meta("op_target_rc").map(Integer::parseInt).orElse(0);
    }

    /// Returns the digest of the agent's parameters, as recorded with the result.
    public String parameterDigest() {
        return ParameterDigest.of(
                ParameterDigest.parametersAmong(attributes, intervalMillis() > 0));
    }

    public boolean isFencing() {
        return operation.equals(Task.FENCE);
    }

    /// Whether this is unfencing, which gives a node access to shared resources.
    public boolean isUnfencing() {
        return isFencing() && meta("stonith_action").filter("on"::equals).isPresent();
    }

    /// Whether this monitor is a retry that is to confirm or refute a failure. The note's `question` is the number of the
    /// retry; it is 0 in a monitor that is started again after the retries have ended.
    public boolean isMonitorRetry() {
        return monitorRetry().filter(note -> note.question() > 0).isPresent();
    }

    /// Returns the step's number with the notes for later plans, which the scheduler has left in its meta-attributes.
    /// Pacemaker's controller records that number with the result. A number has room for one note, and beside it for the
    /// mark of a kept change; [AnnotatedStepNumber] has the encoding.
    public int idWithNotes() {
        Note note =
                number("migration_failures")
                        .<Note>map(Note.MigrationFailures::new)
                        .or(() -> number("migration_check").map(Note.ArrivalCheck::new))
                        .or(() -> number("change_check").map(Note.ChangeCheck::new))
                        .or(() -> number("repeated_probe").map(_ -> new Note.RepeatedProbe()))
                        .or(() -> meta(Note.CrashCheck.META).map(_ -> new Note.CrashCheck()))
                        .or(this::monitorRetry)
                        .orElse(Note.NONE);
        var number = new AnnotatedStepNumber(id, note);
        return (meta("change_kept").isPresent() ? number.kept() : number).encoded();
    }

    private Optional<Integer> number(String name) {
        return meta(name).map(text -> LenientParser.atLeast(text, 0));
    }

    /// Returns the note of a monitor that is started because of an unconfirmed failure.
    public Optional<MonitorRetry> monitorRetry() {
        return meta(MonitorRetry.META).map(code -> MonitorRetry.of(LenientParser.atLeast(code, 1)));
    }
}

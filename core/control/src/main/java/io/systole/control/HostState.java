package io.systole.control;

import io.systole.scheduler.observe.PrimitiveState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The state of a host, for an operator.
public sealed interface HostState {
    /// It can run resources.
    record Active() implements HostState {}

    /// It can run resources again, and these are still on their way back.
    record Refilling(List<String> missing) implements HostState {}

    record Draining(List<String> remaining) implements HostState {}

    /// It can't be emptied at present.
    ///
    /// @param nextTry when the scheduler retries by itself
    record Blocked(List<Remaining> remaining, Optional<Instant> nextTry) implements HostState {
        /// Whether a migration has failed that will be tried again.
        public boolean awaitsRetry() {
            return nextTry.isPresent()
                    && remaining.stream().anyMatch(it -> !it.failures().isEmpty());
        }

        /// `web, db`
        public String names() {
            return String.join(", ", remaining.stream().map(Remaining::resource).toList());
        }
    }

    /// @param because why it does not leave, without a subject
    /// @param remedy  what would allow it to leave; may be empty
    record Remaining(
            String resource,
            String because,
            String remedy,
            List<PrimitiveState.FailedMigration> failures,
            String kind) {}

    /// Nothing runs there. Pacemaker must be stopped before the host is powered off, or the other hosts fence
    /// it.
    record Empty() implements HostState {}

    /// It has left the cluster in an orderly way, or was fenced.
    record Off() implements HostState {}

    /// It has disappeared without leaving the cluster, or was never seen.
    record Lost() implements HostState {}
}

package io.systole.control.assessment.status;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.quorum.ShutdownSafety;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The state of a host, as `systole status` and the API report it.
///
/// @param safeToPowerOff the host has left the cluster, and `mayShutDown` holds
/// @param mayShutDown nothing runs on the host, and the quorum is known to hold without the host
/// @param quorumNote  why an empty host must stay on, or a warning for the time that it is off
/// @param memory for resources, in MB, if the configuration shows it
/// @param drain  present if the host is drained, or its resources are still on their way back
public record HostStatus(
        NodeName name,
        State state,
        boolean safeToPowerOff,
        boolean mayShutDown,
        Optional<String> quorumNote,
        OptionalLong memory,
        Optional<DrainStatus> drain) {

    public enum State {
        ACTIVE,
        /// The host is back in service, and some resources are still on their way back.
        REFILLING,
        DRAINING,
        /// Pacemaker is stopping on the host without a drain.
        SHUTTING_DOWN,
        /// The host is being drained, but can't be emptied at present.
        BLOCKED,
        EMPTY,
        /// The host has left the cluster in an orderly way, or was fenced.
        OFF,
        LOST
    }

    /// @param ran       the resources that ran there when the drain began
    /// @param remaining the resources that have yet to leave; after an undrain, those that have yet to come back
    /// @param nextTry   when the scheduler retries by itself
    public record DrainStatus(
            Optional<Instant> since,
            Optional<String> reason,
            List<String> ran,
            List<String> remaining,
            List<Blocker> blockers,
            Optional<Instant> nextTry) {}

    /// A resource that does not leave a drained host.
    ///
    /// @param reason   why the resource stays, as a clause
    /// @param remedies what would allow it to leave, as sentences
    /// @param kind an opaque key, which is equal for reasons of the same kind
    /// @param retry the command that tries its live migration again, after a cancel or a failure
    public record Blocker(
            String resource,
            String reason,
            List<String> remedies,
            String kind,
            Optional<String> retry) {}

    /// Returns the status of all hosts.
    public static List<HostStatus> of(ClusterView view) {
        var nodes = view.snapshot().cib().configuration().nodes();
        return view.snapshot().hosts().stream()
                .map(host ->
                        of(
                                view,
                                host,
                                view.snapshot()
                                        .observe()
                                        .memory()
                                        .capacity(host)
                                        .map(OptionalLong::of)
                                        .orElseGet(() -> Memory.of(nodes, host))))
                .toList();
    }

    private static HostStatus of(ClusterView view, NodeName host, OptionalLong memory) {
        Element document = view.document();
        HostState state = view.host(host);
        boolean isDrainedOrRefilling =
                view.snapshot().isDrained(host) || state instanceof HostState.Refilling;
        Optional<ShutdownSafety> shutdown =
                state instanceof HostState.Empty || state instanceof HostState.Off
                        ? Optional.of(view.shutdown(host))
                        : Optional.empty();
        boolean mayShutDown = shutdown.filter(ShutdownSafety::isHarmless).isPresent();
        return new HostStatus(
                host,
                toState(state),
                /* safeToPowerOff= */ state instanceof HostState.Off && mayShutDown,
                mayShutDown,
                shutdown.flatMap(it -> it.note(host)),
                memory,
                isDrainedOrRefilling
                        ? Optional.of(drain(document, host, state))
                        : Optional.empty());
    }

    private static State toState(HostState state) {
        return switch (state) {
            case HostState.Active() -> State.ACTIVE;
            case HostState.Refilling _ -> State.REFILLING;
            case HostState.Draining _ -> State.DRAINING;
            case HostState.ShuttingDown _ -> State.SHUTTING_DOWN;
            case HostState.Blocked _ -> State.BLOCKED;
            case HostState.Empty() -> State.EMPTY;
            case HostState.Off() -> State.OFF;
            case HostState.Lost() -> State.LOST;
        };
    }

    private static DrainStatus drain(Element document, NodeName host, HostState state) {
        List<String> remaining =
                switch (state) {
                    case HostState.Refilling(var missing) -> missing;
                    case HostState.Draining(var there) -> there;
                    case HostState.Blocked(var there, _, _, _, _) ->
                            there.stream().map(HostState.Remaining::resource).toList();
                    case HostState.Active(),
                            HostState.ShuttingDown _,
                            HostState.Empty(),
                            HostState.Off(),
                            HostState.Lost() ->
                            List.of();
                };
        return new DrainStatus(
                Drain.since(document, host),
                Drain.reason(document, host),
                Drain.ran(document, host),
                remaining,
                state instanceof HostState.Blocked(var there, _, _, var retry, _)
                        ? there.stream()
                                .map(it -> blocker(it, document, host, retry.isPresent()))
                                .toList()
                        : List.of(),
                state instanceof HostState.Blocked(_, var nextTry, _, _, _)
                        ? nextTry
                        : Optional.empty());
    }

    private static Blocker blocker(
            HostState.Remaining remaining, Element document, NodeName host, boolean mayCleanUp) {
        Optional<String> retry =
                Drain.cancelled(document, host).contains(remaining.resource())
                        ? Optional.of("systole drain " + host)
                        : Optional.of("systole cleanup " + remaining.resource())
                                .filter(_ -> mayCleanUp && !remaining.failures().isEmpty());
        return new Blocker(
                remaining.resource(),
                remaining.describe(),
                remaining.remedy().isEmpty() ? List.of() : List.of(remaining.remedy()),
                remaining.kind(),
                retry);
    }
}

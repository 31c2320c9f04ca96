package io.systole.control.request.change;

import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.model.NodeName;
import java.util.List;

/// How far a drain has come. A drain of several hosts is in the earliest stage of any of them, so it counts as blocked only
/// when no host may yet become empty by itself.
public enum DrainStage {
    EMPTYING,
    /// Something stays for now, for example until the retry of its migration.
    WAITING,
    BLOCKED,
    /// The host is empty, but its shutdown would do harm, such as the loss of the quorum.
    MUST_STAY_ON,
    DONE;

    public static DrainStage of(ClusterView view, List<NodeName> hosts) {
        return hosts.stream().map(it -> of(view, it)).sorted().findFirst().orElse(DONE);
    }

    public static DrainStage of(ClusterView view, NodeName host) {
        return switch (view.host(host)) {
            case HostState.Off() when view.snapshot().fencing(host).isPresent() -> BLOCKED;
            case HostState.Empty(), HostState.Off() ->
                    view.shutdown(host).isHarmless() ? DONE : MUST_STAY_ON;
            case HostState.Draining _, HostState.ShuttingDown _ -> EMPTYING;
            // Waiting for a VM in doubt helps only if its migration may still be running.
            case HostState.Blocked it when it.isInDoubt() ->
                    it.awaitsMigration() ? WAITING : BLOCKED;
            case HostState.Blocked it -> it.isWorthWaitingFor() ? WAITING : BLOCKED;
            case HostState.Lost(), HostState.Active(), HostState.Refilling _ -> BLOCKED;
        };
    }

    public Progress progress(String text) {
        return switch (this) {
            case EMPTYING -> new Progress.UnderWay("");
            case WAITING -> new Progress.UnderWay(text);
            case BLOCKED -> new Progress.Blocked(text);
            case MUST_STAY_ON -> new Progress.MustStayOn(text);
            case DONE -> new Progress.Done(text);
        };
    }
}

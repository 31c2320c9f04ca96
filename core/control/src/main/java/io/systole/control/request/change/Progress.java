package io.systole.control.request.change;

import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import java.util.Optional;

/// The progress of a [Request]: under way, done, blocked, or done except that an emptied host must stay on.
public sealed interface Progress {
    /// @param note what delays the request; may be empty
    record UnderWay(String note) implements Progress {}

    record Done(String sentence) implements Progress {}

    /// The request can't be completed without the operator.
    record Blocked(String sentence) implements Progress {}

    /// A drain has emptied its hosts, but shutting one of them down would do harm, for example because the quorum needs
    /// its vote.
    record MustStayOn(String sentence) implements Progress {}

    /// Returns the progress of a request whose resource has a VM in doubt: [UnderWay] if waiting will end the doubt, or
    /// else [Blocked] once the resource is settled. The result is empty if there is no doubt, and also if the doubt needs
    /// the operator but the cluster is still working on the resource.
    static Optional<Progress> ofDoubt(ClusterView view, String resource) {
        for (UncertainVm doubt : view.uncertainVms(resource)) {
            if (doubt.endsByItself()) return Optional.of(new UnderWay(doubt.describe()));
            if (view.isSettled(resource)) return Optional.of(new Blocked(doubt.describe()));
        }
        return Optional.empty();
    }

    /// Returns the progress of any request just after Pacemaker's start, when this host has not joined the cluster yet and
    /// its CIB does not show what runs where.
    static Progress notJoined() {
        return new UnderWay("Wait a minute: " + HostState.NOT_JOINED + ".");
    }
}

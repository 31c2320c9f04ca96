package io.systole.control.request;

import io.systole.control.text.HostStateText;
import io.systole.control.view.ClusterView;
import io.systole.scheduler.migrationhistory.UncertainVm;
import java.util.Optional;

/// The progress of a [Request]: under way, done, or in need of the operator.
public sealed interface Progress {
    /// @param note what delays the request; may be empty
    record UnderWay(String note) implements Progress {}

    record Done(String sentence) implements Progress {}

    /// The request can't be completed without the operator.
    record Blocked(String sentence) implements Progress {}

    /// The hosts are empty, but not all of them may be shut down.
    record MustStayOn(String sentence) implements Progress {}

    /// Returns the progress while a part of the resource is in doubt, otherwise empty.
    static Optional<Progress> ofDoubt(ClusterView view, String resource) {
        for (UncertainVm doubt : view.uncertainVms(resource)) {
            if (doubt.endsByItself()) return Optional.of(new UnderWay(doubt.describe()));
            if (view.isSettled(resource)) return Optional.of(new Blocked(doubt.describe()));
        }
        return Optional.empty();
    }

    static Progress notJoined() {
        return new UnderWay("Wait a minute: " + HostStateText.NOT_JOINED + ".");
    }
}

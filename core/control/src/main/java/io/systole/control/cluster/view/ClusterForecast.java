package io.systole.control.cluster.view;

import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.simulator.remedy.AdvisedAnswer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Predicts the remaining work of a busy cluster and its outcome, for a [ClusterView]. The forecast is computed on first
/// use, because it needs several scheduler runs.
public final class ClusterForecast {

    /// A forecast that knows nothing, so that every resource and host counts as busy.
    static final ClusterForecast UNKNOWN =
            new ClusterForecast(/* cluster= */ null, ClusterView::staysWithoutAdvice);

    /// Finds the held resources of a schedule, with or without their fixes.
    private final Function<Schedule, List<AdvisedAnswer<HeldResource>>> advice;

    /// The snapshot from which `work` has yet to be computed; null afterwards.
    private @Nullable Snapshot pendingSnapshot;

    private Optional<RemainingWork> work = Optional.empty();
    private @Nullable List<AdvisedAnswer<HeldResource>> stays;

    ClusterForecast(
            @Nullable Snapshot cluster,
            Function<Schedule, List<AdvisedAnswer<HeldResource>>> advice) {
        this.pendingSnapshot = cluster;
        this.advice = advice;
    }

    /// Returns what the cluster is still busy with, or empty if everything counts as busy.
    synchronized Optional<RemainingWork> work() {
        if (pendingSnapshot != null) work = RemainingWork.of(pendingSnapshot);
        pendingSnapshot = null;
        return work;
    }

    /// Returns the resources that will still be held on a node that they should leave.
    synchronized List<AdvisedAnswer<HeldResource>> stays() {
        if (stays == null) stays = work().map(RemainingWork::atRest).map(advice).orElse(List.of());
        return stays;
    }

    synchronized Optional<Instant> nextTry() {
        return work().flatMap(it -> it.atRest().nextRetry());
    }
}

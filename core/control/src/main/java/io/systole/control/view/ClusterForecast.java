package io.systole.control.view;

import io.systole.scheduler.Schedule;
import io.systole.scheduler.outage.HeldResource;
import io.systole.simulator.remedy.AdvisedAnswer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Predicts the remaining work of an unsettled cluster and its outcome, for a [ClusterView]. The forecast is computed on first
/// use, because it needs several scheduler runs.
public final class ClusterForecast {

    /// A forecast in which nothing counts as settled.
    static final ClusterForecast UNKNOWN =
            new ClusterForecast(null, ClusterView::staysWithoutAdvice);

    private final Function<Schedule, List<AdvisedAnswer<HeldResource>>> advice;
    private @Nullable Snapshot pendingSnapshot;
    private Optional<RemainingWork> work = Optional.empty();
    private @Nullable List<AdvisedAnswer<HeldResource>> stays;

    ClusterForecast(
            @Nullable Snapshot cluster,
            Function<Schedule, List<AdvisedAnswer<HeldResource>>> advice) {
        this.pendingSnapshot = cluster;
        this.advice = advice;
    }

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

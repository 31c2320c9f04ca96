package io.systole.control.view;

import io.systole.scheduler.Schedule;
import io.systole.scheduler.outage.HeldResource;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What an unsettled cluster has yet to do, and how that ends. Worked out on first use, because it takes several plans.
public final class Outlook {

    /// Nothing counts as settled.
    static final Outlook UNKNOWN = new Outlook(null, Schedule::stays);

    private final Function<Schedule, List<HeldResource>> advice;
    private @Nullable Snapshot unexamined;
    private Optional<RemainingWork> work = Optional.empty();
    private @Nullable List<HeldResource> stays;

    Outlook(@Nullable Snapshot cluster, Function<Schedule, List<HeldResource>> advice) {
        this.unexamined = cluster;
        this.advice = advice;
    }

    synchronized Optional<RemainingWork> work() {
        if (unexamined != null) work = RemainingWork.of(unexamined);
        unexamined = null;
        return work;
    }

    /// What will still be held on a node that it should leave.
    synchronized List<HeldResource> stays() {
        if (stays == null) stays = work().map(RemainingWork::atRest).map(advice).orElse(List.of());
        return stays;
    }

    synchronized Optional<Instant> nextTry() {
        return work().flatMap(it -> it.atRest().nextRetry());
    }
}

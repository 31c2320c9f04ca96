package io.systole.pacemaker.live;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.Wait;
import io.systole.pacemaker.watch.CibWatch;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Holds the newest CIB of a [LiveCluster], and lets threads wait for one that meets a condition.
final class LatestCib {
    private @Nullable Element document;
    private @Nullable Element applied;

    synchronized void set(Element newest) {
        document = newest;
        applied = NodeWriteLog.applied(newest);
        notifyAll();
    }

    /// Returns the CIB with its [NodeWriteLog] applied. All other methods return it as it is stored.
    synchronized Optional<Element> applied() {
        return Optional.ofNullable(applied);
    }

    synchronized Optional<Element> get() {
        return Optional.ofNullable(document);
    }

    /// Waits for a matching CIB. Returns empty after the timeout.
    synchronized Optional<Element> await(Predicate<Element> condition, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        while (true) {
            if (document != null && condition.test(document)) return Optional.of(document);
            long left = end - System.nanoTime();
            if (left <= 0) return Optional.empty();
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }
    }

    /// Waits for the first CIB, and throws if none arrives.
    ///
    /// @param usual   the timeout if the CIB manager is absent
    /// @param longest the timeout if the CIB manager is present, but slow. It grows with the [HostSlowness]
    void awaitFirst(CibWatch watch, Duration usual, Duration longest) throws ToolException {
        try (var _ = Wait.begin("Pacemaker's CIB manager")) {
            // Wait in rounds of the usual timeout, and after each see whether the manager is
            // present.
            long rounds = longest.dividedBy(usual);
            for (long round = 1; await(_ -> true, usual).isEmpty(); round++)
                if (watch.manager() != CibWatch.Manager.PRESENT
                        || round >= rounds * HostSlowness.now().factor()) throw failure(watch);
        }
    }

    private static ToolException failure(CibWatch watch) {
        String problem = watch.problem().orElse("it returns no CIB");
        return switch (watch.manager()) {
            case PRESENT ->
                    new ToolException(
                            ToolException.Reason.TIMEOUT,
                            HostSlowness.now()
                                            .explain(
                                                    "Pacemaker runs on this host, but has not answered in time")
                                    + ". Try again, or on another host.");
            case UNREADABLE ->
                    new ToolException(
                            ToolException.Reason.FAILED,
                            "Pacemaker runs on this host, but Systole can't read its CIB (crm_mon shows the cluster): "
                                    + problem);
            case ABSENT ->
                    new ToolException(
                            ToolException.Reason.NO_CLUSTER,
                            "No cluster answers on this host: %s. Is Pacemaker running (systemctl status pacemaker)? Only root and members of the group haclient may ask it."
                                    .formatted(problem));
        };
    }
}

package io.systole.schedulerd;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.Interval;
import io.systole.pacemaker.tools.NodeAttributes;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/// Triggers a new scheduler request at the time that a transition graph names in `recheck-by`. The controller normally does this,
/// but `cluster-recheck-interval=0` turns its timer off. Without a new request a failed migration would never be retried, and a
/// drain would stop halfway.
///
/// The trigger is a change of a node attribute. The change would abort a running transition, so it is made only when the
/// controller is idle.
final class RecheckTimer {
    private static final String ATTRIBUTE = "systole-recheck";

    /// Lets the controller's own timer fire first, in case the controller has not seen the option, for example because the option
    /// is in a second property set.
    private static final Duration GRACE = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofSeconds(2);

    private final PacemakerTools tools;
    private final NodeAttributes attributes;
    private final InstantSource clock;
    private Optional<Thread> waiting = Optional.empty();

    RecheckTimer(PacemakerTools tools, NodeAttributes attributes, InstantSource clock) {
        this.tools = tools;
        this.attributes = attributes;
        this.clock = clock;
    }

    /// Replaces any earlier timer. A new one is started only if the CIB has `cluster-recheck-interval=0`.
    void set(Element document, Instant when) {
        cancel();
        // An interval of zero is "not recurring".
        boolean isOff =
                CibValues.option(document, "cluster-recheck-interval")
                        .flatMap(Interval::parse)
                        .filter(interval -> !interval.isRecurring())
                        .isPresent();
        if (!isOff) return;
        var thread = Thread.ofPlatform().daemon().name("recheck");
        waiting = CibValues.dc(document).map(dc -> thread.start(() -> remind(dc.value(), when)));
    }

    void cancel() {
        waiting.ifPresent(Thread::interrupt);
        waiting = Optional.empty();
    }

    /// Triggers a request from `when` on, repeatedly, until another host has become the DC or the thread is
    /// interrupted. Each request that arrives interrupts it, by [#cancel].
    private void remind(String dc, Instant when) {
        try {
            Thread.sleep(Duration.between(clock.instant(), when));
            for (String state = state(dc); !state.contains("S_NOT_DC"); state = state(dc)) {
                boolean isIdle = state.contains("S_IDLE");
                Thread.sleep(isIdle ? GRACE : POLL);
                if (isIdle)
                    attributes.set(dc, ATTRIBUTE, Long.toString(clock.instant().getEpochSecond()));
            }
        } catch (InterruptedException failure) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns the state of the controller, such as `S_IDLE`, or an empty text if the query fails.
    private String state(String dc) {
        try {
            return tools.controllerState(dc);
        } catch (ToolException busy) {
            return "";
        }
    }
}

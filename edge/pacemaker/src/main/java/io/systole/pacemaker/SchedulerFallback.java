package io.systole.pacemaker;

import io.systole.cib.Cib;
import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.model.Policy;
import io.systole.pacemaker.archive.InputArchive;
import io.systole.pacemaker.archive.Series;
import io.systole.pacemaker.tools.StockScheduler;
import io.systole.pacemaker.wire.Question;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Scheduler;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.xml.GraphXml;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Finds an answer to each question: the scheduler's; where that fails or takes too long, that of Pacemaker's own
/// scheduler; and where there is none at all, to do nothing for now.
final class SchedulerFallback {
    /// How long to wait before the next attempt where there is no decision.
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private static final Duration MOMENT = Duration.ofSeconds(2);

    /// Long chains of dependencies are followed link by link.
    private static final int STACK = 64 * 1024 * 1024;

    /// Under `continuity` a failure may pass by itself, and Pacemaker's own scheduler would interrupt VMs.
    private static final int PATIENT_FAILURES = 3;

    /// The scheduler, as tests can replace it.
    interface Scheduling {
        LiveScheduler.Decision decide(
                Cib cib, Instant now, Policy policy, int transition, String featureSet);
    }

    private final Duration limit;
    private final InstantSource clock;
    private final PacemakerLog log;
    private final Scheduling scheduling;
    private final StockScheduler stock;
    private final ExecutorService worker =
            Executors.newSingleThreadExecutor(task ->
                    Thread.ofPlatform()
                            .daemon()
                            .name("scheduler")
                            .stackSize(STACK)
                            .unstarted(task));
    private int transition;
    private int failures;
    private final AbsentControllers absences = new AbsentControllers();
    private Future<?> calculation = CompletableFuture.completedFuture("none yet");

    SchedulerFallback(
            Settings settings, InstantSource clock, PacemakerLog log, Scheduling scheduling) {
        this.limit = settings.calculation();
        this.clock = clock;
        this.log = log;
        this.scheduling = scheduling;
        this.stock = new StockScheduler(settings.simulator());
        // Another number than any before, also of a daemon before this one: no cluster asks ten
        // times a second for long.
        this.transition = (int) (clock.millis() / 100 % 2_000_000_000);
    }

    Decision decide(Question question) {
        transition++;
        Instant now = clock.instant();
        Element document = question.document();
        List<Problem> refusals = CibReader.refusals(document, "the document");
        if (!refusals.isEmpty()) {
            log.error(
                    "Nothing is done, for the configuration can't be used: "
                            + refusals.getFirst().what()
                            + " (crm_verify -L tells more)");
            return nothing(now);
        }
        Optional<String> awaited = absences.awaited(document, now);
        if (awaited.isPresent()) return waitingFor(awaited.get(), now);
        if (!calculation.isDone())
            return instead(question, now, "An earlier decision is still being calculated.");
        Future<Decision> decided = worker.submit(() -> calculate(question, now));
        calculation = decided;
        try {
            Decision decision = decided.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            failures = 0;
            return decision;
        } catch (TimeoutException tooLong) {
            return instead(
                    question, now, "The decision takes longer than " + limit.toSeconds() + " s.");
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause();
            return afterFailure(question, now, cause == null ? failed : cause);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return nothing(now);
        }
    }

    private Decision calculate(Question question, Instant now) {
        Cib cib = CibReader.understand(question.document());
        Policy policy = Scheduler.policyOf(cib, now).orElse(Policy.PACEMAKER);
        var decision = scheduling.decide(cib, now, policy, transition, question.version());
        Series series = seriesOf(decision.graph());
        return new Decision(
                transition,
                GraphXml.write(decision.graph()),
                now,
                series,
                InputArchive.limitOf(series, cib, now),
                decision.schedule().explanation().summary().tell(),
                decision.graph().hasWork()
                        ? Optional.empty()
                        : Optional.of(decision.schedule().impact().stays()));
    }

    private static Series seriesOf(TransitionGraph graph) {
        boolean fences = graph.steps().stream().anyMatch(Step::isFencing);
        return fences ? Series.WARNING : Series.INPUT;
    }

    private Decision afterFailure(Question question, Instant now, Throwable failure) {
        failures++;
        String what = "Systole failed to decide (%s).".formatted(placeOf(failure));
        boolean isPatient = failures <= PATIENT_FAILURES && asksForContinuity(question, now);
        if (!isPatient) return instead(question, now, what);
        log.error(what + " Nothing is done for now; it is tried again in 10 s.");
        return nothing(now);
    }

    private static String placeOf(Throwable failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        return trace.length == 0 ? failure.toString() : failure + " at " + trace[0];
    }

    private static boolean asksForContinuity(Question question, Instant now) {
        try {
            Cib cib = CibReader.understand(question.document());
            return Scheduler.policyOf(cib, now).filter(Policy.CONTINUITY::equals).isPresent();
        } catch (RuntimeException unreadable) {
            return false;
        }
    }

    /// What Pacemaker's own scheduler would do.
    private Decision instead(Question question, Instant now, String why) {
        var graph = stock.decide(question.document());
        log.error(
                why
                        + (graph.isPresent()
                                ? " Pacemaker's own scheduler has decided instead."
                                : " Nothing is done for now; it is tried again in 10 s.")
                        + " Please report it with the saved input.");
        if (graph.isEmpty()) return nothing(now);
        Element numbered = graph.get().with("transition_id", Integer.toString(transition));
        return Decision.makeshift(transition, CibWriter.write(numbered), now);
    }

    private Decision waitingFor(String host, Instant now) {
        log.notice(
                "The controller of %s has died. Nothing is decided until it is back, for 30 s at most."
                        .formatted(host));
        return new Decision(
                transition,
                emptyGraph(now.plus(MOMENT)),
                now,
                Series.INPUT,
                Series.INPUT.usualLimit(),
                List.of(),
                Optional.empty());
    }

    private Decision nothing(Instant now) {
        return Decision.makeshift(transition, emptyGraph(now.plus(PAUSE)), now);
    }

    /// Nothing is to be done before that time.
    private String emptyGraph(Instant until) {
        return ("<transition_graph cluster-delay=\"60s\" stonith-timeout=\"60s\" fencing-timeout=\"60s\""
                        + " failed-stop-offset=\"INFINITY\" failed-start-offset=\"INFINITY\" batch-limit=\"0\""
                        + " transition_id=\"%d\" recheck-by=\"%d\"/>")
                .formatted(transition, until.getEpochSecond());
    }
}

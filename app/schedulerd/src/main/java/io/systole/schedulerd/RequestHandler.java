package io.systole.schedulerd;

import io.systole.cib.Cib;
import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.control.cluster.report.SchedulerNotice;
import io.systole.control.cluster.report.SchedulerNotice.Kind;
import io.systole.model.LenientParser;
import io.systole.model.PacemakerVersion;
import io.systole.model.Policy;
import io.systole.pacemaker.archive.InputArchive;
import io.systole.pacemaker.archive.InputSeries;
import io.systole.pacemaker.tools.NodeAttributes;
import io.systole.pacemaker.tools.StockScheduler;
import io.systole.pacemaker.wire.SchedulerRequest;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.order.verification.PlanViolation;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.xml.GraphXml;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Computes the decision for each request of Pacemaker's controller. If Systole's scheduler can't read the CIB, fails or takes
/// too long, Pacemaker's own (*stock*) scheduler decides. If that fails too, the result is an empty graph and a later
/// retry.
final class RequestHandler {
    /// Long enough for `systoled` to complete the change of a command that was killed.
    private static final Duration MAX_WRITE_WAIT = Duration.ofSeconds(10);

    /// The time until the next attempt if no scheduler has made a decision.
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

    private static final Duration QUICK_RECHECK = Duration.ofSeconds(2);

    /// The scheduler recurses along chains of dependencies, so it needs a large stack.
    private static final int STACK = 64 * 1024 * 1024;

    /// How many failures in a row are retried under `continuity`: they may be transient, and the fallback would interrupt VMs.
    private static final int RETRIES_BEFORE_FALLBACK = 3;

    /// After a fallback plan with actions, the controller is asked for a new request in 2 s. This limits how often in a row,
    /// because in some clusters Pacemaker's scheduler repeats the same plan forever.
    private static final int MAX_STOCK_RECHECKS = 10;

    /// The call of the scheduler, which tests replace.
    interface Scheduling {
        LiveScheduler.Decision decide(
                Cib cib, Instant now, Policy policy, int transition, String featureSet);
    }

    private final Duration limit;
    private final InstantSource clock;
    private final PacemakerLog log;
    private final Scheduling scheduling;
    private final StockScheduler stock;
    private final Optional<PacemakerVersion> installed;
    private final ConfigurationProblems problems;

    /// The violation, last logged, that plan verification has let pass.
    private Optional<String> loggedViolation = Optional.empty();

    private Optional<String> loggedWarning = Optional.empty();
    private final ExecutorService worker =
            Executors.newSingleThreadExecutor(task ->
                    Thread.ofPlatform()
                            .daemon()
                            .name("scheduler")
                            .stackSize(STACK)
                            .unstarted(task));
    private int transition;
    private int failuresInARow;

    /// How many fallback plans in a row had actions.
    private int stockPlansInARow;

    private final AbsentControllers absences = new AbsentControllers();
    private final ErasedAttributes erasures = new ErasedAttributes();
    private final ClearanceWait clearances = new ClearanceWait();
    private final FactAges factAges = new FactAges();
    private final NodeAttributes attributes;

    /// Present while the CIB has a [NodeWriteLog].
    private Optional<Instant> endOfWriteWait = Optional.empty();

    /// The latest calculation. It keeps running after a timeout, and Pacemaker's own scheduler decides until it has ended.
    private Future<?> calculation = CompletableFuture.completedFuture("none yet");

    RequestHandler(
            SchedulerSettings settings,
            InstantSource clock,
            PacemakerLog log,
            Scheduling scheduling,
            Optional<PacemakerVersion> installed,
            NodeAttributes attributes) {
        this.attributes = attributes;
        this.installed = installed;
        this.problems = new ConfigurationProblems(log);
        this.limit = settings.calculation();
        this.clock = clock;
        this.log = log;
        this.scheduling = scheduling;
        this.stock = new StockScheduler(settings.simulator());
        // Count from the time in tenths of a second, to start above the transition numbers of any
        // earlier daemon: no cluster sends ten requests a second for long. The count wraps to fit
        // an int.
        this.transition = (int) (clock.millis() / 100 % 2_000_000_000);
    }

    /// Returns the decision for a request. It is an empty graph for as long as [AbsentControllers] or [ErasedAttributes]
    /// shows that the CIB is temporarily misleading, and while a [NodeWriteLog] is being carried out.
    DaemonDecision decide(SchedulerRequest received) {
        transition++;
        Instant now = clock.instant();
        Element document = factAges.redated(NodeWriteLog.applied(received.document()), now);
        SchedulerRequest request = received.with(document);
        // The remaining writes would abort a transition, and under Pacemaker's rules that can
        // restart a migrating VM.
        endOfWriteWait =
                NodeWriteLog.of(received.document())
                        .map(_ -> endOfWriteWait.orElse(now.plus(MAX_WRITE_WAIT)));
        if (endOfWriteWait.filter(now::isBefore).isPresent())
            return waiting(
                    "The hosts' attributes are being changed. Nothing is decided until that is done, for 10 s at most.",
                    document,
                    now,
                    endOfWriteWait.orElseThrow());
        List<Problem> refusals = CibReader.refusals(document, "the CIB");

        Optional<String> awaited = absences.awaited(document, now);
        if (awaited.isPresent())
            return waiting(
                    "The controller of %s has died. Nothing is decided until it is back, for 30 s at most."
                            .formatted(awaited.get()),
                    document,
                    now,
                    now.plus(QUICK_RECHECK));
        var erased = erasures.awaited(document, now);
        if (erased.isPresent()) {
            attributes.refresh();
            return waiting(
                    "The attributes of %s are missing from the CIB. Nothing is decided until they are written again, for 10 s at most."
                            .formatted(erased.get()),
                    document,
                    now,
                    now.plus(QUICK_RECHECK));
        }
        if (!refusals.isEmpty())
            return fromStockGraph(
                    stock.decide(document),
                    document,
                    now,
                    new SchedulerNotice(Kind.UNREADABLE, refusals.getFirst().what()));
        String tooSlow = "a decision takes longer than " + limit.toSeconds() + " s";
        if (!calculation.isDone()) return fallBack(request, now, tooSlow);
        Future<DaemonDecision> decided = worker.submit(() -> calculate(request, now));
        calculation = decided;
        try {
            DaemonDecision decision = decided.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            failuresInARow = 0;
            stockPlansInARow = 0;
            return decision;
        } catch (TimeoutException tooLong) {
            return fallBack(request, now, tooSlow);
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause();
            return afterFailure(request, now, cause == null ? failed : cause);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return emptyDecision(document, now, /* notice= */ Optional.empty());
        }
    }

    /// Lets Pacemaker's own scheduler decide for a CIB that Systole can't parse.
    DaemonDecision decide(SchedulerRequest.Reading.Unparsed unparsed) {
        transition++;
        return fromStockGraph(
                stock.decide(unparsed.document()),
                unparsed.request().document(),
                clock.instant(),
                new SchedulerNotice(Kind.UNREADABLE, unparsed.why()));
    }

    /// Returns an empty decision in place of one that is too large to deliver: without any reply the controller would exit.
    DaemonDecision undeliverable(SchedulerRequest request) {
        String why = "the plan does not fit into the controller's buffer; raise PCMK_ipc_buffer";
        return emptyDecision(
                request.document(),
                clock.instant(),
                Optional.of(new SchedulerNotice(Kind.UNDECIDED, why)));
    }

    /// Returns the graph for the [WarmUp]. It does the work of a decision, but nothing is counted, logged or remembered.
    String dryRun(SchedulerRequest request) {
        Instant now = clock.instant();
        Cib cib = readCib(request.document());
        Policy policy = Scheduler.policyOf(cib, now).orElse(Policy.PACEMAKER);
        var decision =
                LiveScheduler.decide(cib, now, policy, /* transition= */ 0, request.version());
        // These results are not needed. The calls only warm up their code.
        var _ = ConfigurationProblems.of(request.document());
        var _ = decision.schedule().explanation().summary().lines();
        return GraphXml.write(decision.graph());
    }

    private Cib readCib(Element document) {
        return CibReader.fromTree(
                document, installed.orElseGet(() -> CibReader.pacemakerOf(document)));
    }

    /// Runs Systole's scheduler. Of the violations that plan verification has found, the *accepted* ones stay in the graph
    /// because a recovery needs their steps, and the *prevented* ones were left out. Only under `continuity` does the
    /// daemon also set its own timer (`askAgain`) for the graph's `recheck-by`.
    private DaemonDecision calculate(SchedulerRequest request, Instant now) {
        Element document = request.document();
        Cib cib = readCib(document);
        Policy policy = Scheduler.policyOf(cib, now).orElse(Policy.PACEMAKER);
        var decision = scheduling.decide(cib, now, policy, transition, request.version());
        if (clearances.isOver(decision, now)) {
            log.warning(
                    "No host has examined the images of a VM within %d s, so it starts without that. Check `systemctl status systoled` on its host."
                            .formatted(ClearanceWait.LIMIT.toSeconds()));
            decision =
                    scheduling.decide(
                            readCib(ClearanceWait.withoutClearances(document)),
                            now,
                            policy,
                            transition,
                            request.version());
        }
        Optional<Instant> recheck =
                decision.graph()
                        .header("recheck-by")
                        .filter(_ -> policy == Policy.CONTINUITY)
                        .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)));
        // The header has whole seconds, and the controller must not ask before the end.
        Optional<Instant> endOfWait = clearances.end(now).map(it -> it.plusSeconds(1));
        logAccepted(firstViolation(decision.accepted()));
        logPlanWarning(decision.schedule().warning());
        var explanation = decision.schedule().explanation();
        var alarms = explanation.observation().unconfirmedFailures();
        var summary = new ArrayList<>(explanation.summary().lines());
        for (UnconfirmedFailureState alarm : alarms)
            if (alarm instanceof UnconfirmedFailureState.Open open) summary.add(open.describe());
        InputSeries series = seriesOf(decision.graph(), problems.check(document));
        return new DaemonDecision(
                transition,
                GraphXml.write(
                        endOfWait.map(decision.graph()::recheckedBy).orElse(decision.graph())),
                now,
                series,
                InputArchive.limitOf(series, cib, now),
                summary,
                /* atRest= */ decision.graph().hasWork()
                        ? Optional.empty()
                        : Optional.of(
                                new DaemonDecision.AtRest(
                                        decision.schedule().heldResources(), alarms)),
                /* notice= */ firstViolation(decision.prevented())
                        .map(it -> new SchedulerNotice(Kind.INCOMPLETE, it)),
                /* askAgain= */ Stream.concat(recheck.stream(), endOfWait.stream())
                        .min(Comparator.naturalOrder()));
    }

    /// Describes one of the violations: the alphabetically first, so that successive plans give the same text.
    private static Optional<String> firstViolation(List<PlanViolation> violations) {
        return violations.stream().map(PlanViolation::words).min(Comparator.naturalOrder());
    }

    /// Logs a warning only once while successive plans have it.
    private void logPlanWarning(Optional<String> warning) {
        if (!warning.equals(loggedWarning)) warning.ifPresent(log::warning);
        loggedWarning = warning;
    }

    private void logAccepted(Optional<String> violation) {
        if (violation.isPresent() && !violation.equals(loggedViolation))
            log.warning(
                    "The plan check lets a step pass because a recovery needs it: "
                            + violation.get()
                            + ".");
        loggedViolation = violation;
    }

    /// Returns the series for the saved input. A plan that fences a node is saved at least as a warning.
    private static InputSeries seriesOf(TransitionGraph graph, InputSeries ofConfiguration) {
        boolean fences = graph.steps().stream().anyMatch(Step::isFencing);
        return fences && ofConfiguration == InputSeries.INPUT
                ? InputSeries.WARNING
                : ofConfiguration;
    }

    private DaemonDecision afterFailure(SchedulerRequest request, Instant now, Throwable failure) {
        failuresInARow++;
        String what = "Systole failed to decide (%s).".formatted(placeOf(failure));
        boolean shouldRetry =
                failuresInARow <= RETRIES_BEFORE_FALLBACK && asksForContinuity(request, now);
        if (!shouldRetry) return fallBack(request, now, placeOf(failure));
        log.error(what + " No actions for now; retrying in 10 s.");
        return emptyDecision(request.document(), now, /* notice= */ Optional.empty());
    }

    private static String placeOf(Throwable failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        return trace.length == 0 ? failure.toString() : failure + " at " + trace[0];
    }

    private static boolean asksForContinuity(SchedulerRequest request, Instant now) {
        try {
            Cib cib = CibReader.fromTree(request.document());
            return Scheduler.policyOf(cib, now).filter(Policy.CONTINUITY::equals).isPresent();
        } catch (RuntimeException unreadable) {
            return false;
        }
    }

    /// Falls back to Pacemaker's own scheduler.
    private DaemonDecision fallBack(SchedulerRequest request, Instant now, String why) {
        Element document = request.document();
        return fromStockGraph(
                stock.decide(document), document, now, new SchedulerNotice(Kind.FAILING, why));
    }

    /// Turns the graph of Pacemaker's own scheduler into a decision.
    ///
    /// @param answer the graph; empty if that scheduler has failed too
    /// @param why why Systole's scheduler has not decided
    private DaemonDecision fromStockGraph(
            Optional<Element> answer, Element document, Instant now, SchedulerNotice why) {
        if (answer.isEmpty())
            return emptyDecision(
                    document, now, Optional.of(new SchedulerNotice(Kind.UNDECIDED, why.detail())));
        Element graph = answer.get().with("transition_id", Integer.toString(transition));
        boolean hasWork =
                graph.selfAndDescendants()
                        .anyMatch(step -> step.is("rsc_op") || step.is("crm_event"));
        // The notice is published only when the cluster is idle. So ask for another request, whose
        // plan shows whether any work is left.
        stockPlansInARow = hasWork ? stockPlansInARow + 1 : 0;
        Optional<Instant> again =
                hasWork && stockPlansInARow <= MAX_STOCK_RECHECKS
                        ? Optional.of(now.plus(QUICK_RECHECK))
                        : Optional.empty();
        if (again.isPresent())
            graph = graph.with("recheck-by", Long.toString(again.get().getEpochSecond()));
        return new DaemonDecision(
                transition,
                CibWriter.write(graph),
                now,
                InputSeries.ERROR,
                inputsToKeep(InputSeries.ERROR, document),
                /* summary= */ List.of(),
                /* atRest= */ hasWork
                        ? Optional.empty()
                        : Optional.of(DaemonDecision.AtRest.NOTHING),
                Optional.of(why),
                again);
    }

    /// Returns how many inputs of the series to keep, without evaluating rules, because the CIB may be unreadable.
    private static int inputsToKeep(InputSeries series, Element document) {
        // A CIB without content is not worth saving.
        if (document.children().isEmpty()) return 0;
        return (int)
                LenientParser.integer(CibValues.option(document, series.option()).orElse(""))
                        .orElse(series.usualLimit());
    }

    /// Logs why nothing is decided yet, and returns an empty graph that asks for a new request in 2 s.
    private DaemonDecision waiting(String why, Element document, Instant now, Instant until) {
        log.notice(why);
        return new DaemonDecision(
                transition,
                emptyGraph(until),
                now,
                InputSeries.INPUT,
                inputsToKeep(InputSeries.INPUT, document),
                /* summary= */ List.of(),
                /* atRest= */ Optional.empty(),
                /* notice= */ Optional.empty(),
                /* askAgain= */ Optional.of(until));
    }

    /// Returns an empty graph after a failure, which asks for a new request after [#RETRY_PAUSE].
    ///
    /// @param notice the problem to publish for the administrator, if any
    private DaemonDecision emptyDecision(
            Element document, Instant now, Optional<SchedulerNotice> notice) {
        Instant again = now.plus(RETRY_PAUSE);
        return new DaemonDecision(
                transition,
                emptyGraph(again),
                now,
                InputSeries.ERROR,
                inputsToKeep(InputSeries.ERROR, document),
                /* summary= */ List.of(),
                /* atRest= */ notice.map(_ -> DaemonDecision.AtRest.NOTHING),
                notice,
                Optional.of(again));
    }

    /// Returns a graph without actions that asks the controller for a new request by that time.
    private String emptyGraph(Instant until) {
        return ("<transition_graph cluster-delay=\"60s\" stonith-timeout=\"60s\" fencing-timeout=\"60s\""
                        + " failed-stop-offset=\"INFINITY\" failed-start-offset=\"INFINITY\" batch-limit=\"0\""
                        + " transition_id=\"%d\" recheck-by=\"%d\"/>")
                .formatted(transition, until.getEpochSecond());
    }
}

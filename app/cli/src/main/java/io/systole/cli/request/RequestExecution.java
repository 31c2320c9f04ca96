package io.systole.cli.request;

import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Terminal;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.Request;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.execution.OperatedCluster.Event;
import io.systole.control.request.execution.RequestSubmission;
import io.systole.control.request.execution.RequestSubmission.Checked;
import io.systole.control.request.lifecycle.VmProcedure;
import io.systole.control.request.plan.WhatIf;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.WrappedText;
import io.systole.control.text.output.ProgressText;
import io.systole.control.text.output.ProgressWatcher;
import io.systole.control.text.preview.ChangePlanText;
import io.systole.control.text.preview.PlanReport;
import io.systole.control.text.preview.RefusalText;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine;

/// Executes an operator's request for a command: shows the plan, asks for consent to outages, changes the CIB, and prints
/// progress until the request is complete. Most commands that change the cluster use it.
///
/// [RequestSubmission] makes the change, and calls back [#plan] and [#getConsent]. It repeats both if the cluster has
/// changed meanwhile, so this class remembers what the operator has already seen and accepted.
public final class RequestExecution implements RequestSubmission.Requester {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final OperatedCluster cluster;
    private final ChangeOptions options;
    private final Display display;
    private final PrintWriter standardOut;

    /// Receives the plan and the progress: standard error if the output is JSON or YAML.
    private final PrintWriter out;

    private final ProgressWatcher watcher;
    private VmProcedure.Step beforeChange = () -> {};
    private Optional<Instant> requestDeadline = Optional.empty();
    private String shownPlan = "";
    private List<String> agreedInterruptions = List.of();
    private List<String> agreedDangers = List.of();
    private List<ChangePlan.OverriddenPin> agreedOverrides = List.of();

    /// Creates an execution. With JSON or YAML output, events go to standard error, so that standard output is a single value.
    public RequestExecution(
            OperatedCluster cluster, ChangeOptions options, ClusterCommand command) {
        this.cluster = cluster;
        this.options = options;
        this.display = options.display.display();
        this.standardOut = command.out();
        this.out = options.format.isData() ? command.err() : command.out();
        this.watcher = new ProgressWatcher(cluster, this::print);
        // A change that would break a running migration waits for it, instead of being refused.
        cluster.setPatience(this::awaitMigrations);
    }

    /// Executes the request, or only shows its plan with `--plan`, and returns the exit code.
    public int run(Request request) throws InterruptedException {
        return run(new VmProcedure(request, () -> {}, () -> {}));
    }

    /// Like [#run(Request)], with steps outside the CIB.
    public int run(VmProcedure procedure) throws InterruptedException {
        Request request = procedure.request();
        beforeChange = procedure.beforeChange();
        if (options.plan.isGiven()) return showPlan(request);
        Instant deadline = options.deadline(cluster.now());
        requestDeadline = Optional.of(deadline);
        watcher.scope().add(request, cluster.document());
        // An objection means that there is nothing to change, as for a host that is drained
        // already. The command still waits for the result.
        Optional<String> objection = RefusalText.objection(request, cluster.snapshot(), isForced());
        objection.ifPresent(this::print);
        if (objection.isEmpty()) {
            if (!awaitReady(request, deadline))
                throw new Failure(Failure.TIMEOUT, "Timed out. Nothing has been changed.");
            RequestSubmission.submit(cluster, request, options.reason.given(), this)
                    .ifPresent(RequestExecution::fail);
        }
        procedure.afterChange().run();
        if (options.noWait.isGiven()) {
            // Say that the cluster continues, unless nothing was changed and nothing is under way.
            if (objection.isEmpty()
                    || request.progress(cluster.view()) instanceof Progress.UnderWay)
                print(request.continuationMessage());
            return CommandLine.ExitCode.OK;
        }
        int exitCode = follow(request, deadline);
        standardOut.print(options.format.render(cluster::status));
        standardOut.flush();
        return exitCode;
    }

    private int showPlan(Request request) throws InterruptedException {
        if (request.needsCurrentReports()) cluster.cluster().repeatPrechecks();
        ChangePlan plan =
                ChangePlan.of(cluster.snapshot(), request, options.reason.given(), isForced());
        var refusal = plan.refusal(request, isForced());
        // The refusal is shortened, because the plan is printed with it.
        refusal.map(it -> RefusalText.besidePlan(it, request, plan)).ifPresent(this::print);
        standardOut.print(
                options.format.render(
                        () -> PlanReport.of(plan.before(), WhatIf.of(request)),
                        () -> new ChangePlanText(plan).render(request, display)));
        standardOut.flush();
        if (!options.format.isData()) printFixes(plan, request);
        return refusal.isPresent() ? ExitCodes.BLOCKED : ExitCodes.of(plan.verdict());
    }

    private void printFixes(ChangePlan plan, Request request) {
        out.print(new ChangePlanText(plan).fixes(request, display));
        out.flush();
    }

    /// Waits until the cluster is ready for the change, and returns false if the deadline passes first. With `--no-wait` it
    /// throws a [Failure] instead of waiting.
    private boolean awaitReady(Request request, Instant deadline) throws InterruptedException {
        if (options.noWait.isGiven()
                && request.ready(cluster.view()) instanceof Progress.UnderWay(var obstacle))
            throw new Failure(ExitCodes.BLOCKED, obstacle);
        try (var _ = new InterruptMessage("Nothing has been changed.")) {
            return !(watcher.until(request::ready, deadline) instanceof Progress.UnderWay);
        }
    }

    /// Waits for the running migrations that a change would break. Returns false, which refuses the change, with
    /// `--no-wait` or if the thread is interrupted.
    private boolean awaitMigrations(Function<ClusterView, Progress> goal) {
        if (options.noWait.isGiven()) return false;
        Instant deadline = requestDeadline.orElseGet(() -> options.deadline(cluster.now()));
        try (var _ = new InterruptMessage("The change has not been made.")) {
            if (watcher.until(goal, deadline) instanceof Progress.UnderWay)
                throw new Failure(
                        Failure.TIMEOUT,
                        "Timed out. The change has not been made; repeat the command after `systole wait`.");
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    // ---- The change.

    /// Makes the plan, and prints it unless it is refused or the operator has seen the same text already.
    @Override
    public Checked plan(Supplier<Checked> planning) {
        Checked checked = planning.get();
        if (checked.refusal().isPresent()) return checked;
        watcher.scope().add(checked.plan());
        String text = new ChangePlanText(checked.plan()).render(checked.request(), display);
        if (text.equals(shownPlan)) return checked;
        out.print(
                shownPlan.isEmpty()
                        ? text
                        : "The cluster has changed meanwhile. The new plan:\n" + text);
        out.flush();
        printFixes(checked.plan(), checked.request());
        shownPlan = text;
        return checked;
    }

    /// Asks for any consent that is still missing, and throws a [Failure] if it is denied. Returns true if the operator was
    /// asked: time has passed, so the request is planned again. Otherwise [VmProcedure#beforeChange] runs, and the change follows.
    @Override
    public boolean getConsent(ChangePlan plan, List<String> interrupted, List<String> dangers)
            throws InterruptedException {
        if (agree(interrupted) || agreeToOverride(plan.overriddenPins()) || agreeToDangers(dangers))
            return true;
        beforeChange.run();
        return false;
    }

    @Override
    public boolean isForced() {
        return options.isForced();
    }

    private static void fail(RequestSubmission.Rejection rejection) {
        String why = RefusalText.of(rejection.reason());
        throw switch (rejection.kind()) {
            case HOPELESS -> new Failure(ExitCodes.BLOCKED, why + "\nNothing has been changed.");
            case REFUSED_BY_CLUSTER -> new Failure(ExitCodes.FAILED, why);
            case BUSY -> new Failure(ExitCodes.FAILED, why + " Try again later.");
        };
    }

    /// Asks the operator whether these resources may be interrupted, unless the operator has already agreed.
    ///
    /// @return whether the operator was asked
    /// @throws Failure if the answer is no
    public boolean agree(List<String> interrupted) {
        if (options.yes.isGiven() || agreedInterruptions.containsAll(interrupted)) return false;
        String names = String.join(", ", interrupted);
        ask("Interrupt %s?".formatted(names), "accept the interruption of " + names);
        agreedInterruptions = interrupted;
        return true;
    }

    /// Discards earlier consent, so that the operator is asked again.
    public void forgetConsent() {
        agreedInterruptions = List.of();
        agreedOverrides = List.of();
    }

    /// Like [#agree], but for resources that would leave the hosts to which they are pinned.
    public boolean agreeToOverride(List<ChangePlan.OverriddenPin> pins) {
        if (options.yes.isGiven() || agreedOverrides.containsAll(pins)) return false;
        String names =
                pins.stream()
                        .map(ChangePlan.OverriddenPin::resource)
                        .collect(Collectors.joining(", "));
        ask("Override the pin of %s?".formatted(names), "override the pin of " + names);
        agreedOverrides = pins;
        return true;
    }

    private boolean agreeToDangers(List<String> dangers) {
        if (options.yes.isGiven() || agreedDangers.containsAll(dangers)) return false;
        ask("Accept the new danger?", "accept the new danger");
        agreedDangers = dangers;
        return true;
    }

    /// Asks for confirmation, and throws a [Failure] without it. `purpose` completes the message "To …, add --yes."
    public static void ask(String question, String purpose) {
        if (!Terminal.isInteractive())
            throw new Failure(
                    ExitCodes.OUTAGE,
                    "Nothing has been changed. To %s, add --yes.".formatted(purpose));
        if (!Terminal.confirm(question))
            throw new Failure(ExitCodes.OUTAGE, "Nothing has been changed.");
    }

    // ---- The progress.

    /// Prints the progress until the request is complete, blocked or timed out, and returns the exit code.
    int follow(Request request, Instant deadline) throws InterruptedException {
        watcher.scope().add(request, cluster.document());
        try (var _ = new InterruptMessage(request.continuationMessage())) {
            int exitCode =
                    switch (watcher.untilChecked(it -> ProgressText.of(request, it), deadline)) {
                        case Progress.Done(var sentence)
                                when request instanceof MigrateResource it
                                        && watcher.hasStarted(it.resource()) -> {
                            print(
                                    sentence
                                            + " But it was rebooted on the way. `systole history %s` shows why."
                                                    .formatted(it.resource()));
                            yield ExitCodes.BLOCKED;
                        }
                        case Progress.Done(var sentence) -> {
                            print(sentence);
                            yield CommandLine.ExitCode.OK;
                        }
                        case Progress.Blocked(var sentence) -> {
                            print(sentence);
                            yield ExitCodes.BLOCKED;
                        }
                        case Progress.MustStayOn(var sentence) -> {
                            print(sentence);
                            yield ExitCodes.MUST_STAY_ON;
                        }
                        case Progress.UnderWay _ -> {
                            print("Timed out. " + request.continuationMessage());
                            yield Failure.TIMEOUT;
                        }
                    };
            // A request that migrates VMs also reports those that were unhealthy before.
            return withFailedChecks(exitCode, /* withEarlier= */ request.needsPrechecks());
        }
    }

    /// Reports the unhealthy VMs, and returns the exit code.
    ///
    /// @param withEarlier whether to include the request's VMs that were unhealthy before
    public int withFailedChecks(int exitCode, boolean withEarlier) {
        List<String> failed = watcher.failedChecks(withEarlier);
        failed.forEach(this::print);
        return exitCode == CommandLine.ExitCode.OK && !failed.isEmpty()
                ? ExitCodes.UNHEALTHY
                : exitCode;
    }

    public ProgressWatcher watcher() {
        return watcher;
    }

    private void print(Event event) {
        out.print(
                new WrappedText(display)
                        .labelled(
                                LocalTime.ofInstant(event.at(), ZoneId.systemDefault())
                                                .format(CLOCK)
                                        + "  ",
                                event.sentence()));
        out.flush();
    }

    public void print(String sentence) {
        out.print(new WrappedText(display).lines(sentence));
        out.flush();
    }
}

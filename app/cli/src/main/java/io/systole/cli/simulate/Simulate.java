package io.systole.cli.simulate;

import io.systole.cli.command.Command;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.files.CibFiles;
import io.systole.cli.render.ReportJson;
import io.systole.control.assessment.why.Answers;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.ForecastText;
import io.systole.control.text.format.ImpactText;
import io.systole.control.text.format.WhyText;
import io.systole.control.text.format.WrappedText;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.simulator.Modification;
import io.systole.simulator.ReportText;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.remedy.AdvisedImpact;
import io.systole.simulator.remedy.Advisor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;

/// `systole simulate FILE …`: shows what the scheduler would do with a CIB, and why. It changes only files that options name.
///
/// With the options of `crm_simulate` (`-S`, `-R`, `-sSQ` …) it prints exactly what that tool prints. Without such options it
/// simulates the plan, as `-S` does, and also suggests how to avoid interruptions.
public final class Simulate extends Command {
    private static final int NOT_CARRIED_OUT = 1;

    private final SimulateOptions simulateOptions = new SimulateOptions();

    public Simulate() {
        simulateOptions.options.addTo(command());
        describe(
                        "simulate",
                        "Show what the scheduler would do with a CIB, and why.",
                        List.of(
                                "0:done",
                                "1:the plan could not be simulated to its end",
                                "11:by the policy continuity: the plan interrupts something that runs",
                                "12:a host that was to be emptied can't be",
                                "64:invalid usage",
                                "66:there is no such input",
                                "74:a file can't be written",
                                "78:the CIB is invalid"),
                        "  systole simulate cib.xml --standby xen1          what emptying xen1 would do",
                        "  systole simulate cib.xml --standby xen1 --policy continuity     the same, interrupting nothing needlessly",
                        "  systole simulate cib.xml --fail xen1 --why web   what happens to web if xen1 is lost, and why",
                        "  systole simulate cib.xml --why-not web=xen2      what keeps web away from xen2",
                        "  cibadmin -Q | systole simulate -                 on the CIB of a running cluster",
                        "  systole simulate -S -x pe-input-7.bz2            as crm_simulate prints it")
                .description(
                        "",
                        "Shows the status, applies your changes to a copy, schedules, and simulates the result. Nothing is"
                                + " changed but files that are named.",
                        "");
        simulateOptions.modifications.options.addTo(command());
        simulateOptions.output.options.addTo(command());
    }

    @Override
    public Integer call() {
        var document = CibFiles.read(simulateOptions.documentName(), err());
        var request = simulateOptions.request(document.cib(), Instant.now(), err()::println);
        var problems = CibProblemPrinter.find(document, simulateOptions);
        CibProblemPrinter.report(document, problems, simulateOptions, err()::println);
        var report = Simulation.run(withQuorum(request));
        new OptionNameValidator(report.before()).check(simulateOptions, err()::println);
        warnings(report).forEach(err()::println);

        Snapshot cluster =
                withVotes(Snapshot.ofSaved(report.input(), request.instant(), request.policy()));
        Optional<Forecast> forecast =
                report.schedule().map(it -> cluster.forecast(it, report::before));
        // Only `continuity` promises anything about outages.
        Optional<Forecast> promise =
                forecast.filter(_ -> request.policy().has(Behavior.HOLD_WITHOUT_CONSENT));
        List<OccupiedHost> occupied =
                forecast.filter(_ -> !simulateOptions.isCrmSimulateFormat())
                        .map(it ->
                                OccupiedHost.among(
                                        simulateOptions.modifications.standby.given(), it))
                        .orElse(List.of());
        Supplier<Answers> answers =
                () ->
                        forecast.map(it ->
                                        new SimulateAnswers(simulateOptions)
                                                .answer(it, promise.isPresent()))
                                .orElse(Answers.NONE);
        if (simulateOptions.isData())
            print(
                    simulateOptions.output.layout.render(() ->
                            ReportJson.data(
                                    report,
                                    problems,
                                    answers.get(),
                                    simulateOptions.output.scores.isGiven())));
        else if (simulateOptions.hasWhyOption() && !simulateOptions.isCrmSimulateFormat())
            print(WhyText.render(answers.get(), display()));
        else {
            occupied.forEach(it -> print(it.describe()));
            if (!simulateOptions.output.quiet.isGiven())
                promise.ifPresent(it -> printImpact(cluster, it));
            print(ReportText.render(report, simulateOptions.output.extras()));
            Answers more = answers.get();
            if (!more.isEmpty()) print("\n" + WhyText.render(more, display()));
        }
        new SimulateFiles(simulateOptions, err()::println).save(report);
        if (report.isInvalid()) {
            err().println("Transition failed: terminated");
            err().println("An invalid transition was produced");
            return NOT_CARRIED_OUT;
        }
        if (!occupied.isEmpty()) return ExitCodes.BLOCKED;
        boolean interrupts =
                promise.filter(it ->
                                !it.first().impact().outages().isEmpty()
                                        || !it.impact().outages().isEmpty())
                        .isPresent();
        return interrupts ? ExitCodes.OUTAGE : CommandLine.ExitCode.OK;
    }

    private static List<String> warnings(SimulationReport report) {
        var warnings = new ArrayList<String>(report.remarks());
        warnings.addAll(report.warnings());
        report.schedule().flatMap(it -> it.warning()).ifPresent(warnings::add);
        report.schedule()
                .ifPresent(plan ->
                        plan.explanation()
                                .oldData()
                                .forEach(it -> warnings.add(it.describe() + ".")));
        report.schedule()
                .ifPresent(schedule ->
                        schedule.explanation()
                                .shortfalls()
                                .forEach(shortfall -> warnings.add(shortfall.sentence())));
        return warnings;
    }

    /// Hosts that are taken away may cost the quorum. `crm_simulate` keeps it, and so does the policy `pacemaker`.
    private SimulationRequest withQuorum(SimulationRequest request) {
        if (!simulateOptions.modifications.quorum.given().isEmpty()
                || request.modifications().stream()
                        .noneMatch(it ->
                                it instanceof Modification.NodeFail
                                        || it instanceof Modification.NodeDown)) return request;
        var cluster = Snapshot.ofSaved(request.cib(), request.instant(), request.policy());
        List<Modification> reaction =
                cluster.forecast()
                        .surroundings()
                        .reactionTo(
                                Simulation.modified(
                                        request.cib(), request.modifications(), request.present()));
        if (reaction.isEmpty()) return request;
        boolean follows = request.policy() != Policy.PACEMAKER;
        err().println(
                        ForecastText.quorumLoss(cluster)
                                + (follows
                                        ? " To keep the quorum, add --quorum true."
                                        : " The plan below assumes the quorum all the same; to drop it, add --quorum false."));
        return follows ? request.adding(reaction) : request;
    }

    /// `--quorum` holds for all that follows: any one host has it.
    private Snapshot withVotes(Snapshot saved) {
        return simulateOptions.modifications.quorum.given().isEmpty()
                ? saved
                : saved.with(
                        new DaemonReports(
                                Optional.of(
                                        Votes.oneEach(saved.clusterNodes(), /* configured= */ 1)),
                                List.of(),
                                HostPrechecks.NONE));
    }

    private void printImpact(Snapshot cluster, Forecast forecast) {
        var text =
                new WrappedText(display())
                        .verbatim(ImpactText.render(forecast.impact(), display()));
        ForecastText.notes(cluster, forecast).forEach(it -> text.paragraph("  ", it));
        print(text.toString());
        print(
                ImpactText.fixes(
                        AdvisedImpact.of(forecast.impact(), Advisor.of(forecast)), display()));
    }

    private Display display() {
        return simulateOptions.output.display.display();
    }
}

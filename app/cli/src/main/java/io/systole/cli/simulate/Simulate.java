package io.systole.cli.simulate;

import static java.util.stream.Collectors.joining;

import io.systole.cib.Problem;
import io.systole.cli.command.Command;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.files.CibFiles;
import io.systole.cli.render.ReportJson;
import io.systole.control.assessment.why.Answers;
import io.systole.control.text.format.ImpactText;
import io.systole.control.text.format.WhyText;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.simulator.ReportText;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.audit.LossSimulation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        var report = Simulation.run(request);
        new OptionNameValidator(report.before()).check(simulateOptions, err()::println);
        warnings(report).forEach(err()::println);
        var impact = impact(report, request.policy());
        var occupied =
                simulateOptions.isCrmSimulateFormat()
                        ? List.<OccupiedHost>of()
                        : OccupiedHost.among(simulateOptions.modifications.standby.given(), report);
        var answers = new SimulateAnswers(simulateOptions).answer(report, impact);
        print(text(report, problems, occupied, answers));
        new SimulateFiles(simulateOptions, err()::println).save(report);
        if (report.isInvalid()) {
            err().println("Transition failed: terminated");
            err().println("An invalid transition was produced");
            return NOT_CARRIED_OUT;
        }
        if (!occupied.isEmpty()) return ExitCodes.BLOCKED;
        boolean interrupts = impact.filter(it -> !it.outages().isEmpty()).isPresent();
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

    /// Returns the plan's impact, but only under `continuity`, the one policy that promises anything about outages.
    private static Optional<ImpactReport> impact(SimulationReport report, Policy policy) {
        return report.schedule()
                .filter(_ -> policy.has(Behavior.HOLD_WITHOUT_CONSENT))
                .map(it -> LossSimulation.impact(it, report.before()));
    }

    private String text(
            SimulationReport report,
            List<Problem> problems,
            List<OccupiedHost> occupied,
            Answers answers) {
        boolean onlyAnswers =
                simulateOptions.hasWhyOption() && !simulateOptions.isCrmSimulateFormat();
        return simulateOptions.output.layout.render(
                () ->
                        ReportJson.data(
                                report, problems, answers, simulateOptions.output.scores.isGiven()),
                () ->
                        onlyAnswers
                                ? WhyText.render(answers, simulateOptions.output.display.display())
                                : occupied.stream().map(OccupiedHost::describe).collect(joining())
                                        + impactText(answers)
                                        + ReportText.render(report, simulateOptions.output.extras())
                                        + answersText(answers));
    }

    private String impactText(Answers answers) {
        return simulateOptions.output.quiet.isGiven()
                ? ""
                : answers.impact()
                        .map(it -> ImpactText.render(it, simulateOptions.output.display.display()))
                        .orElse("");
    }

    private String answersText(Answers answers) {
        return answers.isEmpty()
                ? ""
                : "\n" + WhyText.render(answers, simulateOptions.output.display.display());
    }
}

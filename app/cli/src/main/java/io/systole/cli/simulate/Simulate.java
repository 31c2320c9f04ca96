package io.systole.cli.simulate;

import static java.util.stream.Collectors.joining;

import io.systole.cib.Problem;
import io.systole.cli.files.Documents;
import io.systole.cli.render.ReportJson;
import io.systole.control.text.Answers;
import io.systole.control.text.ImpactText;
import io.systole.control.text.WhyText;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.outage.ImpactReport;
import io.systole.simulator.ReportText;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.remedy.Advisor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// `systole simulate FILE …`: shows what would happen, and why. Nothing is changed but files that are named.
///
/// Called as `crm_simulate` is called (`-S`, `-R`, `-sSQ` …) it prints exactly what that prints. Called without any of
/// these it does the same as `-S`, and adds what would avoid interruptions.
public final class Simulate implements Callable<Integer> {
    private static final int NOT_CARRIED_OUT = 1;
    private static final int OUTAGE = 11;
    private static final int BLOCKED = 12;

    private final SimulateOptions options = new SimulateOptions();
    private final CommandSpec command = CommandSpec.wrapWithoutInspection(this);

    public Simulate() {
        describe(command);
        options.addTo(command);
    }

    /// As picocli knows it.
    public CommandSpec command() {
        return command;
    }

    @Override
    public Integer call() {
        var document = Documents.read(options.documentName(), command.commandLine().getErr());
        var request = options.request(document.cib(), Instant.now(), this::warn);
        var problems = DocumentProblems.find(document, options);
        DocumentProblems.tell(document, problems, options, this::warn);
        var report = Simulation.play(request);
        new KnownNames(report.before()).check(options, this::warn);
        warnings(report).forEach(this::warn);
        var impact = impact(report, request.policy());
        var occupied =
                options.isClassical()
                        ? List.<OccupiedHost>of()
                        : OccupiedHost.among(options.modifications.standby.given(), report);
        var answers = new SimulateAnswers(options).answer(report, impact);
        var out = command.commandLine().getOut();
        out.print(text(report, problems, occupied, answers));
        out.flush();
        new SimulateFiles(options, this::warn).save(report);
        if (report.isInvalid()) {
            warn("Transition failed: terminated");
            warn("An invalid transition was produced");
            return NOT_CARRIED_OUT;
        }
        if (!occupied.isEmpty()) return BLOCKED;
        boolean interrupts = impact.filter(it -> !it.outages().isEmpty()).isPresent();
        return interrupts ? OUTAGE : CommandLine.ExitCode.OK;
    }

    private static List<String> warnings(SimulationReport report) {
        var warnings = new ArrayList<String>(report.remarks());
        warnings.addAll(report.complaints());
        report.schedule().flatMap(it -> it.warning()).ifPresent(warnings::add);
        report.schedule()
                .ifPresent(schedule ->
                        schedule.explanation()
                                .shortfalls()
                                .forEach(shortfall -> warnings.add(shortfall.sentence())));
        return warnings;
    }

    /// Only the policy `continuity` promises anything about outages.
    private static Optional<ImpactReport> impact(SimulationReport report, Policy policy) {
        return policy.has(Behavior.HOLD_WITHOUT_CONSENT)
                ? report.schedule().map(Advisor::impact)
                : Optional.empty();
    }

    private String text(
            SimulationReport report,
            List<Problem> problems,
            List<OccupiedHost> occupied,
            Answers answers) {
        boolean onlyAnswers = options.asks() && !options.isClassical();
        return options.output.layout.tell(
                () -> ReportJson.data(report, problems, answers, options.output.scores.isGiven()),
                () ->
                        onlyAnswers
                                ? WhyText.tell(answers, options.output.display.display())
                                : occupied.stream().map(OccupiedHost::tell).collect(joining())
                                        + preface(answers)
                                        + ReportText.tell(report, options.output.extras())
                                        + appendix(answers));
    }

    private String preface(Answers answers) {
        return options.output.quiet.isGiven()
                ? ""
                : answers.impact()
                        .map(it -> ImpactText.tell(it, options.output.display.display()))
                        .orElse("");
    }

    private String appendix(Answers answers) {
        return answers.isEmpty()
                ? ""
                : "\n" + WhyText.tell(answers, options.output.display.display());
    }

    private void warn(String text) {
        command.commandLine().getErr().println(text);
        command.commandLine().getErr().flush();
    }

    private static void describe(CommandSpec command) {
        command.name("simulate")
                .usageMessage()
                .header("Show what the scheduler would do with a CIB, and why.")
                .description(
                        "",
                        "Shows the status, applies your changes to a copy, schedules, and simulates the result. Nothing is"
                                + " changed but files that are named.",
                        "")
                .sortOptions(false)
                .footerHeading("%nExamples:%n")
                .footer(
                        "  systole simulate cib.xml --standby xen1          what emptying xen1 would do",
                        "  systole simulate cib.xml --standby xen1 --policy continuity     the same, interrupting nothing needlessly",
                        "  systole simulate cib.xml --fail xen1 --why web   what happens to web if xen1 is lost, and why",
                        "  systole simulate cib.xml --why-not web=xen2      what keeps web away from xen2",
                        "  cibadmin -Q | systole simulate -                 on the CIB of a running cluster",
                        "  systole simulate -S -x pe-input-7.bz2            as crm_simulate prints it")
                .exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(
                        UsageMessageSpec.keyValuesMap(
                                "0:done",
                                "1:the plan could not be simulated to its end",
                                "11:by the policy continuity: the plan interrupts something that runs",
                                "12:a host that was to be emptied can't be",
                                "64:invalid usage",
                                "66:there is no such input",
                                "74:a file can't be written",
                                "78:the CIB is invalid"));
    }
}

package io.systole.cli.simulate;

import io.systole.cib.Cib;
import io.systole.cib.rule.RuleDateParser;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.command.PolicyConverter;
import io.systole.cli.files.CibFiles;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import io.systole.simulator.Modification;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.SimulationRequest.Depth;
import io.systole.simulator.SimulationRequest.EffectiveTime;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The options of `systole simulate`, and their conversion to a [SimulationRequest].
final class SimulateOptions {
    final Options options = new Options();

    final Value<String> file =
            options.positional(
                    "0..1",
                    String.class,
                    "FILE",
                    "The CIB: as `cibadmin -Q` prints it, a pe-input-*.bz2, or a directory, crm_report or sosreport that holds one; - for standard input.");

    final Value<String> xmlFile = options.named("-x", "--xml-file").text("FILE", "The same.");

    final Flag pipe = options.named("-p", "--xml-pipe").flag("Read the CIB from standard input.");

    final Values<String> why =
            options.named("--why").texts("RSC", "Explain what happens to this resource.");

    final Values<String> whyNot =
            options.named("--why-not")
                    .texts(
                            "RSC=NODE",
                            "Explain why this resource does not run on this node, and what would change it.");

    final Flag simulate =
            options.named("-S", "--simulate")
                    .flag("Schedule, simulate the plan, and show the result.");

    final Flag inPlace =
            options.named("-X", "--in-place").flag("As -S, and write the result back to the file.");

    final Flag run = options.named("-R", "--run").flag("Only schedule.");

    final Value<String> time =
            options.named("-t", "--set-datetime")
                    .text("DATETIME", "Schedule for this moment (ISO 8601).");

    final Values<String> failures =
            options.named("-F", "--op-fail")
                    .texts("RSC_TASK_INTERVAL@NODE=RC", "Let an operation fail in the simulation.");

    final Value<Policy> policy =
            options.named("--policy")
                    .word(
                            Policy.class,
                            PolicyConverter.KNOWN,
                            "pacemaker|continuity",
                            "Scheduling policy to use: pacemaker (as Pacemaker decides) or continuity (what runs is not"
                                    + " interrupted where that can be avoided). Default: the cluster option"
                                    + " scheduling-policy, else pacemaker.");

    final ModificationOptions modifications = new ModificationOptions();

    final OutputOptions output = new OutputOptions();

    /// @param warn receives warnings about options that are ignored
    SimulationRequest request(Cib cib, Instant present, Consumer<String> warn) {
        whyNot.given().forEach(SimulateOptions::requirePair);
        var time = time(present);
        return new SimulationRequest(
                cib,
                depth(),
                time,
                modifications(warn),
                failures.given(),
                policy(cib, time, present),
                present);
    }

    /// Returns the one CIB that the options name, and fails if they name none or several, or one that `-X` can't write to.
    String documentName() {
        var given = new ArrayList<String>();
        file.given().ifPresent(given::add);
        xmlFile.given().ifPresent(given::add);
        if (pipe.isGiven()) given.add(CibFiles.STANDARD_INPUT);
        if (given.isEmpty()) {
            throw new Failure(Failure.USAGE, "No CIB given. Name a file, or - for standard input.");
        }
        if (given.size() > 1)
            throw new Failure(Failure.USAGE, "Only one CIB can be given: " + given);
        if (inPlace.isGiven() && given.getFirst().equals(CibFiles.STANDARD_INPUT)) {
            throw new Failure(
                    Failure.USAGE,
                    "-X writes back to the file, so it can't be used with standard input.");
        }
        if (inPlace.isGiven() && CibFiles.isWrapped(Path.of(given.getFirst()))) {
            throw new Failure(
                    Failure.USAGE,
                    "-X writes back to the file, and this one is compressed, or contains more than the CIB. Save to another file with -O.");
        }
        return given.getFirst();
    }

    private static void requirePair(String text) {
        int equals = text.indexOf('=');
        if (equals < 1 || equals == text.length() - 1) {
            throw new Failure(Failure.USAGE, "--why-not needs RSC=NODE, not '" + text + "'");
        }
    }

    /// Returns whether an option is given that requires the output to equal that of `crm_simulate`.
    boolean isCrmSimulateFormat() {
        return simulate.isGiven()
                || inPlace.isGiven()
                || run.isGiven()
                || output.scores.isGiven()
                || output.utilization.isGiven()
                || output.quiet.isGiven()
                || output.graph.given().isPresent()
                || output.dotFile.given().isPresent()
                || !failures.given().isEmpty();
    }

    /// Returns whether `--why` or `--why-not` is given.
    boolean hasWhyOption() {
        return !why.given().isEmpty() || !whyNot.given().isEmpty();
    }

    boolean isData() {
        return output.layout.isData();
    }

    /// Returns whether the plan is also executed in simulation. It is, except in the format of `crm_simulate`, where an
    /// option must ask for that.
    private Depth depth() {
        boolean asksForExecution =
                simulate.isGiven() || inPlace.isGiven() || !failures.given().isEmpty();
        return asksForExecution || !isCrmSimulateFormat() ? Depth.EXECUTION : Depth.PLAN;
    }

    private Policy policy(Cib cib, EffectiveTime time, Instant present) {
        return policy.given()
                .or(() -> Scheduler.policyOf(cib, time.instant(cib, present)))
                .orElse(Policy.PACEMAKER);
    }

    private EffectiveTime time(Instant present) {
        return time.given()
                .<EffectiveTime>map(text -> time(text, present))
                .orElseGet(EffectiveTime.OfDocument::new);
    }

    private static EffectiveTime time(String text, Instant present) {
        var instant = RuleDateParser.parse(text, present);
        if (instant.isPresent()) return new EffectiveTime.Given(text, instant.get());
        throw new Failure(
                Failure.USAGE,
                "'%s' is not a valid date and time. For example: '%s'."
                        .formatted(text, present.truncatedTo(ChronoUnit.SECONDS)));
    }

    /// Returns the modifications. `crm_simulate` ignores `-q` if nothing else is modified, so Systole does too when it prints
    /// that tool's format.
    private List<Modification> modifications(Consumer<String> warn) {
        var all = modifications.all();
        boolean isIgnored =
                isCrmSimulateFormat()
                        && !all.isEmpty()
                        && all.stream().allMatch(Modification.Quorum.class::isInstance);
        if (!isIgnored) return all;
        warn.accept(
                "-q is ignored, as by crm_simulate, where nothing else is changed. Leave out -S, -R and what else asks for the classical form.");
        return List.of();
    }
}

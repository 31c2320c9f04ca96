package io.systole.cli.simulate;

import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.command.OutputFormat;
import io.systole.simulator.ReportText.Extra;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;

/// The options of `systole simulate` that select what is printed, and which files are saved.
final class OutputOptions {
    final Options options = new Options();

    final OutputFormat.Choice layout = OutputFormat.option(options, "--format");

    final Flag scores = options.named("-s", "--show-scores").flag("Show the placement scores.");

    final Flag utilization =
            options.named("-U", "--show-utilization").flag("Show capacities and utilization.");

    final Flag attributes = options.named("-A", "--show-attrs").flag("Show node attributes.");

    final Flag failcounts =
            options.named("-c", "--show-failcounts")
                    .flag("Show fail counts and failed operations.");

    final Flag pending =
            options.named("-j", "--pending")
                    .flag("Show operations in progress. (They are shown anyway.)");

    final Flag quiet = options.named("-Q", "--quiet").flag("Show only what other options ask for.");

    final Values<Boolean> verbose =
            options.named("-V", "--verbose")
                    .flags(
                            "Also show problems of the CIB, the commands of all tools, and action numbers in the diagram.");
    final DisplayOptions display =
            new DisplayOptions(DisplayOptions.tool(options), this::isVerbose);

    final Value<Path> graph =
            options.named("-G", "--save-graph")
                    .value(Path.class, "FILE", "Save the transition graph as XML.");

    final Value<Path> dotFile =
            options.named("-D", "--save-dotfile")
                    .value(Path.class, "FILE", "Save the transition graph as a Graphviz diagram.");

    final Flag allActions =
            options.named("-a", "--all-actions")
                    .flag("Include optional and unrunnable actions in the diagram.");

    final Value<Path> input =
            options.named("-I", "--save-input")
                    .value(Path.class, "FILE", "Save the scheduler's input CIB.");

    final Value<Path> output =
            options.named("-O", "--save-output")
                    .value(Path.class, "FILE", "Save the resulting CIB.");

    boolean isVerbose() {
        return !verbose.given().isEmpty();
    }

    Set<Extra> extras() {
        var extras = EnumSet.noneOf(Extra.class);
        if (scores.isGiven()) extras.add(Extra.SCORES);
        if (utilization.isGiven()) extras.add(Extra.UTILIZATION);
        if (attributes.isGiven()) extras.add(Extra.ATTRIBUTES);
        if (failcounts.isGiven()) extras.add(Extra.FAILURES);
        if (quiet.isGiven()) extras.add(Extra.QUIET);
        return extras;
    }
}

package io.systole.cli.command;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The base class of all `systole` commands. A subclass declares its options as fields, in the order of its help, and returns the
/// exit code from `call`.
public abstract class Command implements Callable<Integer> {
    protected final Options options = new Options();
    private final CommandSpec command = CommandSpec.wrapWithoutInspection(this);

    /// Returns picocli's model of this command.
    public final CommandSpec command() {
        return command;
    }

    /// Sets the name and the help text. Call it once, after all options are declared.
    ///
    /// @param exitCodes each as `64:invalid usage`
    protected UsageMessageSpec describe(
            String name, String header, List<String> exitCodes, String... examples) {
        options.help();
        options.addTo(command);
        return command.name(name)
                .usageMessage()
                .header(header)
                .sortOptions(false)
                .exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(UsageMessageSpec.keyValuesMap(exitCodes.toArray(String[]::new)))
                .footerHeading(examples.length == 0 ? "" : "%nExamples:%n")
                .footer(examples);
    }

    /// Returns the standard output, which is flushed after each `println`.
    public final PrintWriter out() {
        return command.commandLine().getOut();
    }

    public final PrintWriter err() {
        return command.commandLine().getErr();
    }

    public final void print(String text) {
        out().print(text);
        out().flush();
    }
}

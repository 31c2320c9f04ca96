package io.systole.cli.command;

import io.systole.control.text.format.WrappedText;
import io.systole.http.client.RemoteException;
import io.systole.model.Policy;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// Configures picocli for all commands: how arguments are parsed, and how exceptions become messages and exit codes.
public final class CommandLines {
    private static final int INTERNAL_ERROR = 70;

    private CommandLines() {}

    /// Applies the common settings. Call it after the subcommands are added.
    public static CommandLine configure(CommandLine line) {
        line.setOut(writer(System.out));
        line.setErr(writer(System.err));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.registerConverter(Policy.class, new PolicyConverter());
        line.setPosixClusteredShortOptionsAllowed(true);
        line.setOverwrittenOptionsAllowed(true);
        line.setParameterExceptionHandler(CommandLines::reportWrongUsage);
        line.setExecutionExceptionHandler((e, command, _) -> reportFailure(e, command));
        return line;
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, stream.charset()), true);
    }

    private static int reportWrongUsage(ParameterException e, String[] arguments) {
        var err = e.getCommandLine().getErr();
        if (e instanceof UnmatchedArgumentException unmatched) reportUnmatched(unmatched, err);
        else err.println(e.getMessage());
        err.println("See `" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help`.");
        return Failure.USAGE;
    }

    private static void reportUnmatched(UnmatchedArgumentException e, PrintWriter err) {
        String first = e.getUnmatched().getFirst();
        boolean isOption = first.startsWith("-");
        boolean isCommand = !isOption && !e.getCommandLine().getSubcommands().isEmpty();
        err.println(
                isOption
                        ? "there is no option '" + first + "'"
                        : isCommand
                                ? "there is no command '" + first + "'"
                                : "'%s' is one argument too many.%s"
                                        .formatted(first, example(e.getCommandLine())));
        List<String> nearest = isOption || isCommand ? e.getSuggestions() : List.of();
        if (!nearest.isEmpty()) err.println("Maybe you mean '" + nearest.getFirst() + "'.");
    }

    /// Returns a sentence with the first example of the command's help, without its explanation.
    private static String example(CommandLine command) {
        return Stream.of(command.getCommandSpec().usageMessage().footer())
                .findFirst()
                .map(it -> " For example: " + it.strip().split(" {2,}", 2)[0])
                .orElse("");
    }

    private static int reportFailure(Exception e, CommandLine command) {
        var err = command.getErr();
        if (e instanceof Failure failure) {
            err.print(new WrappedText(DisplayOptions.defaults()).lines(failure.getMessage()));
            err.flush();
            return failure.exitCode();
        }
        if (e instanceof RemoteException remote) {
            err.println(remote.getMessage());
            return remote.reason() == RemoteException.Reason.NOT_ALLOWED
                    ? Failure.NOT_ALLOWED
                    : Failure.UNAVAILABLE;
        }
        err.println(
                "systole: internal error, please report it with the archive of `systole report`:");
        e.printStackTrace(err);
        return INTERNAL_ERROR;
    }
}

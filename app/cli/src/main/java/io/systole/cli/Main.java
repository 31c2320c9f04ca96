package io.systole.cli;

import io.systole.cli.access.LiveAccess;
import io.systole.cli.command.CommandGroups;
import io.systole.cli.command.CommandLines;
import io.systole.cli.command.CompletionCommand;
import io.systole.cli.command.Failure;
import io.systole.cli.command.ManPages;
import io.systole.cli.command.WaitNotices;
import io.systole.cli.conformance.Conformance;
import io.systole.cli.dev.Dev;
import io.systole.cli.live.ClusterCommands;
import io.systole.cli.report.ReportCommand;
import io.systole.cli.review.ReviewCommand;
import io.systole.cli.scheduler.SchedulerCommand;
import io.systole.cli.simulate.AuditCommand;
import io.systole.cli.simulate.Simulate;
import io.systole.control.text.format.CommandAliases;
import io.systole.model.XmlText;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.SystoleVersion;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The entry point of the `systole` command line: registers the subcommands and runs the one that the arguments name.
///
/// Each command documents its exit codes. For all of them 64 means wrong usage, and 70 a bug in Systole.
public final class Main implements Runnable {
    private static final Map<String, Supplier<CommandSpec>> COMMANDS = new LinkedHashMap<>();

    static {
        COMMANDS.putAll(ClusterCommands.all());
        COMMANDS.put("simulate", () -> new Simulate().command());
        COMMANDS.put("audit", () -> new AuditCommand().command());
        COMMANDS.put("review", () -> new ReviewCommand().command());
        COMMANDS.put(
                "report",
                () ->
                        new ReportCommand(
                                        new LiveAccess(Programs.ofThisHost()),
                                        Programs.ofThisHost(),
                                        Path.of("/"),
                                        new Version().getVersion()[0])
                                .command());
        COMMANDS.put("dev", () -> new Dev().command());
        COMMANDS.put("scheduler", () -> new SchedulerCommand().command());
        COMMANDS.put("conformance", () -> new Conformance().command());
    }

    private final CommandSpec command = CommandSpec.wrapWithoutInspection(this);

    private Main() {}

    public static void main(String[] arguments) {
        WaitNotices.start();
        System.exit(run(arguments));
    }

    /// Runs the command that the arguments name, and returns its exit code.
    public static int run(String... given) {
        for (int i = 0; i < given.length; i++) {
            Optional<String> obstacle = XmlText.obstacle(given[i]);
            if (obstacle.isEmpty()) continue;
            System.err.printf("systole: argument %d %s. Leave it out.%n", i + 1, obstacle.get());
            return Failure.USAGE;
        }
        String[] arguments = resolveAliases(given);
        int exitCode = commandLine(arguments).execute(arguments);
        if (!System.out.checkError()) return exitCode;
        System.err.println("systole: the output could not be written completely");
        return Failure.IO;
    }

    /// Translates a command name that is an alias to Systole's own, and reports that to the user.
    private static String[] resolveAliases(String... arguments) {
        if (arguments.length == 0) return arguments;
        CommandAliases.systoleCommand(arguments[0])
                .ifPresent(
                        ours -> System.err.println(CommandAliases.explanation(arguments[0], ours)));
        return CommandAliases.translated(List.of(arguments)).toArray(String[]::new);
    }

    @Override
    public void run() {
        command.commandLine().usage(command.commandLine().getOut());
    }

    /// Builds the parser. If the arguments name a command, only that one is set up, because setting up all would make a short
    /// command a fifth slower.
    static CommandLine commandLine(String... arguments) {
        var line = new CommandLine(new Main().described());
        var named = arguments.length == 0 ? null : COMMANDS.get(arguments[0]);
        if (named != null) return CommandLines.configure(line.addSubcommand(named.get()));
        // Shell completion runs `__names` at each Tab, so this command is set up alone, too.
        if (arguments.length > 0 && arguments[0].equals("__names"))
            return CommandLines.configure(line.addSubcommand(ClusterCommands.names()));
        // For the package's build. The help does not list it.
        if (arguments.length > 0 && arguments[0].equals("__man"))
            line.addSubcommand(new ManPages().command());
        CommandGroups.use(line);
        COMMANDS.values().forEach(command -> line.addSubcommand(command.get()));
        return CommandLines.configure(
                line.addSubcommand(new CompletionCommand().command())
                        .addSubcommand(new HelpCommand()));
    }

    private CommandSpec described() {
        command.usageMessage()
                .description("Keeps virtual machines running while hosts come and go.");
        return command.name("systole")
                .versionProvider(new Version())
                .addOption(
                        OptionSpec.builder("-h", "--help")
                                .usageHelp(true)
                                .description("Show this help message and exit.")
                                .build())
                .addOption(
                        OptionSpec.builder("-V", "--version")
                                .versionHelp(true)
                                .description("Print version information and exit.")
                                .build());
    }

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"systole " + SystoleVersion.read()};
        }
    }
}

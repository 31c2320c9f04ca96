package io.systole.cli.command;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Formats the list of commands in `systole --help`, grouped by purpose.
public final class CommandGroups {
    private record Group(String title, List<String> commands) {}

    private static final List<Group> GROUPS =
            List.of(
                    new Group(
                            "Inspect the cluster",
                            List.of(
                                    "status", "why", "why-not", "doctor", "history", "config",
                                    "wait", "report")),
                    new Group(
                            "Maintain hosts",
                            List.of(
                                    "drain",
                                    "undrain",
                                    "balance",
                                    "maintenance",
                                    "shutdown",
                                    "fence")),
                    new Group(
                            "Control VMs",
                            List.of(
                                    "migrate",
                                    "cancel",
                                    "relocate",
                                    "start",
                                    "stop",
                                    "restart",
                                    "cleanup",
                                    "pin",
                                    "avoid",
                                    "unpin")),
                    new Group(
                            "Configure VMs",
                            List.of("add", "edit", "remove", "check", "depend", "separate")),
                    new Group(
                            "Analyze files and simulate",
                            List.of("simulate", "audit", "review", "dev", "conformance")),
                    new Group(
                            "Set up",
                            List.of(
                                    "setup",
                                    "scheduler",
                                    "declare-capacity",
                                    "accept",
                                    "completion",
                                    "help")));

    private CommandGroups() {}

    public static void use(CommandLine line) {
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        line.getHelpSectionMap()
                .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::list);
    }

    private static String list(Help help) {
        var text = new StringBuilder();
        for (Group group : GROUPS) {
            text.append('\n').append(group.title()).append(":\n");
            for (String name : group.commands())
                Optional.ofNullable(help.subcommands().get(name))
                        .ifPresent(it ->
                                text.append(
                                        "  %-12s %s\n"
                                                .formatted(
                                                        name,
                                                        it.commandSpec()
                                                                .usageMessage()
                                                                .header()[0]
                                                                .replace("%n", ""))));
        }
        return text + "\nRun `systole COMMAND --help` for its options, examples and exit codes.\n";
    }
}

package io.systole.cli.command;

import io.systole.model.Policy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// `systole completion`: writes the script for completion in a shell. It describes the parent of this command.
public final class CompletionCommand extends Command {
    enum Shell {
        bash,
        zsh
    }

    /// Arguments whose names the cluster knows, and what `systole __names` calls them.
    private static final Map<String, String> NAMES =
            Map.of("HOST", "hosts", "VM", "vms", "VM|HOST", "all");

    private static final String ASKING =
            """
            # Names of this cluster; none if it does not answer soon.
            _systole_names() { timeout 2 systole __names "$1" 2>/dev/null; }
            """;

    public CompletionCommand() {
        this("1");
    }

    /// `generate-completion`, which needs no shell to be named.
    public static CommandSpec byFormerName() {
        CommandSpec former = new CompletionCommand("0..1").command().name("generate-completion");
        former.usageMessage().hidden(true);
        return former;
    }

    private CompletionCommand(String shells) {
        options.unnamed(shells, Shell.class, "bash|zsh", "The shell.");
        options.help();
        options.addTo(command());
        command()
                .name("completion")
                .usageMessage()
                .header("Print a shell completion script.")
                .footerHeading("%nExamples:%n")
                .footer(
                        "  source <(systole completion bash)     in ~/.bashrc",
                        "  source <(systole completion zsh)      in ~/.zshrc");
    }

    /// Values that a shell may complete, if there are any.
    ///
    /// Names of hosts and VMs are asked for when Tab is pressed. Until then the label stands for them.
    static @Nullable Iterable<String> candidates(Class<?> type, String label) {
        if (type == Policy.class) return PolicyConverter.KNOWN;
        return type == String.class && (NAMES.containsKey(label) || label.equals("FILE"))
                ? List.of("@" + label)
                : null;
    }

    /// The script works in both shells.
    @Override
    public Integer call() {
        String script = AutoComplete.bash("systole", command().commandLine().getParent());
        for (Map.Entry<String, String> names : NAMES.entrySet()) {
            String variable = names.getKey().replace("|", "") + "_pos_param_args";
            script =
                    script.replace(
                            "compReplyArray \"${%s[@]}\"".formatted(variable),
                            "_systole_names " + names.getValue());
        }
        // Without any candidates the shell completes file names.
        script =
                script.replace(
                        "compReplyArray \"${FILE_pos_param_args[@]}\" )",
                        "true ); compopt -o default 2>/dev/null");
        print(ASKING + script);
        return CommandLine.ExitCode.OK;
    }
}

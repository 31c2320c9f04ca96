package io.systole.cli.command;

import io.systole.model.Policy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;

/// `systole completion`: prints a completion script for bash and zsh, generated from the parent command.
public final class CompletionCommand extends Command {
    enum Shell {
        bash,
        zsh
    }

    /// Maps an argument's label to the query that lists its values: `HOST` is completed from `systole __names hosts`.
    private static final Map<String, String> NAMES =
            Map.of("HOST", "hosts", "VM", "vms", "VM|HOST", "all");

    private static final String NAMES_FUNCTION =
            """
            # Names of this cluster; none if it does not answer soon. The shell would expand other characters.
            _systole_names() { timeout 2 systole __names "$1" 2>/dev/null | grep -Ex '[[:alnum:]_.:@+-]+'; }
            """;

    public CompletionCommand() {
        options.positional("1", Shell.class, "bash|zsh", "The shell.");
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

    /// Returns the values that a shell may complete, or null if there are none.
    ///
    /// For hosts and VMs it returns only a placeholder such as `@HOST`, because the script queries the names when Tab is pressed.
    static @Nullable Iterable<String> candidates(Class<?> type, String label) {
        if (type == Policy.class) return PolicyConverter.KNOWN;
        return type == String.class && (NAMES.containsKey(label) || label.equals("FILE"))
                ? List.of("@" + label)
                : null;
    }

    /// Prints the script, which is the same for bash and zsh.
    @Override
    public Integer call() {
        String script = AutoComplete.bash("systole", command().commandLine().getParent());
        for (Map.Entry<String, String> names : NAMES.entrySet()) {
            // picocli's script lists the candidates in this variable. Query the cluster instead.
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
        print(NAMES_FUNCTION + script);
        return CommandLine.ExitCode.OK;
    }
}

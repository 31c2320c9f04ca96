package io.systole.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.command.CompletionCommand;
import io.systole.cli.command.ManPages;
import io.systole.cli.live.ClusterCommands;
import io.systole.cli.review.ReviewCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// What a shell and `man` get of the commands' definitions.
@Isolated("runs a script that it writes: a process started meanwhile would keep that file busy")
class ShellSupportTest {
    /// Answers as `systole __names` would.
    private static final String SYSTOLE =
            "#!/bin/sh\ncase $2 in hosts) echo xen1; echo xen2;; vms) echo web;; esac\n";

    @TempDir private Path directory;
    private final StringWriter out = new StringWriter();

    private void run(String... arguments) {
        var line = new CommandLine(CommandSpec.create().name("systole"));
        ClusterCommands.all().forEach((name, command) -> line.addSubcommand(name, command.get()));
        line.addSubcommand(new ReviewCommand().command());
        line.addSubcommand(new CompletionCommand().command())
                .addSubcommand(new ManPages().command());
        line.setOut(new PrintWriter(out, true));
        assertEquals(0, line.execute(arguments));
    }

    @ParameterizedTest
    @CsvSource({
        "drain xe, xen1 xen2",
        "migrate '', web",
        "migrate web xen2, xen2",
        "fence test xen1, xen1",
        "undr, undrain",
        "status --wa, --watch"
    })
    void tabCompletesCommandsOptionsAndTheNamesOfTheCluster(String typed, String completed)
            throws IOException {
        run("completion", "bash");
        Path script = Files.writeString(directory.resolve("completion"), out.toString());
        Path systole = Files.writeString(directory.resolve("systole"), SYSTOLE);
        assertTrue(systole.toFile().setExecutable(true));
        String test =
                "PATH=%s:$PATH; source %s; COMP_WORDS=(systole %s); COMP_CWORD=$((${#COMP_WORDS[@]}-1)); _complete_systole 2>/dev/null; echo ${COMPREPLY[*]}"
                        .formatted(directory, script, typed);
        var bash = new ProcessBuilder("bash", "-c", test).start();
        assertEquals(
                completed,
                new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
    }

    @Test
    void eachCommandHasAManualPage() throws IOException {
        run("__man", directory.toString());
        String page = Files.readString(directory.resolve("systole-fence-test.1"));
        assertTrue(page.contains("systole\\-fence\\-test \\- Fence an empty host"), page);
        assertTrue(page.contains(".B \\-\\-reason TEXT"), page);
        assertTrue(Files.exists(directory.resolve("systole-drain.1")));
    }

    @Test
    void tabCompletesFilesAfterACommandThatReadsThem() throws IOException {
        run("completion", "bash");
        Path script = Files.writeString(directory.resolve("completion"), out.toString());
        String test =
                "source %s; compopt() { last=$*; }; COMP_WORDS=(systole review ''); COMP_CWORD=2; _complete_systole; echo $last"
                        .formatted(script);
        var bash = new ProcessBuilder("bash", "-c", test).start();
        assertEquals(
                "-o default",
                new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
    }

    @Test
    void tabRunsNothingThatANameContains() throws IOException, InterruptedException {
        run("completion", "bash");
        Files.writeString(directory.resolve("completion"), out.toString());
        Path systole =
                Files.writeString(
                        directory.resolve("systole"), "#!/bin/sh\necho kvm1; echo '$(>ran)'\n");
        assertTrue(systole.toFile().setExecutable(true));
        String test =
                "PATH=.:$PATH; source ./completion; COMP_WORDS=(systole drain ''); COMP_CWORD=2; _complete_systole; echo ${COMPREPLY[*]} >offered";
        new ProcessBuilder("bash", "-c", test).directory(directory.toFile()).start().waitFor();
        assertFalse(Files.exists(directory.resolve("ran")));
        assertTrue(Files.readString(directory.resolve("offered")).contains("kvm1"));
    }
}

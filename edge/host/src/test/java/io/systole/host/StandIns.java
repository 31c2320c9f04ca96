package io.systole.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs the package's scripts with stand-ins for the programs that they call.
public record StandIns(Path folder) {
    public static final Path SCRIPTS =
            Path.of(System.getProperty("systole.home"), "app/packages/src/main/systole");

    /// Replaces the program in one step, because a script in the background may be reading it.
    public void program(String name, String shell) throws IOException {
        Path text = file(name + ".text", "#!/bin/sh\n" + shell);
        Path next = folder.resolve(name + ".next");
        // A file that we write may stay open in the child of another test, and can't be run until
        // then.
        Process copy =
                new ProcessBuilder("install", "-m755", text.toString(), next.toString()).start();
        assertEquals(0, copy.onExit().join().exitValue());
        Files.delete(text);
        Files.move(next, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    public Path file(String name, String content) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, content);
    }

    /// @return the output, then the exit code
    public List<String> run(
            String shell, String script, String input, Map<String, String> environment)
            throws IOException, InterruptedException {
        String text =
                Files.readString(SCRIPTS.resolve(script))
                        .replace("/usr/lib/systole/helper", folder + "/helper");
        Path copy = folder.resolve(script + ".copy");
        // Written only once: an earlier call may have left it running in the background.
        if (!Files.exists(copy)) Files.writeString(copy, text);
        var builder =
                new ProcessBuilder(shell, copy.toString())
                        .redirectErrorStream(true)
                        .redirectInput(file("input", input + "\n").toFile());
        builder.environment().putAll(environment);
        builder.environment().merge("PATH", folder.toString(), (path, first) -> first + ":" + path);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        var lines = new ArrayList<>(output.lines().toList());
        lines.add(Integer.toString(process.waitFor()));
        return lines;
    }
}

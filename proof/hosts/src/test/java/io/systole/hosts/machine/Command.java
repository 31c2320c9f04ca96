package io.systole.hosts.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// A program that has ended, with its output and errors together.
public record Command(String line, int exitCode, String output) {

    public boolean succeeded() {
        return exitCode == 0;
    }

    /// Returns the output, or throws an exception if the program failed.
    public String expectSuccess() {
        if (!succeeded()) {
            throw new IllegalStateException(
                    "'%s' ended with %d: %s".formatted(line, exitCode, output));
        }
        return output;
    }

    public static Command run(List<String> words) {
        try {
            Process process = start(words);
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            // Whether `systole` prints these notices depends on the load of this machine.
            output = output.replaceAll("(?m)^Still waiting for .*\n", "").strip();
            return new Command(String.join(" ", words), process.waitFor(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted while running " + words, e);
        }
    }

    /// Starts a program with a minimal environment, so that nothing depends on the user's.
    static Process start(List<String> words) throws IOException {
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment()
                .put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        builder.environment().put("LANG", "C.UTF-8");
        return builder.start();
    }
}

package io.systole.cli.dev;

import io.systole.cli.command.CommandLines;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/// The result of lines that were typed at the prompt of `systole dev`.
record DevPrompt(int exitCode, String output) {
    /// @param cluster the options that name it
    static DevPrompt run(List<String> cluster, String... lines) {
        var options = new ArrayList<>(cluster);
        options.addAll(List.of("--interactive", "--plain", "--speed", "max"));
        var out = new StringWriter();
        InputStream before = System.in;
        System.setIn(
                new ByteArrayInputStream(
                        (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8)));
        try {
            int code =
                    CommandLines.configure(new CommandLine(new Dev().command()))
                            .setOut(new PrintWriter(out))
                            .setErr(new PrintWriter(out))
                            .execute(options.toArray(String[]::new));
            return new DevPrompt(code, out.toString());
        } finally {
            System.setIn(before);
        }
    }
}

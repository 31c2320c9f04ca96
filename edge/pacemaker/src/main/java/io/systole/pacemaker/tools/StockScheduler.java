package io.systole.pacemaker.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Asks Pacemaker's own scheduler, by `crm_simulate`, for what it would decide: the way out when ours can't.
public final class StockScheduler {
    private static final int SECONDS = 30;

    private final Path simulator;

    public StockScheduler(Path simulator) {
        this.simulator = simulator;
    }

    /// The transition graph, or nothing if that scheduler can't be asked or has no answer either.
    public Optional<Element> decide(Element document) {
        try {
            Process process =
                    new ProcessBuilder(
                                    simulator.toString(),
                                    "--run",
                                    "--quiet",
                                    "--xml-pipe",
                                    "--save-graph",
                                    "/dev/stdout")
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            // Its end closes the stream that is read below.
            CompletableFuture.delayedExecutor(SECONDS, TimeUnit.SECONDS)
                    .execute(process::destroyForcibly);
            try {
                try (var out = new OutputStreamWriter(process.getOutputStream(), UTF_8)) {
                    CibWriter.write(document, out);
                }
                return graphIn(process.getInputStream());
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException unusable) {
            return Optional.empty();
        }
    }

    private static Optional<Element> graphIn(InputStream text) {
        return switch (XmlTreeReader.parse(text, "crm_simulate")) {
            case XmlTreeReader.Parsed.Tree(var root) when root.is("transition_graph") ->
                    Optional.of(root);
            case XmlTreeReader.Parsed.Tree _, XmlTreeReader.Parsed.Broken _ -> Optional.empty();
        };
    }
}

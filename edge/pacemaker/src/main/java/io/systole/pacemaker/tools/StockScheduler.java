package io.systole.pacemaker.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Runs Pacemaker's own scheduler on a CIB through `crm_simulate`, as a fallback when Systole's fails, and for comparisons.
public final class StockScheduler {
    private static final int TIMEOUT_SECONDS = 30;

    private final Path simulator;

    public StockScheduler(Path simulator) {
        this.simulator = simulator;
    }

    /// Returns the transition graph, or empty if `crm_simulate` can't be run or produces none.
    public Optional<Element> decide(Element document) {
        return decide(new ByteArrayInputStream(CibWriter.write(document).getBytes(UTF_8)));
    }

    /// Like [#decide(Element)], for the XML text of a CIB.
    public Optional<Element> decide(InputStream document) {
        try {
            Process process =
                    ChildProcesses.builder(
                                    List.of(
                                            simulator.toString(),
                                            "--run",
                                            "--quiet",
                                            "--xml-pipe",
                                            "--save-graph",
                                            "/dev/stdout"))
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            // Killing the process closes the stream that is read below.
            CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .execute(process::destroyForcibly);
            try {
                try (var out = process.getOutputStream()) {
                    document.transferTo(out);
                }
                return XmlTreeReader.parse(process.getInputStream(), "crm_simulate")
                        .tree()
                        .filter(root -> root.is("transition_graph"));
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException unusable) {
            return Optional.empty();
        }
    }
}

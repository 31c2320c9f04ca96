package io.systole.cli.conformance;

import io.systole.cib.Cib;
import io.systole.cib.Problem;
import io.systole.cib.rule.RuleDateParser;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.model.PacemakerVersion;
import io.systole.model.Policy;
import io.systole.simulator.ReportText;
import io.systole.simulator.ReportText.Extra;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.SimulationRequest.Depth;
import io.systole.simulator.SimulationRequest.EffectiveTime;
import io.systole.transition.xml.DotText;
import io.systole.transition.xml.GraphXml;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Simulates the CIB of one conformance case, and renders the summary, transition graph, dot graph and scores. It ignores the
/// Pacemaker version that the CIB names, and behaves as the newest, which recorded the expected outputs.
///
/// A case is a CIB with the outputs that Pacemaker has produced for it.
///
/// @param present the real time. A case is decided for this time unless its arguments or its CIB give one
public record CaseRunner(Policy policy, Instant present) {

    /// The outputs of a case, or the reason why there are none.
    public sealed interface Outcome {
        record Texts(Map<OutputKind, String> texts) implements Outcome {}

        record Nothing(String reason) implements Outcome {}
    }

    /// Runs one case. An exception becomes its outcome, so that it does not affect other cases.
    @SuppressWarnings("CatchAndPrintStackTrace")
    public Outcome run(Path cibFile, List<String> arguments) {
        var time = parseTime(arguments);
        if (time.isEmpty()) {
            return new Outcome.Nothing(
                    "cases.tsv: can't use the arguments '%s'; only -t with an ISO 8601 date is supported"
                            .formatted(String.join(" ", arguments)));
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(cibFile))) {
            return switch (CibReader.read(in, cibFile.getFileName().toString())) {
                case ReadResult.Refused(var problems) ->
                        new Outcome.Nothing(
                                problems.stream()
                                        .map(Problem::toString)
                                        .collect(Collectors.joining("; ")));
                case ReadResult.Read(var cib) ->
                        new Outcome.Texts(
                                texts(
                                        CibReader.fromTree(cib.root(), PacemakerVersion.NEWEST),
                                        time.get()));
            };
        } catch (IOException failure) {
            return new Outcome.Nothing(FileProblem.describe(cibFile, failure));
        } catch (RuntimeException | StackOverflowError failure) {
            return new Outcome.Nothing(reason(failure));
        }
    }

    /// Returns the four outputs for one CIB.
    public Map<OutputKind, String> texts(Cib cib, EffectiveTime time) {
        var request =
                new SimulationRequest(
                        cib,
                        Depth.EXECUTION,
                        time,
                        /* modifications= */ List.of(),
                        /* failures= */ List.of(),
                        policy,
                        present);
        return texts(Simulation.run(request));
    }

    private static Map<OutputKind, String> texts(SimulationReport report) {
        var texts = new EnumMap<OutputKind, String>(OutputKind.class);
        var remarks = new StringBuilder();
        report.remarks().forEach(remark -> remarks.append(remark).append('\n'));
        texts.put(
                OutputKind.SUMMARY,
                remarks + ReportText.render(report, EnumSet.noneOf(Extra.class)));
        texts.put(
                OutputKind.SCORES,
                ReportText.render(report, EnumSet.of(Extra.SCORES, Extra.QUIET)));
        report.schedule()
                .ifPresent(schedule -> {
                    texts.put(OutputKind.GRAPH, GraphXml.write(schedule.graph()));
                    texts.put(
                            OutputKind.DOT,
                            DotText.write(schedule.diagram(), /* everything= */ false));
                });
        return texts;
    }

    private Optional<EffectiveTime> parseTime(List<String> arguments) {
        if (arguments.isEmpty()) return Optional.of(new EffectiveTime.OfDocument());
        if (arguments.size() != 2 || !arguments.getFirst().equals("-t")) return Optional.empty();
        String text = arguments.getLast();
        return RuleDateParser.parse(text, present)
                .map(instant -> new EffectiveTime.Given(text, instant));
    }

    private static String reason(Throwable failure) {
        var where = failure.getStackTrace();
        return failure + (where.length == 0 ? "" : " at " + where[0]);
    }
}

package io.systole.random.mixture;

import io.systole.cib.document.Element;
import io.systole.cli.conformance.CaseRunner;
import io.systole.cli.conformance.OutputKind;
import io.systole.cli.conformance.TextComparison;
import io.systole.model.Policy;
import io.systole.random.Documents;
import io.systole.simulator.SimulationRequest.EffectiveTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs both schedulers on a document and finds the differences.
final class SchedulerComparison {
    private final StockScheduler stock;
    private final CaseRunner ourScheduler = new CaseRunner(Policy.PACEMAKER, MixedCluster.NOW);

    SchedulerComparison(StockScheduler stock) {
        this.stock = stock;
    }

    /// @param lines   lines that only one of them prints, by kind of text: `-` the installed one, `+` ours
    /// @param version a known difference of the installed version that may explain it
    record Difference(Map<OutputKind, List<String>> lines, Optional<VersionDifference> version) {
        boolean isNone() {
            return lines.isEmpty();
        }

        /// Often the same for differences with the same cause: the first line, without names and numbers.
        String signature() {
            var first = lines.entrySet().iterator().next();
            String line = first.getValue().isEmpty() ? "order" : first.getValue().getFirst();
            String plain =
                    line.replaceAll("\\b[a-z]*r\\d[a-c]?(?=\\b|_)", "R")
                            .replaceAll("n\\d", "N")
                            .replaceAll("\\d+", "#");
            return first.getKey() + " " + plain.substring(0, Math.min(plain.length(), 80));
        }
    }

    /// Empty if one of them refuses the document, crashes, or does not finish.
    Optional<Difference> difference(Element root) {
        String text = Documents.text(root);
        var theirs = stock.texts(text);
        var cib = Documents.read(text);
        if (theirs.isEmpty() || cib.isEmpty()) return Optional.empty();
        var ours = ourScheduler.texts(cib.get(), new EffectiveTime.OfDocument());
        var lines = new EnumMap<OutputKind, List<String>>(OutputKind.class);
        for (OutputKind kind : OutputKind.values()) {
            String their = Wording.common(kind, theirs.get().getOrDefault(kind, ""));
            String our = Wording.common(kind, ours.getOrDefault(kind, ""));
            ours.put(kind, our);
            if (!TextComparison.equivalent(kind, their, our))
                lines.put(kind, only(kind, their, our));
        }
        Optional<VersionDifference> version = Optional.empty();
        if (!lines.isEmpty()) version = version(root, ours, lines);
        return Optional.of(new Difference(lines, version));
    }

    private static Optional<VersionDifference> version(
            Element root, Map<OutputKind, String> ours, Map<OutputKind, List<String>> lines) {
        for (VersionDifference one : VersionDifference.values())
            if (one.explains(root, ours, lines.keySet())) return Optional.of(one);
        return Optional.empty();
    }

    private static List<String> only(OutputKind kind, String their, String our) {
        var lines = new ArrayList<String>();
        for (String line : TextComparison.missing(kind, our, their)) lines.add("- " + line);
        for (String line : TextComparison.missing(kind, their, our)) lines.add("+ " + line);
        return lines;
    }
}

package io.systole.cli.review;

import io.systole.cib.patch.CibVersion;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.past.review.SavedInput;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Detects duplicates, gaps and a wrong order in the saved scheduler inputs that `systole review` reads chronologically. Each
/// host numbers each series (`pe-input`, `pe-warn`, `pe-error`) separately.
final class InputSequence {
    /// How an input relates to the one before: it follows directly, it follows after missing inputs, or it is the same
    /// again.
    enum Position {
        NEXT,
        AFTER_GAP,
        COPY
    }

    private static final Pattern NAME =
            Pattern.compile("(.*)(pe-(?:input|warn|error)-)(\\d{1,9})(\\.[^/]*)?");

    /// @param owner a directory or a DC. Both are tracked, because one host's inputs may be spread over several reports, and one
    ///              directory may hold the inputs of all hosts
    private record Series(String owner, String prefix) {}

    private record Numbered(int number, Instant at) {}

    private final Map<Series, Numbered> latest = new HashMap<>();
    private final Set<NodeName> dcs = new HashSet<>();
    private final Consumer<InputProblem> problems;
    private final ReviewSentences sentences;
    private Optional<SavedInput> last = Optional.empty();
    private boolean hasReportedOrder;

    InputSequence(Consumer<InputProblem> problems, ReviewSentences sentences) {
        this.problems = problems;
        this.sentences = sentences;
    }

    Optional<SavedInput> last() {
        return last;
    }

    Position add(SavedInput input) {
        // Record the file's number before the test for a copy: a copy continues its series, too.
        Optional<InputProblem> gap = advanceSeries(input);
        if (last.filter(it -> isCopy(it, input)).isPresent()) return Position.COPY;
        last.ifPresent(before -> checkOrder(before, input));
        last = Optional.of(input);
        CibValues.dc(input.document()).ifPresent(dcs::add);
        gap.ifPresent(problems);
        return gap.isPresent() ? Position.AFTER_GAP : Position.NEXT;
    }

    /// Returns a problem that names the hosts from which there is no input, if any. Only the DC saves inputs.
    Optional<InputProblem> hostsWithoutInputs() {
        var hosts =
                last.stream()
                        .flatMap(it -> CibValues.clusterNodes(it.document()).keySet().stream())
                        .filter(host -> !dcs.contains(host))
                        .map(NodeName::value)
                        .toList();
        if (hosts.isEmpty()) return Optional.empty();
        return Optional.of(
                new InputProblem(
                        InputProblem.Kind.HOST_WITHOUT_INPUTS,
                        "No input is from %s. A host saves them only while it is the DC; if it has any, add its directory."
                                .formatted(String.join(" or ", hosts))));
    }

    /// Compares only time, version and DC. The texts of two copies may differ, because a report masks secrets.
    private static boolean isCopy(SavedInput one, SavedInput other) {
        return one.at().equals(other.at())
                && CibVersion.of(one.document()).equals(CibVersion.of(other.document()))
                && dcUuid(one).equals(dcUuid(other));
    }

    private static String dcUuid(SavedInput input) {
        return input.document().attribute("dc-uuid", "");
    }

    /// Reports the first input whose configuration is older than that of its predecessor.
    private void checkOrder(SavedInput before, SavedInput input) {
        if (hasReportedOrder) return;
        // next() resets the count of status updates, so only the configurations are compared.
        CibVersion version = CibVersion.of(input.document()).next();
        if (version.compareTo(CibVersion.of(before.document()).next()) >= 0) return;
        hasReportedOrder = true;
        problems.accept(
                new InputProblem(
                        InputProblem.Kind.OUT_OF_ORDER,
                        "%s is later than %s, but has an older configuration: a clock was wrong, the cluster was split, or these are two clusters."
                                .formatted(input.name(), before.name())));
    }

    /// Records the input's number in two series: that of its DC and that of its directory. Returns a problem if numbers are
    /// missing before it. There is no gap if the input is the first of both series, or continues either of them.
    private Optional<InputProblem> advanceSeries(SavedInput input) {
        var name = NAME.matcher(input.name());
        if (!name.matches()) return Optional.empty();
        String directory = name.group(1);
        String prefix = name.group(2);
        var current = new Numbered(Integer.parseInt(name.group(3)), input.at());
        var previous = new ArrayList<Numbered>();
        for (String owner : List.of(dcUuid(input), directory))
            Optional.ofNullable(latest.put(new Series(owner, prefix), current))
                    .ifPresent(previous::add);
        boolean continuesSeries =
                previous.stream().anyMatch(it -> expected(it, current) >= current.number());
        if (previous.isEmpty() || continuesSeries) return Optional.empty();
        int firstMissing = expected(previous.getFirst(), current);
        String files =
                firstMissing == current.number() - 1
                        ? firstMissing + " is"
                        : "%d to %d are".formatted(firstMissing, current.number() - 1);
        return Optional.of(
                new InputProblem(
                        InputProblem.Kind.MISSING,
                        "%s%s%s missing, between %s and %s."
                                .formatted(
                                        directory,
                                        prefix,
                                        files,
                                        sentences.time(previous.getFirst().at()),
                                        sentences.time(current.at()))));
    }

    /// Returns the number that should follow `previous`. If `current` is lower, the series has wrapped around: to 0 or 1,
    /// depending on the version of Pacemaker.
    private static int expected(Numbered previous, Numbered current) {
        return current.number() >= previous.number() ? previous.number() + 1 : 1;
    }
}

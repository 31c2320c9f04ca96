package io.systole.scheduler.result.explain;

import static java.util.stream.Collectors.joining;

import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A tree that explains a decision: a [Reason], and the causes of that reason. The leaves are what an operator can change, such
/// as a setting or a failure.
public record Cause(Reason reason, List<Cause> because) {
    public Cause {
        because = List.copyOf(because);
    }

    /// One sentence of the tree, for display.
    ///
    /// @param depth 0 for a cause of the decision itself
    /// @param isLink whether this line only connects the line above with the lines below
    public record Line(int depth, String sentence, boolean isLink) {}

    /// Returns this cause and all beneath it, each before its own causes.
    public Stream<Cause> all() {
        return Stream.concat(Stream.of(this), because.stream().flatMap(Cause::all));
    }

    /// Whether any reason beneath this cause matches.
    public boolean isDueTo(Predicate<Reason> which) {
        return reasons(because).stream().anyMatch(which);
    }

    public static List<Reason> reasons(List<Cause> causes) {
        return causes.stream().flatMap(Cause::all).map(Cause::reason).distinct().toList();
    }

    public static List<String> sentences(List<Cause> causes) {
        return lines(causes, Reason::sentence).stream().map(Line::sentence).toList();
    }

    /// Returns the most informative sentences, in one line.
    public static String inBrief(List<Cause> causes) {
        return CauseOutline.of(lines(causes, Reason::sentence)).stream()
                .map(Line::sentence)
                .collect(joining("; "));
    }

    /// Flattens the trees into lines: each sentence once, followed by its causes.
    public static List<Line> lines(List<Cause> causes, Function<Reason, String> wording) {
        var lines = new LinkedHashMap<String, Line>();
        collect(causes, 0, wording, lines);
        return List.copyOf(lines.values());
    }

    /// Adds the lines of these causes and of all beneath them. Siblings with the same sentence are merged. If a sentence is
    /// already in `lines`, it is not repeated, and its causes take its depth.
    private static void collect(
            List<Cause> causes,
            int depth,
            Function<Reason, String> wording,
            Map<String, Line> lines) {
        var causesBySentence = new LinkedHashMap<String, List<Cause>>();
        var linkSentences =
                causes.stream().filter(Cause::isLink).map(it -> wording.apply(it.reason)).toList();
        for (Cause cause : withoutMootScores(causes))
            for (Cause shown : cause.onlyRepeatsScore() ? cause.because : List.of(cause)) {
                List<NodeName> banned = shown.nodesWithSameBan(causes);
                // One constraint that bans several nodes is explained once, for the first of them.
                if (shown.reason instanceof Reason.Banned ban && banned.size() > 1)
                    causesBySentence.putIfAbsent(
                            ReasonText.banned(ban, NameList.or(banned)),
                            new ArrayList<>(shown.because));
                else
                    causesBySentence
                            .computeIfAbsent(wording.apply(shown.reason), _ -> new ArrayList<>())
                            .addAll(shown.because);
            }
        causesBySentence.forEach((sentence, beneath) -> {
            var line = new Line(depth, sentence, linkSentences.contains(sentence));
            boolean isNew = lines.putIfAbsent(sentence, line) == null;
            collect(beneath, isNew ? depth + 1 : depth, wording, lines);
        });
    }

    /// Drops a cause that says that another node has a higher score (`Outweighed`), if an earlier cause already rules out
    /// the node. Such a cause is kept if the other node's score is INFINITY, which no request can outweigh.
    private static List<Cause> withoutMootScores(List<Cause> causes) {
        var kept = new ArrayList<Cause>();
        for (Cause cause : causes) {
            boolean isFinite =
                    cause.reason instanceof Reason.Outweighed it && !it.otherScore().isInfinity();
            var earlier = causes.stream().takeWhile(it -> !it.equals(cause)).map(Cause::reason);
            if (!isFinite || earlier.noneMatch(NodeObstacles::excludes)) kept.add(cause);
        }
        return kept;
    }

    /// Whether this cause only leads to its own causes, so that an outline drops it first. Such causes are an outcome that
    /// a hold prevents (`Spared`), the rule of a constraint, and the statement that a resource is kept stopped.
    private boolean isLink() {
        return !because.isEmpty()
                && (reason instanceof Reason.Spared
                        || reason instanceof Reason.Rule
                        || reason instanceof Reason.Disabled);
    }

    /// If this cause is a ban by a constraint, returns all nodes from which that constraint bans the resource in `causes`.
    private List<NodeName> nodesWithSameBan(List<Cause> causes) {
        if (!(reason instanceof Reason.Banned own) || !own.by().isConstraint()) return List.of();
        return causes.stream()
                .flatMap(it ->
                        it.reason instanceof Reason.Banned ban
                                        && ban.resource().equals(own.resource())
                                        && ban.by().equals(own.by())
                                ? Stream.of(ban.node())
                                : Stream.empty())
                .distinct()
                .toList();
    }

    /// Whether this cause only reports a score that comes from a request or a failed migration. Then the request or migration is
    /// shown instead of the score.
    private boolean onlyRepeatsScore() {
        boolean isScore =
                reason instanceof Reason.Banned
                        || reason instanceof Reason.Outweighed
                        || reason instanceof Reason.Stays;
        return isScore
                && because.stream()
                        .map(Cause::reason)
                        .anyMatch(it ->
                                it instanceof Reason.Requested
                                        || it instanceof Reason.MigrationFailed);
    }
}

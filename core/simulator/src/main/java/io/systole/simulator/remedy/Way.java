package io.systole.simulator.remedy;

import static java.util.stream.Collectors.joining;

import io.systole.scheduler.Schedule;
import io.systole.scheduler.explain.Outcome;
import io.systole.scheduler.outage.HeldResource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Remedies that were tried together, and what came of it.
///
/// @param result what then happens to the resources that were asked about
/// @param besides what else happens that would not have happened
/// @param held what then stays on a node that it would have left
public record Way(
        List<Remedy> remedies,
        List<Outcome> result,
        List<Outcome> besides,
        List<HeldResource> held) {
    private static final int MOST_TOLD = 4;

    static final Comparator<Way> MILDEST_FIRST =
            Comparator.<Way, Boolean>comparing(way -> !way.held.isEmpty())
                    .thenComparing(way -> Collections.max(List.of(way.harm(), Remedy.Harm.SETTING)))
                    .thenComparingLong(way ->
                            Stream.concat(way.result.stream(), way.besides.stream())
                                    .filter(Outcome::disturbed)
                                    .count())
                    .thenComparing(Way::harm)
                    .thenComparingInt(way -> way.remedies.size());

    public Remedy.Harm harm() {
        return remedies.stream().map(Remedy::harm).max(Comparator.naturalOrder()).orElseThrow();
    }

    /// What to do, in the imperative.
    public String deed() {
        return some(remedies.stream().map(Remedy::deed), ", and ");
    }

    /// When it is a good idea; empty if always.
    public String condition() {
        return some(remedies.stream().map(Remedy::condition).filter(it -> !it.isEmpty()), " and ");
    }

    /// Lines for the shell, each of which does all that a command can do of it.
    public List<String> commands() {
        return Commands.lines(remedies.stream().map(Remedy::commands).toList());
    }

    /// One such line that needs neither pcs nor crmsh; empty if all is to be done by hand.
    public String command() {
        return Commands.line(remedies.stream().map(Remedy::commands).toList(), Commands::anywhere);
    }

    /// `erp starts on n2; also wiki restarts on n1`
    public String effect() {
        var changed = result.stream().filter(it -> it.change().isPresent()).toList();
        String text =
                result.isEmpty() ? "it is gone" : clauses(changed.isEmpty() ? result : changed);
        if (!besides.isEmpty()) text += "; also " + clauses(besides);
        if (!held.isEmpty())
            text +=
                    "; but "
                            + some(held.stream().map(it -> it.node().value()), ", ")
                            + " can't be emptied";
        return text;
    }

    /// All but the commands.
    public String summary() {
        boolean isByHand =
                remedies.stream()
                        .anyMatch(it ->
                                it.commands().equals(Commands.NONE)
                                        || it.change() instanceof Change.CleanUp);
        return "%s%s (%s: %s)"
                .formatted(
                        deed(),
                        condition().isEmpty() ? "" : ", " + condition(),
                        isByHand ? "tried as if you had" : "tried",
                        effect());
    }

    /// All in one line.
    public String sentence() {
        return summary()
                + (commands().isEmpty()
                        ? ""
                        : commands().stream().collect(joining("`, or `", ": `", "`")));
    }

    private static String clauses(List<Outcome> outcomes) {
        return some(outcomes.stream().map(Outcome::clause), ", ");
    }

    private static String some(Stream<String> texts, String joint) {
        var all = texts.distinct().toList();
        return all.size() <= MOST_TOLD
                ? String.join(joint, all)
                : String.join(joint, all.subList(0, MOST_TOLD - 1))
                        + ", and "
                        + (all.size() - MOST_TOLD + 1)
                        + " more";
    }

    /// The cluster when the remedies have been applied, before anything is done about them.
    public Schedule.Input appliedTo(Schedule.Input input) {
        return Trials.changed(input, remedies.stream().map(Remedy::change).toList());
    }
}

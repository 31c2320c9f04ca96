package io.systole.simulator.remedy;

import io.systole.model.Commands;
import io.systole.model.NameList;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.explain.Outcome;
import io.systole.scheduler.outage.Fix;
import io.systole.scheduler.outage.HeldResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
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
    private static final int MAX_SHOWN = 4;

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

    /// What to do, in the imperative. The same change of several resources or orderings is named once.
    public String action() {
        var alike = new LinkedHashMap<Object, List<Remedy>>();
        for (Remedy remedy : remedies)
            alike.computeIfAbsent(remedy.step(), _ -> new ArrayList<>()).add(remedy);
        return some(alike.values().stream().map(Way::action), ", and ");
    }

    private static String action(List<Remedy> alike) {
        Remedy first = alike.getFirst();
        if (alike.size() == 1) return first.action();
        if (!(first.change() instanceof Change.Meta meta))
            return "make the orderings %s optional"
                    .formatted(
                            NameList.and(
                                    alike.stream()
                                            .flatMap(it -> it.change().constraint().stream())
                                            .map("'%s'"::formatted)
                                            .toList()));
        return "set %s=%s on %s"
                .formatted(
                        meta.name(),
                        meta.value(),
                        NameList.and(
                                alike.stream()
                                        .map(it -> ((Change.Meta) it.change()).resource())
                                        .toList()));
    }

    /// When it is a good idea; empty if always.
    public String condition() {
        var conditions = new LinkedHashMap<Object, List<String>>();
        for (Remedy remedy : remedies)
            if (!remedy.condition().isEmpty())
                conditions
                        .computeIfAbsent(remedy.step(), _ -> new ArrayList<>())
                        .add(remedy.condition());
        return some(
                conditions.values().stream()
                        .map(it ->
                                it.getFirst()
                                        + (it.stream().distinct().count() > 1
                                                ? ", and likewise the others"
                                                : "")),
                " and ");
    }

    /// Alternative lines for the shell, each of which does all that a command can do of it.
    public List<String> commands() {
        return Commands.alternatives(steps());
    }

    /// One such line that needs neither pcs nor crmsh; empty if all is to be done by hand.
    public String command() {
        return Commands.portable(steps());
    }

    private List<Commands> steps() {
        return remedies.stream().map(Remedy::commands).toList();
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

    public Fix fix() {
        boolean isByHand =
                remedies.stream()
                        .anyMatch(it ->
                                (it.isRepair() && !(it.change() instanceof Change.Later))
                                        || it.change() instanceof Change.CleanUp);
        return new Fix(
                action() + (condition().isEmpty() ? "" : ", " + condition()),
                (isByHand ? "simulated, assuming the repair works: " : "simulated: ") + effect(),
                steps());
    }

    private static String clauses(List<Outcome> outcomes) {
        return some(outcomes.stream().map(Outcome::clause), ", ");
    }

    private static String some(Stream<String> texts, String joint) {
        var all = texts.distinct().toList();
        return all.size() <= MAX_SHOWN
                ? String.join(joint, all)
                : String.join(joint, all.subList(0, MAX_SHOWN - 1))
                        + ", and "
                        + (all.size() - MAX_SHOWN + 1)
                        + " more";
    }

    /// The cluster when the remedies have been applied, before anything is done about them.
    public Schedule.Input appliedTo(Schedule.Input input) {
        return Trials.changed(input, remedies.stream().map(Remedy::change).toList());
    }
}

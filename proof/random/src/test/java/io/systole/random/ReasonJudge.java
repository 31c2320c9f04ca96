package io.systole.random;

import io.systole.cib.xml.CibReader;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ResourceLink;
import io.systole.scheduler.result.explain.ScorePart;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Judges the cause that `why` or `why-not` names first, by taking it out of a copy of the CIB.
final class ReasonJudge {
    enum Verdict {
        /// Without it the result changes.
        DECISIVE,
        /// Without it the answer names another cause, and nothing shows that the first has no effect.
        ONE_OF_SEVERAL,
        /// Without it the result is the same, and no other cause appears.
        UNCHANGED,
        /// Another cause appears, and the result changes when only the others are taken out.
        NO_EFFECT,
        /// No command takes it out: a lost host, a group, a tie.
        NOT_JUDGED
    }

    /// How many other causes are taken out, one after the other.
    private static final int MOST_OTHERS = 4;

    /// `why-not` is asked about the first resources of a document only, for time.
    private static final int MOST_RESOURCES = 6;

    private record Answer(Object result, List<Cause> causes) {}

    private final Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
    private final Map<String, String> faults = new LinkedHashMap<>();

    /// Returns the causes that do not decide, by question.
    Map<String, String> faults() {
        return faults;
    }

    int judged() {
        return count(Verdict.DECISIVE) + count(Verdict.ONE_OF_SEVERAL) + faults.size();
    }

    private int count(Verdict verdict) {
        return counts.getOrDefault(verdict, 0);
    }

    @Override
    public String toString() {
        return "first causes: " + counts;
    }

    /// The instances of a clone are left out: they swap their numbers from plan to plan.
    void judge(String name, Schedule schedule) {
        Explanation plan = schedule.explanation();
        var unique =
                plan.outcomes().stream().filter(it -> it.resource().equals(it.name())).toList();
        for (Outcome it : unique)
            if (!it.healthy() || it.change().isPresent())
                judge(name + ": why " + it.name(), schedule, other -> why(other, it.name()));
        for (Outcome it : unique.stream().limit(MOST_RESOURCES).toList())
            for (NodeStatus node : plan.observation().status().nodes())
                if (!it.after().contains(node.name()))
                    judge(
                            "%s: why-not %s %s".formatted(name, it.name(), node.name()),
                            schedule,
                            other -> whyNot(other, it.name(), node.name()));
    }

    private static Answer why(Explanation plan, String resource) {
        return plan.why(resource).stream()
                .findFirst()
                .map(it -> new Answer(it.what(), it.causes()))
                .orElse(new Answer("gone", List.of()));
    }

    private static Answer whyNot(Explanation plan, String resource, NodeName node) {
        return plan.whyNot(resource, node)
                .map(it -> new Answer(it.verdict().isThere(), it.obstacles()))
                .orElse(new Answer("gone", List.of()));
    }

    private void judge(String about, Schedule schedule, Function<Explanation, Answer> question) {
        Verdict verdict = verdict(schedule, question);
        counts.merge(verdict, 1, Integer::sum);
        if (verdict == Verdict.UNCHANGED || verdict == Verdict.NO_EFFECT)
            faults.put(about, Cause.inBrief(question.apply(schedule.explanation()).causes()));
    }

    private static Verdict verdict(Schedule schedule, Function<Explanation, Answer> question) {
        Answer answer = question.apply(schedule.explanation());
        String first = removal(answer).orElse(null);
        Schedule without = first == null ? null : after(schedule, first).orElse(null);
        if (without == null) return Verdict.NOT_JUDGED;
        Answer next = question.apply(without.explanation());
        if (!next.result().equals(answer.result())) return Verdict.DECISIVE;
        if (next.causes().isEmpty() || next.causes().equals(answer.causes()))
            return Verdict.UNCHANGED;

        Schedule onlyFirst = schedule;
        for (int i = 0; i < MOST_OTHERS; i++) {
            String other = removal(next).orElse(null);
            if (other == null) break;
            without = after(without, other).orElse(null);
            if (without == null) break;
            onlyFirst = after(onlyFirst, other).orElse(onlyFirst);
            next = question.apply(without.explanation());
            if (!next.result().equals(answer.result()))
                return question.apply(onlyFirst.explanation()).result().equals(next.result())
                        ? Verdict.NO_EFFECT
                        : Verdict.ONE_OF_SEVERAL;
        }
        return Verdict.ONE_OF_SEVERAL;
    }

    /// Empty if the command changes nothing. Commands take the names of instances without their numbers.
    private static Optional<Schedule> after(Schedule schedule, String command) {
        Schedule.Input input = schedule.input();
        return new AdvisedShell(input.cib().root(), input.policy())
                .run(
                        command.replaceFirst(
                                "^(systole \\w+ \\S+|crm_resource --resource \\S+):\\d+", "$1"))
                .filter(it -> !Documents.text(it.cib()).equals(Documents.text(input.cib().root())))
                .map(it ->
                        input.with(CibReader.fromTree(it.cib(), input.cib().pacemaker()))
                                .schedule());
    }

    /// The command that takes out the first cause, or the first of its own causes that a command can take out.
    private static Optional<String> removal(Answer answer) {
        return Stream.iterate(answer.causes(), it -> !it.isEmpty(), it -> it.getFirst().because())
                .flatMap(it -> removal(it.getFirst().reason()).stream())
                .findFirst();
    }

    private static Optional<String> removal(Reason reason) {
        return switch (reason) {
            case Reason.Banned it -> removal(it.resource(), it.by());
            case Reason.Outweighed it ->
                    it.otherContributions().stream()
                            .max(Comparator.comparing(ScorePart::points))
                            .flatMap(part -> removal(it.resource(), part));
            case Reason.Requested it -> deletion(it.request().id());
            case Reason.PartnerElsewhere it -> removal(it.bond());
            case Reason.PartnerThere it -> removal(it.bond());
            case Reason.PartnerBarred it -> removal(it.bond());
            case Reason.Follows it -> it.bond().flatMap(ReasonJudge::removal);
            case Reason.WaitsInVain it -> it.bond().flatMap(ReasonJudge::removal);
            case Reason.TooManyFailures it ->
                    Optional.of("systole cleanup %s %s".formatted(it.resource(), it.node()));
            case Reason.Failure it ->
                    Optional.of("systole cleanup %s %s".formatted(it.resource(), it.node()));
            case Reason.NoCapacity _ -> withoutOption("placement-strategy");
            case Reason.NoRoom _ -> withoutOption("placement-strategy");
            case Reason.EverythingStopped _ -> withoutOption("stop-all-resources");
            case Reason.NoQuorum _ ->
                    Optional.of(
                            "crm_attribute --type crm_config --name no-quorum-policy --update ignore");
            case Reason.Option it -> withoutOption(it.name());
            case Reason.Disabled it when it.requested() ->
                    Optional.of("systole start %s".formatted(it.resource()));
            case Reason.TicketMissing it ->
                    Optional.of(
                            "crm_ticket --ticket %s %s"
                                    .formatted(
                                            it.ticket(), it.standby() ? "--activate" : "--grant"));
            case Reason.NodeUnfit it when it.state() == Reason.NodeState.STANDBY ->
                    Optional.of("systole undrain %s".formatted(it.node()));
            case Reason.NodeUnfit it when it.state() == Reason.NodeState.MAINTENANCE ->
                    Optional.of(
                            "crm_attribute --node %s --name maintenance --delete"
                                    .formatted(it.node()));
            case Reason.NodeUnfit it when it.state() == Reason.NodeState.OFFLINE ->
                    Optional.of("crm_simulate --node-up " + it.node());
            default -> Optional.empty();
        };
    }

    private static Optional<String> removal(String resource, ScorePart part) {
        if (part.isConstraint()) return deletion(part.by());
        return part.kind() == ScorePart.Kind.STICKINESS
                ? Optional.of(
                        "crm_resource --resource %s --meta --set-parameter resource-stickiness --parameter-value 0"
                                .formatted(resource))
                : Optional.empty();
    }

    private static Optional<String> removal(ResourceLink link) {
        return link.kind() == ResourceLink.Kind.CONSTRAINT ? deletion(link.id()) : Optional.empty();
    }

    private static Optional<String> deletion(String constraint) {
        return Optional.of(
                "cibadmin --delete --xml-text '<constraint id=\"%s\"/>'".formatted(constraint));
    }

    private static Optional<String> withoutOption(String name) {
        return Optional.of("crm_attribute --type crm_config --name %s --delete".formatted(name));
    }
}

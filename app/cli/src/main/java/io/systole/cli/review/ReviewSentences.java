package io.systole.cli.review;

import io.systole.cli.render.HistoryText;
import io.systole.control.past.review.ContinuityOutcome;
import io.systole.control.past.review.ContinuityOutcome.Assumption;
import io.systole.control.past.review.InterruptionAssessment.Kind;
import io.systole.control.past.review.InterruptionOrigin;
import io.systole.control.past.review.PastInterruption;
import io.systole.control.past.review.Review;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Builds the sentences that the text and the HTML report of `systole review` share.
record ReviewSentences(ZoneId zone) {
    private static final int MOST_FLAWS = 20;

    /// @param numbers the numbers of its interruptions, counted from 1
    record Section(String title, List<Integer> numbers) {}

    String time(Instant moment) {
        return new HistoryText(zone).time(moment);
    }

    String period(Review review) {
        return "%s to %s (%s): %s."
                .formatted(
                        time(review.from()),
                        time(review.until()),
                        zone.getId(),
                        many(review.decisions(), "decision"));
    }

    static String headline(Review review) {
        int count = review.happened(Kind.HEALTHY).size();
        if (count == 0)
            return "These inputs show no healthy resource that was stopped without a request.";
        if (count == 1) return "A resource was stopped once although nothing was wrong with it.";
        return "Resources were stopped %s although nothing was wrong with them."
                .formatted(many(count, "time"));
    }

    /// Returns sentences on how many outages the policy `continuity` would have avoided. Outages that are avoided only if a
    /// failed monitor was a false alarm are counted separately, because the inputs don't distinguish a false alarm from a real
    /// failure.
    static List<String> outlook(Review review) {
        var lines = new ArrayList<String>();
        var healthy = review.happened(Kind.HEALTHY);
        long sparedIfFalseAlarm = countAssuming(healthy, Assumption.FALSE_ALARM);
        long spared =
                healthy.stream().filter(it -> it.diagnosis().continuity().spares()).count()
                        - sparedIfFalseAlarm;
        if (!healthy.isEmpty())
            lines.add(
                    "In a simulation of the policy continuity, %s of these would have kept running%s."
                            .formatted(
                                    spared == 0 ? "none" : spared,
                                    sparedIfFalseAlarm == 0
                                            ? ""
                                            : ", and %d%s if a monitor's alarm was false"
                                                    .formatted(
                                                            sparedIfFalseAlarm,
                                                            spared == 0 ? "" : " more")));
        long alarms = countAssuming(review.happened(Kind.FAILED), Assumption.FALSE_ALARM);
        if (alarms > 0)
            lines.add(
                    "Before %s after a failed monitor, continuity would have repeated the monitor."
                            .formatted(many(alarms, "other stop")));
        return lines;
    }

    private static long countAssuming(List<PastInterruption> all, Assumption assumption) {
        return all.stream()
                .filter(it ->
                        it.diagnosis().continuity().assumption().equals(Optional.of(assumption)))
                .count();
    }

    static List<Section> sections(Review review) {
        var sections = new ArrayList<Section>();
        for (Kind kind : Kind.values())
            sections.add(
                    section(
                            review,
                            title(kind),
                            it -> !it.onlyPlanned() && it.diagnosis().kind() == kind));
        sections.add(
                section(
                        review,
                        "Planned; no history shows whether it was carried out",
                        PastInterruption::onlyPlanned));
        sections.removeIf(it -> it.numbers().isEmpty());
        return sections;
    }

    private static Section section(
            Review review, String title, Predicate<PastInterruption> belongs) {
        var all = review.interruptions();
        return new Section(
                title,
                IntStream.rangeClosed(1, all.size())
                        .filter(number -> belongs.test(all.get(number - 1)))
                        .boxed()
                        .toList());
    }

    static String title(Kind kind) {
        return switch (kind) {
            case HEALTHY -> "Stopped although healthy";
            case FAILED -> "Reported as failed";
            case LOST -> "Lost with a host";
            case REQUESTED -> "Requested";
            case UNKNOWN -> "Cause unknown";
        };
    }

    static String length(PastInterruption it) {
        if (it.onlyPlanned()) return "planned";
        if (it.end().isEmpty()) return "no end seen";
        String bound =
                switch (it.accuracy()) {
                    case AT_MOST -> "≤ ";
                    case AT_LEAST -> "≥ ";
                    case EXACT, UNKNOWN -> "";
                };
        return it.length()
                .map(length -> bound + span(Duration.ofSeconds(seconds(length))))
                .orElse("unknown");
    }

    /// Returns the seconds rounded up, because hosts record the time of a start operation without fractions of a second.
    static long seconds(Duration length) {
        return length.toSeconds() + 1;
    }

    private static String span(Duration time) {
        if (time.toMinutes() < 2) return time.toSeconds() + " s";
        if (time.toHours() < 1)
            return "%d min %d s".formatted(time.toMinutes(), time.toSecondsPart());
        if (time.toDays() < 2) return "%d h %d min".formatted(time.toHours(), time.toMinutesPart());
        return "%d d %d h".formatted(time.toDays(), time.toHoursPart());
    }

    /// Describes the cause of an interruption. If it began with another resource, the text names that dependency: "needs
    /// db, whose monitor failed on kvm1".
    static String what(PastInterruption it) {
        InterruptionOrigin origin = it.diagnosis().origin();
        if (origin.resource().equals(it.resource())) return event(origin, "it", "its");
        String rule =
                origin.rules().isEmpty()
                        ? ""
                        : " ("
                                + origin.rules().getFirst()
                                + (origin.rules().size() > 1 ? ", …)" : ")");
        return "needs %s%s, %s".formatted(origin.resource(), rule, event(origin, "which", "whose"));
    }

    /// Describes the event at the origin of an interruption.
    ///
    /// @param it the pronoun for the resource: "it" or "which"
    /// @param its the possessive pronoun: "its" or "whose"
    private static String event(InterruptionOrigin origin, String it, String its) {
        NodeName host = origin.host();
        return switch (origin.trigger()) {
            case MIGRATION_FAILED -> its + " migration failed on " + host;
            case MIGRATION_CUT_SHORT -> its + " migration was cut short";
            case MONITOR_FAILED -> its + " monitor failed on " + host;
            case FOUND_STOPPED -> its + " monitor on " + host + " said: not running";
            case OPERATION_FAILED -> it + " failed on " + host;
            case ACTIVE_TWICE -> it + " was found on several hosts";
            case HOST_LOST -> its + " host " + host + " went down";
            case HOST_FENCED -> its + " host " + host + " was fenced";
            case NO_QUORUM -> its + " host " + host + " had no quorum";
            case STOP_REQUESTED -> its + " stop or restart was requested";
            case MOVE_REQUESTED -> it + " was asked to leave " + host + ", and did not migrate";
            case REMOVED -> it + " was removed from the configuration";
            case TICKET_LOST -> its + " ticket was revoked";
            case DEFINITION_CHANGED -> its + " definition was changed";
            case STANDBY -> its + " host " + host + " went on standby";
            case SHUTDOWN -> its + " host " + host + " shut down";
            case MOVED -> it + " was moved from " + host + " by stop and start";
            case NO_PLACE -> it + " had no host to run on";
            case REARRANGED -> it + " was restarted or rearranged";
            case UNKNOWN -> its + " stop is planned in none of these inputs";
        };
    }

    /// Describes what would have happened to the resource under the policy `continuity`.
    static String alternative(PastInterruption it) {
        ContinuityOutcome outcome = it.diagnosis().continuity();
        String root = it.diagnosis().origin().resource();
        String who = root.equals(it.resource()) ? "it" : root;
        return switch (outcome.verdict()) {
            case GOES_ON ->
                    outcome.assumption()
                            .map(assumed -> keepsRunning(assumed, who))
                            .orElse("keeps running");
            case HELD -> "keeps running: " + who + " is not moved";
            case SAME -> "stops too";
            case UNKNOWN -> "unknown";
        };
    }

    private static String keepsRunning(Assumption assumed, String who) {
        return switch (assumed) {
            case OUTLIVED_MIGRATION -> "keeps running, if " + who + " outlived the migration";
            case FALSE_ALARM -> "keeps running only if the alarm was false";
            case KEPT_ON_CHANGE ->
                    "keeps running only with on-change=keep, if " + who + " is found running";
        };
    }

    /// Returns the remarks about the input files: those that are damaged or otherwise flawed, and duplicates.
    static List<String> remarks(ReviewReport report) {
        var lines = new ArrayList<String>();
        long damaged =
                report.flaws().stream()
                        .filter(it -> it.kind() == InputProblem.Kind.DAMAGED)
                        .count();
        if (damaged > 1) lines.add(many(damaged, "file") + " can't be read.");
        lines.addAll(flaws(report.flaws()));
        if (report.copies() > 0)
            lines.add("Left out as copies of other inputs: " + many(report.copies(), "file") + ".");
        return lines;
    }

    static List<String> flaws(List<InputProblem> problems) {
        var lines =
                new ArrayList<>(
                        problems.stream().limit(MOST_FLAWS).map(InputProblem::text).toList());
        if (problems.size() > MOST_FLAWS)
            lines.add("And %d more of this kind.".formatted(problems.size() - MOST_FLAWS));
        return lines;
    }

    static List<String> comparison(ReviewReport.Comparison comparison) {
        var lines = new ArrayList<String>();
        lines.add(
                String.format(
                        Locale.ROOT,
                        "Under the policy pacemaker, Systole decides the same as the installed Pacemaker in %,d of %s.",
                        comparison.same(),
                        many(
                                comparison.same() + (long) comparison.different().size(),
                                "decision")));
        for (var different : comparison.different())
            different
                    .differences()
                    .forEach(sentence -> lines.add("  " + different.input() + ": " + sentence));
        if (!comparison.unanswered().isEmpty())
            lines.add(
                    "crm_simulate has no plan for %s. Is it older than the cluster's Pacemaker?"
                            .formatted(many(comparison.unanswered().size(), "input")));
        // The names are empty in an anonymized report.
        comparison.unanswered().stream()
                .filter(name -> !name.isEmpty())
                .limit(MOST_FLAWS)
                .forEach(name -> lines.add("  " + name));
        return lines;
    }

    /// Returns the count with its noun, such as "1 file" or "1,200 files".
    static String many(long count, String thing) {
        return String.format(Locale.ROOT, "%,d %s%s", count, thing, count == 1 ? "" : "s");
    }
}

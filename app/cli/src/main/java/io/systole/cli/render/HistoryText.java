package io.systole.cli.render;

import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.past.history.Availability;
import io.systole.control.past.history.ClusterHistory.Gap;
import io.systole.control.past.history.ExplainedDecision;
import io.systole.control.past.history.ExplainedDecision.ExplainedChange;
import io.systole.control.past.history.ExplainedHistory;
import io.systole.control.past.history.FalseAlarm;
import io.systole.control.past.history.PastResourceChange;
import io.systole.control.past.history.PastResourceChange.Result;
import io.systole.control.past.history.ServiceOutage;
import io.systole.control.past.trace.HostEvent;
import io.systole.control.text.format.Display;
import io.systole.control.text.output.Columns;
import io.systole.model.Interval;
import io.systole.model.NodeName;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/// Formats the output of `systole history`: a table of events, one decision with all its reasons, or maps for JSON and
/// YAML.
///
/// A *movement* is what one decision did to one resource, such as a migration, a restart or a promotion.
///
/// @param zone the time zone for display
public record HistoryText(ZoneId zone) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    public String time(Instant moment) {
        return TIME.format(moment.atZone(zone));
    }

    // ---- Text.

    /// A row of the table.
    ///
    /// @param number the decision that `systole history show` takes, or `-` if the event belongs to none
    private record Row(String number, Instant at, String what, String why) {}

    public String table(ExplainedHistory history) {
        var rows = new ArrayList<Row>();
        for (FalseAlarm alarm : history.alarms())
            rows.add(
                    new Row(
                            "-",
                            alarm.at(),
                            "%s kept running on %s after a false alarm"
                                    .formatted(alarm.resource(), alarm.host()),
                            "its monitor failed (%s), but not when it was repeated"
                                    .formatted(alarm.failure())));
        for (FailedCheck check : history.failedChecks())
            rows.add(
                    new Row(
                            "-",
                            check.at(),
                            check.resource() + " became unhealthy",
                            check.because()));
        for (ServiceOutage it : history.serviceOutages())
            it.until()
                    .ifPresent(end ->
                            rows.add(
                                    new Row(
                                            "-",
                                            end,
                                            "the service of %s was down for %d s"
                                                    .formatted(
                                                            it.resource(),
                                                            seconds(
                                                                    Duration.between(
                                                                            it.from(), end))),
                                            "since " + time(it.from()))));
        for (FollowedDisks it : history.followedDisks())
            rows.add(
                    new Row(
                            "-",
                            it.at(),
                            "the definition of %s followed its guest".formatted(it.resource()),
                            it.change()));
        for (HostEvent event : history.hosts())
            rows.add(new Row(event.number().orElse("-"), event.at(), sentence(event), ""));
        for (ExplainedDecision decision : history.decisions())
            for (ExplainedChange explained : decision.movements()) {
                PastResourceChange movement = explained.movement();
                // A recovery from a lost host is listed with its end time, so that it appears after
                // the fencing of that host.
                Instant at =
                        movement.isAfterLoss()
                                ? movement.began().plus(movement.down().orElse(Duration.ZERO))
                                : movement.began();
                rows.add(
                        new Row(
                                decision.number(),
                                at,
                                sentence(movement),
                                explained.because().stream().findFirst().orElse("")));
            }
        // Rows of the same second keep the order in which they were added above.
        rows.sort(Comparator.comparingLong(row -> row.at().getEpochSecond()));
        var cells = new ArrayList<List<String>>();
        cells.add(List.of("N", "WHEN", "WHAT", "WHY"));
        for (Row row : rows)
            cells.add(
                    List.of(
                            row.number(),
                            time(row.at()),
                            row.what(),
                            Display.localized(row.why(), zone)));
        return Columns.of(cells);
    }

    /// The share is rounded down, so that only a VM without an interruption has 100 %.
    public static String summary(List<Availability> vms) {
        var cells = new ArrayList<List<String>>();
        cells.add(
                List.of(
                        "VM",
                        "JUDGED BY",
                        "AVAILABLE",
                        "INTERRUPTIONS",
                        "DOWN",
                        "LONGEST",
                        "NOT OBSERVED"));
        LongFunction<String> time = seconds -> new Interval(seconds * 1000).readable();
        for (Availability it : vms) {
            long observed = it.up() + it.down();
            cells.add(
                    List.of(
                            it.vm(),
                            it.checked() ? "its check" : "its agent",
                            observed <= 0
                                    ? "unknown"
                                    : BigDecimal.valueOf(it.up() * 100_000 / observed, 3) + " %",
                            Integer.toString(it.interruptions()),
                            time.apply(it.down()),
                            time.apply(it.longest()),
                            time.apply(it.notObserved())));
        }
        return Columns.of(cells);
    }

    /// Returns a paragraph with a line for each event; an empty string if there are none.
    public String renderHosts(List<HostEvent> events) {
        var text = new StringBuilder();
        for (HostEvent event : events)
            text.append(time(event.at())).append("  ").append(sentence(event)).append('\n');
        return events.isEmpty() ? "" : text + "\n";
    }

    private static String sentence(HostEvent event) {
        String by = event.by().map(host -> " by " + host).orElse("");
        String what =
                switch (event.what()) {
                    case LOST -> " was lost";
                    case FENCED -> " was fenced" + by;
                    case FENCING_FAILED -> " could not be fenced" + by;
                    case CONFIRMED_OFF -> " was confirmed to be off";
                    case LEFT -> " left the cluster";
                    case JOINED -> " joined the cluster";
                };
        return event.host()
                + what
                + (event.resources().isEmpty()
                        ? ""
                        : "; %s went down with it".formatted(String.join(", ", event.resources())));
    }

    public String render(ExplainedDecision decision) {
        var text =
                new StringBuilder(
                        "%s at %s, by the policy %s%n"
                                .formatted(
                                        decision.number(), time(decision.at()), decision.policy()));
        for (ExplainedChange movement : decision.movements()) {
            text.append('\n').append(sentence(movement.movement())).append('\n');
            for (String reason : movement.because())
                text.append("  because ").append(Display.localized(reason, zone)).append('\n');
        }
        if (!decision.configuration().isEmpty()) {
            text.append("\nWhat had changed in the configuration since the decision before:\n");
            for (String line : decision.configuration())
                text.append("  ").append(line).append('\n');
        }
        return text.toString();
    }

    /// Returns a warning about the periods in which this host did not record; empty if there are none.
    public Optional<String> renderGaps(List<Gap> gaps) {
        if (gaps.isEmpty()) return Optional.empty();
        Gap last = gaps.getLast();
        String others = gaps.size() == 1 ? "" : ", and also earlier";
        return Optional.of(
                "systoled was not recording here for some time between %s and %s%s: something may be missing. Ask another host: ssh HOST systole history"
                        .formatted(time(last.from()), time(last.until()), others));
    }

    private static String sentence(PastResourceChange movement) {
        String resource = movement.resource();
        String from = movement.from().map(NodeName::value).orElse("");
        String to = movement.to().map(NodeName::value).orElse("");
        String what =
                switch (movement.manner()) {
                    case MIGRATED -> "%s migrated live from %s to %s".formatted(resource, from, to);
                    case RESTARTED -> {
                        if (movement.isAfterLoss())
                            yield "%s went down with %s and started on %s"
                                    .formatted(resource, from, to);
                        if (from.equals(to)) yield "%s restarted on %s".formatted(resource, to);
                        yield "%s stopped on %s and started on %s".formatted(resource, from, to);
                    }
                    case STARTED -> "%s started on %s".formatted(resource, to);
                    case STOPPED -> "%s stopped on %s".formatted(resource, from);
                    case PROMOTED -> "%s promoted on %s".formatted(resource, to);
                    case DEMOTED -> "%s demoted on %s".formatted(resource, to);
                };
        // The next two phrases describe a movement that has failed or not finished, as in
        // "web[ stopped on xen1 and] could not [start on xen2]".
        String attempt =
                movement.manner() == PastResourceChange.Manner.MIGRATED
                        ? "migrate from %s to %s".formatted(from, to)
                        : movement.manner().attempt() + " " + (to.isEmpty() ? from : to);
        String precedingStop =
                movement.manner() == PastResourceChange.Manner.RESTARTED && !movement.isAfterLoss()
                        ? " stopped on %s and".formatted(from)
                        : "";
        return switch (movement.result()) {
            case Result.Done(var took, var pause) ->
                    "%s (%s%d s%s)"
                            .formatted(
                                    what,
                                    movement.down().isPresent() ? "down for " : "",
                                    seconds(movement.down().orElse(took)),
                                    pause.map(it -> ", paused for %d ms".formatted(it.toMillis()))
                                            .orElse(""));
            case Result.Failed(var reason, _) when Result.Failed.isCancel(reason) ->
                    "%s stayed on %s: its migration to %s was cancelled"
                            .formatted(resource, from, to);
            case Result.Failed(var reason, _) ->
                    "%s%s could not %s: %s".formatted(resource, precedingStop, attempt, reason);
            case Result.Unfinished _ ->
                    "%s%s began to %s: not finished".formatted(resource, precedingStop, attempt);
        };
    }

    private static long seconds(Duration took) {
        return Math.max(0, took.plusMillis(500).toSeconds());
    }

    // ---- JSON and YAML.

    public static Map<String, Object> data(ExplainedHistory history) {
        var json = new LinkedHashMap<String, Object>();
        json.put("decisions", history.decisions().stream().map(HistoryText::json).toList());
        json.put("hosts", history.hosts());
        json.put("alarms", history.alarms());
        json.put("failedChecks", history.failedChecks());
        json.put("followedDisks", history.followedDisks());
        json.put("gaps", history.gaps());
        json.put("serviceOutages", history.serviceOutages());
        return json;
    }

    private static Map<String, Object> json(ExplainedDecision decision) {
        var json = new LinkedHashMap<String, Object>();
        json.put("number", decision.number());
        json.put("at", decision.at());
        json.put("policy", decision.policy());
        json.put("movements", decision.movements().stream().map(HistoryText::json).toList());
        json.put("configuration", decision.configuration());
        return json;
    }

    private static Map<String, Object> json(ExplainedChange explained) {
        PastResourceChange movement = explained.movement();
        var json = new LinkedHashMap<String, Object>();
        json.put("resource", movement.resource());
        json.put("what", movement.manner());
        json.put("from", movement.from());
        json.put("to", movement.to());
        json.put("began", movement.began());
        switch (movement.result()) {
            case Result.Done(var took, var pause) -> {
                json.put("result", "done");
                json.put("seconds", seconds(took));
                pause.ifPresent(it -> json.put("pauseMillis", it.toMillis()));
            }
            case Result.Failed(var reason, var took) -> {
                json.put("result", "failed");
                json.put("seconds", seconds(took));
                json.put("failure", reason);
            }
            case Result.Unfinished _ -> json.put("result", "unfinished");
        }
        json.put("down", movement.down().map(HistoryText::seconds));
        json.put("afterLoss", movement.isAfterLoss());
        json.put("because", explained.because());
        return json;
    }
}

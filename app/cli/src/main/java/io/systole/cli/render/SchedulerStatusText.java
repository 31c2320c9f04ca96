package io.systole.cli.render;

import io.systole.control.text.output.Columns;
import io.systole.model.Policy;
import io.systole.pacemaker.handover.HostScheduler;
import io.systole.pacemaker.handover.RunningScheduler;
import io.systole.pacemaker.handover.SchedulerStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Formats the output of `systole scheduler status`: a summary, a table of each host's scheduler and the next step, or maps for
/// JSON and YAML.
public final class SchedulerStatusText {
    private SchedulerStatusText() {}

    public static String text(SchedulerStatus status) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("HOST", "SCHEDULER"));
        for (HostScheduler host : status.hosts())
            rows.add(List.of(host.host(), name(host) + (host.isDc() ? " (DC)" : "")));
        return sentence(status)
                + "\n\n"
                + Columns.of(rows)
                + advice(status).map("\n%s\n"::formatted).orElse("");
    }

    public static Map<String, Object> data(SchedulerStatus status) {
        var json = new LinkedHashMap<String, Object>();
        json.put("policy", status.policy());
        json.put("dc", status.dc().map(HostScheduler::host));
        json.put("hosts", status.hosts().stream().map(SchedulerStatusText::json).toList());
        status.exchange().ifPresent(it -> json.put("unfinishedExchange", it.host().value()));
        return json;
    }

    private static Map<String, Object> json(HostScheduler host) {
        var json = new LinkedHashMap<String, Object>();
        json.put("name", host.host());
        json.put(
                "scheduler",
                switch (host.scheduler()) {
                    case RunningScheduler.Systole _ -> "systole";
                    case RunningScheduler.Stock _ -> "stock";
                    case RunningScheduler.Unknown _ -> "unknown";
                });
        if (host.scheduler() instanceof RunningScheduler.Systole(var version))
            json.put("version", version);
        return json;
    }

    private static String sentence(SchedulerStatus status) {
        if (status.dc().isEmpty())
            return "The cluster has no DC at present, so nothing is decided.";
        return status.dc().get().isSystole()
                ? "Systole decides, by the policy %s.".formatted(status.policy())
                : "Pacemaker's own scheduler decides.";
    }

    private static String name(HostScheduler host) {
        return switch (host.scheduler()) {
            case RunningScheduler.Systole(var version) -> "Systole " + version;
            case RunningScheduler.Stock _ -> "Pacemaker's own";
            case RunningScheduler.Unknown _ -> "not known: the host is offline";
        };
    }

    private static Optional<String> advice(SchedulerStatus status) {
        if (status.exchange().isPresent()) {
            var unfinished = status.exchange().get();
            boolean isOnline = !status.offlineHosts().contains(unfinished.host().value());
            return Optional.of(
                    "%s Next: `%s`."
                            .formatted(unfinished.sentence(), unfinished.command(isOnline)));
        }
        boolean isMixed =
                !status.stockHosts().isEmpty()
                        && status.hosts().stream().anyMatch(HostScheduler::isSystole);
        boolean isContinuity = status.policy() == Policy.CONTINUITY;
        String stock = String.join(", ", status.stockHosts());
        if (isContinuity && !stock.isEmpty())
            return Optional.of(
                    "The policy is continuity, which Pacemaker's own scheduler (%s) does not know: it interrupts what continuity protects. Run `systole scheduler use systole` there, or `systole scheduler policy pacemaker`."
                            .formatted(stock));
        if (isMixed)
            return Optional.of(
                    "Both kinds are in use, and the one of the DC decides. Next: `systole scheduler use systole` on %s."
                            .formatted(stock));
        return Optional.empty();
    }
}

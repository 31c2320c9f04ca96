package io.systole.control.text.format;

import io.systole.control.assessment.status.MaintenanceAdvice;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Describes a [HostState] in sentences, with the reasons why a host can't be emptied and the next step.
public final class HostStateText {

    private HostStateText() {}

    /// Describes the state of a host and its reason.
    public static String why(ClusterView view, NodeName host) {
        Optional<String> runAdvice =
                MaintenanceRun.current(view.document())
                        .filter(host::equals)
                        .flatMap(_ -> MaintenanceAdvice.next(view.snapshot()));
        // A host that is off for the reboot of a maintenance run is not described as safe to power
        // off.
        boolean isRebooting =
                MaintenanceRun.formerBoot(view.document(), host).isPresent()
                        && view.host(host) instanceof HostState.Off
                        && view.snapshot().fencing(host).isEmpty();
        return (isRebooting ? host + " is in a maintenance run." : state(view, host))
                + runAdvice.map(it -> " " + it).orElse("");
    }

    private static String state(ClusterView view, NodeName host) {
        String reason = Drain.reason(view.document(), host).map(it -> " (" + it + ")").orElse("");
        return switch (view.host(host)) {
            case HostState.Active() -> host + " is in service.";
            case HostState.Refilling(var missing) ->
                    "%s is back in service. Still on the way back: %s."
                            .formatted(host, String.join(", ", missing));
            case HostState.Draining(var remaining) when remaining.isEmpty() ->
                    "%s is drained%s. Nothing runs there, but %s."
                            .formatted(
                                    host,
                                    reason,
                                    view.isSettled()
                                            ? "the VMs that have left are still being watched"
                                            : "the cluster is still busy");
            case HostState.Draining(var remaining) ->
                    "%s is being drained%s. Still there: %s."
                            .formatted(host, reason, String.join(", ", remaining));
            case HostState.ShuttingDown it -> it.describe(host) + ".";
            case HostState.Blocked blocked -> blocked(host, blocked);
            case HostState.Empty(), HostState.Off() when !view.shutdown(host).isHarmless() ->
                    ShutdownText.ofEmpty(host, view.shutdown(host));
            case HostState.Empty() -> "%s is drained%s, and empty.".formatted(host, reason);
            case HostState.Off() ->
                    view.snapshot()
                            .fencing(host)
                            .map(it -> fenced(it) + ". Switch it on, and start Pacemaker there.")
                            .orElseGet(() ->
                                    "%s has left the cluster%s: it is safe to power off."
                                            .formatted(host, reason));
            case HostState.Lost() -> HostState.Lost.describe(view.snapshot(), host);
        };
    }

    /// Returns a clause such as `xen1 was fenced by xen2 at …`.
    public static String fenced(PastFencing fencing) {
        return "%s was %s at %s"
                .formatted(
                        fencing.host(),
                        fencing.by()
                                .map(by -> "fenced by " + by)
                                .orElse("lost, and confirmed to be off"),
                        fencing.at().truncatedTo(ChronoUnit.SECONDS));
    }

    /// Returns sentences such as `xen1 can NOT be emptied: web stays: …`.
    public static String blocked(NodeName host, HostState.Blocked blocked) {
        if (blocked.isInDoubt())
            return "%s %s. %s"
                    .formatted(
                            host,
                            blocked.awaitsMigration() ? "is not empty yet" : "must stay on",
                            blocked.remaining().stream()
                                    .flatMap(it -> it.doubt().stream())
                                    .map(UncertainVm::describe)
                                    .collect(Collectors.joining(" ")));
        List<String> reasons = reasons(blocked);
        // The host may still become empty by itself, after a migration is retried or a disk job has
        // ended. That is worth waiting for unless a VM has exhausted its `migration-attempts`.
        if (blocked.awaitsRetry() && blocked.isWorthWaitingFor())
            return "%s is not empty yet: %s. Next attempt at %s."
                    .formatted(host, String.join("; ", reasons), blocked.nextTry().orElseThrow());
        if (blocked.awaited().isPresent() && blocked.isWorthWaitingFor())
            return "%s is not empty yet: %s.".formatted(host, String.join("; ", reasons));
        var text =
                new StringBuilder(
                        "%s can NOT be emptied: %s.".formatted(host, String.join("; ", reasons)));
        if (blocked.awaitsRetry())
            text.append(
                    " The cluster tries again at %s.%s"
                            .formatted(
                                    blocked.nextTry().orElseThrow(),
                                    blocked.retry()
                                            .map(" To retry now after a repair: %s."::formatted)
                                            .orElse("")));
        // Resources with one cause have the same fix.
        var fixes = new LinkedHashMap<String, List<String>>();
        for (HostState.Remaining it : blocked.causes())
            if (!it.remedy().isEmpty())
                fixes.computeIfAbsent(it.remedy(), _ -> new ArrayList<>()).add(it.resource());
        fixes.forEach((fix, names) ->
                text.append(
                        " To move %s: %s."
                                .formatted(
                                        blocked.causes().size() == 1 ? "it" : NameList.and(names),
                                        fix)));
        return text.toString();
    }

    /// Returns each reason for staying once, with the resources to which it applies.
    private static List<String> reasons(HostState.Blocked blocked) {
        var alike = new LinkedHashMap<String, List<String>>();
        for (HostState.Remaining it : blocked.causes())
            alike.computeIfAbsent(it.describe(), _ -> new ArrayList<>()).add(it.resource());
        var reasons = new ArrayList<String>();
        alike.forEach((because, names) -> reasons.add(staying(names) + ": " + because));
        // The causes leave out clone instances, which stay only for the VMs that need them.
        if (blocked.causes().size() < blocked.remaining().size())
            reasons.add(staying(blocked.clones()) + " as well");
        return reasons;
    }

    private static String staying(List<String> names) {
        return NameList.and(names) + (names.size() == 1 ? " stays" : " stay");
    }
}

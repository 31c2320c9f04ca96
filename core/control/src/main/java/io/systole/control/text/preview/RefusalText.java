package io.systole.control.text.preview;

import io.systole.control.assessment.status.CommandAdvice;
import io.systole.control.cluster.edit.RequestedStops;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.RequestRefusal;
import io.systole.control.request.change.ResourceRequest;
import io.systole.control.request.change.StartResource;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.text.format.HostStateText;
import io.systole.control.text.format.ShutdownText;
import io.systole.control.text.format.WhyText;
import io.systole.model.NameList;
import io.systole.scheduler.result.outage.HeldResource;
import java.util.Optional;
import java.util.stream.Collectors;

/// Words why a [Request] is refused, or has nothing to change.
public final class RefusalText {
    private RefusalText() {}

    public static String of(RequestRefusal refusal) {
        return switch (refusal) {
            case RequestRefusal.Stated(var text) -> text;
            case RequestRefusal.Explained(var answers) -> WhyText.render(answers).strip();
            case RequestRefusal.HostsBlocked(var hosts) ->
                    hosts.get().entrySet().stream()
                            .map(it -> HostStateText.blocked(it.getKey(), it.getValue()))
                            .collect(Collectors.joining("\n"));
            case RequestRefusal.LastCopy(var copy) ->
                    "%s can NOT be emptied yet: %s. %s"
                            .formatted(
                                    NameList.and(copy.current()), copy.describe(), copy.advice());
            case RequestRefusal.HostNeeded(var host, var shutdown) ->
                    "%s %s. ".formatted(host, ShutdownText.brief(shutdown))
                            + shutdown.note(host).orElseThrow();
            case RequestRefusal.Both(var first, var second) -> of(first) + "\n" + of(second);
        };
    }

    /// Shortens the refusal of a drain for a reader who has just seen in the plan why resources stay. It keeps its full text if
    /// a VM is in doubt, which the short form does not mention.
    public static String besidePlan(RequestRefusal refusal, Request request, ChangePlan plan) {
        if (refusal instanceof RequestRefusal.Both(var first, var second))
            return besidePlan(first, request, plan) + "\n" + of(second);
        if (!(refusal instanceof RequestRefusal.HostsBlocked
                && request instanceof DrainHosts(var hosts, _, _))) return of(refusal);
        var stays = plan.impact().stays().stream().filter(it -> hosts.contains(it.node())).toList();
        if (stays.isEmpty() || !plan.impact().doubts().isEmpty()) return of(refusal);
        return "%s can NOT be emptied: %s %s there."
                .formatted(
                        NameList.and(stays.stream().map(HeldResource::node).distinct().toList()),
                        NameList.and(stays.stream().map(HeldResource::resource).toList()),
                        stays.size() == 1 ? "stays" : "stay");
    }

    /// Returns a sentence if the request would end a standby or a stop that a rule by the clock has begun.
    public static Optional<String> byClock(Request request, Snapshot cluster) {
        if (request instanceof UndrainHosts undrain)
            return undrain.hosts().stream()
                    .flatMap(host ->
                            cluster
                                    .standbyRule(host)
                                    .map(it ->
                                            "%s is on standby by %s. To end that earlier, change the rule."
                                                    .formatted(host, it.describe()))
                                    .stream())
                    .findFirst();
        return request instanceof StartResource(var resource)
                ? cluster.observe()
                        .stoppingRule(resource)
                        .map(it ->
                                "%s is stopped by %s. To start it earlier, change the rule."
                                        .formatted(resource, it.describe()))
                : Optional.empty();
    }

    /// Returns the request's objection, with the next step if it is that a resource does not run.
    public static Optional<String> objection(Request request, Snapshot cluster, boolean isForced) {
        Optional<String> objection = request.objection(cluster.document(), isForced);
        if (objection.isEmpty()) return objection;
        Optional<String> byClock = byClock(request, cluster);
        if (byClock.isPresent() || !(request instanceof ResourceRequest it))
            return byClock.or(() -> objection);
        return objection.map(text ->
                text.equals(RequestedStops.explain(cluster.document(), it.resource()))
                        ? text + " " + new CommandAdvice(() -> cluster).toStart(it.resource())
                        : text);
    }
}

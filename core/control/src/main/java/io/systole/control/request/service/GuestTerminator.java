package io.systole.control.request.service;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.workflow.HardStop;
import io.systole.control.cluster.workflow.Restart;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.placement.observe.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Ends the wait for the shutdown of a guest on this host: at once for a [HardStop], soon for a guest that shows no life, and in
/// time for the deadline of a [ClusterShutdown].
/// Not thread-safe.
final class GuestTerminator {
    /// In this time a guest that has got the request to shut down writes to its disks.
    private static final Duration GRACE = Duration.ofSeconds(10);

    /// @param since when its stop began, or the present before that
    private record Lifeless(long diskRequests, Instant since, Instant expiry) {}

    private final NodeName self;
    private final ServiceHost host;
    private final Consumer<String> log;
    private final Map<String, Lifeless> lifeless = new LinkedHashMap<>();
    private final Map<String, Instant> deadlines = new LinkedHashMap<>();
    private final Map<String, ServiceHost.Pending<Reported<Boolean>>> calls = new LinkedHashMap<>();

    GuestTerminator(NodeName self, ServiceHost host, Consumer<String> log) {
        this.self = self;
        this.host = host;
        this.log = log;
    }

    void expectLifeless(String vm, long diskRequests, Instant now) {
        lifeless.put(vm, new Lifeless(diskRequests, now, now.plus(GRACE)));
    }

    /// @param marked the VMs with the mark of a hard stop
    /// @return why a guest could not be powered off
    Optional<String> update(CheckedVms vms, List<String> marked, Instant now) {
        Element document = vms.cluster.document();
        // This host's copy of the CIB shows the restart only after a moment.
        lifeless.entrySet()
                .removeIf(it ->
                        now.isAfter(it.getValue().expiry)
                                && !Restart.isStopping(document, it.getKey()));
        lifeless.replaceAll((vm, it) ->
                vms.isStopping(vm) ? it : new Lifeless(it.diskRequests, now, it.expiry));
        Optional<String> error = Optional.empty();
        for (var call : new LinkedHashMap<>(calls).entrySet()) {
            Optional<Reported<Boolean>> result = call.getValue().result();
            if (result.isEmpty()) continue;
            calls.remove(call.getKey());
            if (result.get().orElse(false))
                log.accept("%s was powered off without a shutdown.".formatted(call.getKey()));
            if (error.isEmpty())
                error =
                        result.get()
                                .whyUnknown()
                                .map(it ->
                                        "%s can't be powered off (%s), so its stop waits for its timeout."
                                                .formatted(call.getKey(), it));
        }
        for (String vm : marked)
            if (HardStop.isInForce(document, vm, now)
                    && ActiveOnHost.on(document, self).contains(vm))
                calls.computeIfAbsent(vm, _ -> host.powerOff(vm, OptionalLong.empty()));
        updateDeadlines(vms, now);
        deadlines.forEach((vm, deadline) -> {
            if (!now.isBefore(deadline))
                calls.computeIfAbsent(vm, _ -> host.powerOff(vm, OptionalLong.empty()));
        });
        new LinkedHashMap<>(lifeless)
                .forEach((vm, it) -> {
                    if (now.isBefore(it.since.plus(GRACE))) return;
                    lifeless.remove(vm);
                    calls.put(vm, host.powerOff(vm, OptionalLong.of(it.diskRequests)));
                });
        return error;
    }

    /// Notes by when each guest must be off whose agent would wait too long for it.
    private void updateDeadlines(CheckedVms vms, Instant now) {
        Optional<Duration> limit =
                vms.cluster
                        .shutdown()
                        .filter(ClusterShutdown::isInForce)
                        .flatMap(ClusterShutdown::stopLimit);
        deadlines.keySet().removeIf(it -> limit.isEmpty() || !vms.isStopping(it));
        if (limit.isEmpty()) return;
        Observation observed = vms.cluster.observe();
        for (String vm : observed.configured().vms())
            if (vms.isStopping(vm)
                    && ActiveOnHost.on(vms.cluster.document(), self).contains(vm)
                    && observed.timeout(vm, Task.STOP).compareTo(limit.get()) > 0
                    && ClusterShutdown.outwaits(observed.parameters(vm, self), limit.get()))
                deadlines.putIfAbsent(vm, now.plus(ClusterShutdown.guestWait(limit.get())));
    }
}

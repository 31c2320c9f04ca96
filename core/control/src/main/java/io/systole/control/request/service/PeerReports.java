package io.systole.control.request.service;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.ArrivalWatch;
import io.systole.control.cluster.report.ServiceObservation;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The hosts' latest [ServiceReport]s, each with the time at which this host first saw it, so that no two clocks are compared.
/// It also says which hosts check a VM. Not thread-safe.
final class PeerReports {
    /// How often each host changes its report while any sees a failure.
    static final Duration BEAT = Duration.ofSeconds(20);

    /// A host whose report has then stayed the same for so long no longer checks.
    private static final Duration SILENCE = Duration.ofSeconds(35);

    private record Seen(ServiceReport report, Instant at) {}

    private final NodeName self;
    private final Map<NodeName, Seen> seen = new LinkedHashMap<>();
    private final Map<String, Map.Entry<NodeName, ArrivalWatch>> watches = new LinkedHashMap<>();
    private Optional<Instant> troubleSince = Optional.empty();
    private Instant readAt = Instant.EPOCH;
    private Instant alertedAt = Instant.EPOCH;

    PeerReports(NodeName self) {
        this.self = self;
    }

    void update(Map<NodeName, ServiceReport> reports, Element document, Instant now) {
        reports.forEach((host, it) ->
                seen.merge(
                        host,
                        new Seen(it, now),
                        (former, next) -> former.report.equals(it) ? former : next));
        seen.keySet().removeIf(it -> !reports.containsKey(it) || !CibValues.isOnline(document, it));
        boolean isAnyFailing =
                seen.values().stream()
                        .flatMap(it -> it.report.observations().values().stream())
                        .anyMatch(it -> !it.passes());
        troubleSince = isAnyFailing ? Optional.of(troubleSince.orElse(now)) : Optional.empty();
        readAt = now;
        watches.clear();
        seen.forEach((host, it) ->
                it.report
                        .watches()
                        .forEach((vm, watch) -> {
                            if (!host.equals(self) && watch.isValid(now))
                                watches.put(vm, Map.entry(host, watch));
                        }));
    }

    /// Has the reports read often for some seconds.
    void expectNews(Instant now) {
        alertedAt = now;
    }

    /// Returns by VM the valid watches of other hosts, each with its host.
    Map<String, Map.Entry<NodeName, ArrivalWatch>> watches() {
        return watches;
    }

    boolean isAnyWatching() {
        return seen.values().stream()
                .flatMap(it -> it.report.watches().values().stream())
                .anyMatch(it -> it.isValid(readAt));
    }

    /// Whether the host has yet to say how a VM has arrived there.
    boolean owesVerdict(NodeName host, String vm) {
        return of(host).filter(it -> !it.arrived().contains(vm)).isPresent();
    }

    boolean isDue(Instant now) {
        return isAnyFailing()
                || isAnyWatching()
                || Duration.between(alertedAt, now).abs().toSeconds() < 5
                || Duration.between(readAt, now).abs().toSeconds() >= 5;
    }

    boolean isAnyFailing() {
        return troubleSince.isPresent();
    }

    Optional<ServiceReport> of(NodeName host) {
        return Optional.ofNullable(seen.get(host))
                .filter(it -> host.equals(self) || !isSilent(it))
                .map(Seen::report);
    }

    private boolean isSilent(Seen host) {
        return troubleSince.isPresent()
                && troubleSince.get().plus(SILENCE).isBefore(readAt)
                && host.at.plus(SILENCE).isBefore(readAt);
    }

    /// Returns what other hosts have reported after this time.
    List<ServiceObservation> about(String vm, Instant after) {
        var found = new ArrayList<ServiceObservation>();
        seen.forEach((host, it) -> {
            if (!host.equals(self) && !isSilent(it) && it.at.isAfter(after))
                it.report.about(vm).ifPresent(found::add);
        });
        return found;
    }

    /// Whether some host checks the VM, and the latest attempt of none has passed.
    boolean isFailing(String vm) {
        var all =
                seen.keySet().stream()
                        .flatMap(host -> of(host).flatMap(it -> it.about(vm)).stream())
                        .toList();
        return !all.isEmpty() && all.stream().noneMatch(ServiceObservation::passes);
    }

    /// Whether this host has to check another's VM: as its witness, or as the third host unless both pass. The hosts have an order
    /// for each VM, so that the work is spread, and a witness stays the same while others come and go.
    boolean isAsked(String vm, NodeName home) {
        var before = new ArrayList<NodeName>();
        seen.forEach((host, it) -> {
            if (!host.equals(home) && !isSilent(it) && rank(vm, host) < rank(vm, self))
                before.add(host);
        });
        return before.isEmpty()
                || (before.size() == 1
                        && isAnyFailing()
                        && Stream.of(home, before.getFirst())
                                .flatMap(host -> of(host).flatMap(it -> it.about(vm)).stream())
                                .anyMatch(it -> !it.passes()));
    }

    private static long rank(String vm, NodeName host) {
        return (2L * vm.hashCode() + 1) * host.value().hashCode() * 0x9E37_79B9_7F4A_7C15L;
    }
}

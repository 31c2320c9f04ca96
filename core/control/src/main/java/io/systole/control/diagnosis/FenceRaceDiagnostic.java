package io.systole.control.diagnosis;

import io.systole.control.status.NextStep;
import io.systole.control.view.FenceDevices;
import io.systole.control.view.Snapshot;
import io.systole.model.Interval;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.observe.Observation;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds two-host clusters without a fencing delay. When the network between the hosts fails, both keep the quorum and may switch
/// each other off.
final class FenceRaceDiagnostic {
    private static final String BASE = "pcmk_delay_base";
    private static final String RANDOM = "pcmk_delay_max";
    private static final Duration DELAY = Duration.ofSeconds(15);

    /// Fence agents that need no delay: they switch nothing off, or only one host can win a race.
    private static final List<String> HARMLESS =
            List.of("fence_scsi", "fence_mpath", "fence_kdump", "fence_watchdog");

    private final Snapshot cluster;

    private FenceRaceDiagnostic(Snapshot cluster) {
        this.cluster = cluster;
    }

    static Optional<Finding> in(Snapshot cluster, Advisor advisor) {
        // With a quorum device or a tie breaker only one host keeps the quorum, so there is no
        // race.
        if (cluster.clusterNodes().size() != 2
                || !cluster.observe().isFencingEnabled()
                || cluster.votes().filter(it -> it.device() > 0 || it.tieBreaker()).isPresent())
            return Optional.empty();
        return new FenceRaceDiagnostic(cluster).finding(advisor);
    }

    private Optional<Finding> finding(Advisor advisor) {
        var hosts = new ArrayList<>(cluster.clusterNodes());
        hosts.sort(Comparator.comparingInt(it -> -cluster.observe().runningOn(it).size()));
        NodeName busy = hosts.getFirst();
        NodeName other = hosts.getLast();
        // There is no race if a host can't be switched off, or if the two delays differ or may
        // differ.
        if (devices(busy).isEmpty()
                || devices(other).isEmpty()
                || !fixedDelay(busy).equals(fixedDelay(other))
                || hosts.stream().anyMatch(this::hasRandomDelay)
                || hasPriorityDelay()) return Optional.empty();
        var change = unequalDelays(busy, other);
        return Optional.of(
                Finding.danger(
                        "%s may fence each other at once: %s."
                                .formatted(
                                        NameList.and(cluster.clusterNodes()),
                                        fixedDelay(busy).isZero()
                                                ? "no fence device has a delay"
                                                : "their fence devices have the same delay"),
                        "When the network between them fails, both may be switched off, with all their VMs. A delay lets one win."
                                + (cluster.votes().isEmpty()
                                        ? " With a quorum device, which the CIB does not show, none is needed."
                                        : ""),
                        NextStep.checked(() -> advisor.confirm(change))));
    }

    /// Returns the change that lets one host win. A delay postpones the fencing of its target, so `busy`, the host with
    /// more resources, should have the longer one.
    private Function<RemedyFactory, Stream<Remedy>> unequalDelays(NodeName busy, NodeName other) {
        String device = devices(busy).getFirst();
        // A device that fences both hosts gets a random delay instead.
        if (devices(other).contains(device))
            return it -> it.fenceParameter(device, RANDOM, text(delay(busy, BASE).plus(DELAY)));
        if (delay(other, BASE).isPositive())
            return it -> it.fenceParameter(devices(other).getFirst(), BASE, "0");
        return it -> it.fenceParameter(device, BASE, text(DELAY));
    }

    /// Returns the fence devices that can switch the host off.
    private List<String> devices(NodeName host) {
        return FenceDevices.reaching(cluster.document(), host).stream()
                .filter(it ->
                        cluster.observe()
                                .agent(it)
                                .filter(agent -> HARMLESS.contains(agent.type()))
                                .isEmpty())
                .toList();
    }

    private static String text(Duration delay) {
        return delay.toSeconds() + "s";
    }

    /// Returns whether a part of the delay is random. `pcmk_delay_max` includes `pcmk_delay_base`, so it must be greater.
    private boolean hasRandomDelay(NodeName host) {
        return delay(host, RANDOM).compareTo(delay(host, BASE)) > 0;
    }

    /// Returns the sum of Pacemaker's fixed delay and the agent's own.
    private Duration fixedDelay(NodeName host) {
        return delay(host, BASE).plus(delay(host, "delay"));
    }

    /// Returns the sum of a delay parameter over the host's devices.
    private Duration delay(NodeName host, String parameter) {
        return devices(host).stream()
                .flatMap(it -> FenceDevices.parameter(cluster.document(), it, parameter).stream())
                .map(it -> durationFor(host, it))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /// @param value a time, or one for each host: `n1:0s;n2:10s`
    private static Duration durationFor(NodeName host, String value) {
        return Stream.of(value.split("[;\\s]+"))
                .map(it -> it.split(":", 2))
                .filter(it -> it.length == 1 || host.isSame(it[0]))
                .flatMap(it -> Interval.parse(it[it.length - 1]).stream())
                .map(Interval::toDuration)
                .findFirst()
                .orElse(Duration.ZERO);
    }

    /// Whether `priority-fencing-delay` has an effect. It delays only the fencing of the host whose resources have the
    /// higher priority, so some resource must have a priority.
    private boolean hasPriorityDelay() {
        Observation state = cluster.observe();
        return state.option("priority-fencing-delay")
                        .flatMap(Interval::parse)
                        .filter(it -> it.toDuration().isPositive())
                        .isPresent()
                && state.resources().stream()
                        .anyMatch(it ->
                                state.metaAttribute(it, "priority")
                                        .filter(value -> !value.equals("0"))
                                        .isPresent());
    }
}

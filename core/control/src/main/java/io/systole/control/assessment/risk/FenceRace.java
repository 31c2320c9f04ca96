package io.systole.control.assessment.risk;

import io.systole.control.cluster.view.FenceDevices;
import io.systole.model.Interval;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Two hosts without a fencing delay. When the network between them fails, both keep the quorum and may switch each other off.
///
/// @param busy the host with more resources, which should win
record FenceRace(Target busy, Target other) implements Risk {
    private static final String BASE = "pcmk_delay_base";
    private static final String RANDOM = "pcmk_delay_max";
    private static final Duration DELAY = Duration.ofSeconds(15);

    /// Fence agents that need no delay: they switch nothing off, or only one host can win a race.
    private static final List<String> HARMLESS =
            List.of("fence_scsi", "fence_mpath", "fence_kdump", "fence_watchdog");

    /// The devices that can switch a host off, and the sums of their delays.
    ///
    /// @param max   includes `base`; the rest of it is random
    /// @param fixed the sum of `base` and the agents' own delay
    record Target(List<String> devices, Duration base, Duration max, Duration fixed) {
        static Target of(NodeName host, AssessedCluster cluster) {
            List<String> devices =
                    FenceDevices.reaching(cluster.document(), host).stream()
                            .filter(it ->
                                    cluster.observed()
                                            .agent(it)
                                            .filter(agent -> HARMLESS.contains(agent.type()))
                                            .isEmpty())
                            .toList();
            Function<String, Duration> sum =
                    name ->
                            devices.stream()
                                    .flatMap(it ->
                                            FenceDevices.parameter(cluster.document(), it, name)
                                                    .stream())
                                    .map(it -> durationFor(host, it))
                                    .reduce(Duration.ZERO, Duration::plus);
            Duration base = sum.apply(BASE);
            return new Target(devices, base, sum.apply(RANDOM), base.plus(sum.apply("delay")));
        }

        boolean isSwitchedOffAfter(Duration delay) {
            return !devices.isEmpty() && max.compareTo(base) <= 0 && fixed.equals(delay);
        }
    }

    static Stream<Risk> find(AssessedCluster cluster) {
        var hosts = new ArrayList<>(cluster.snapshot().clusterNodes());
        // With a quorum device or a tie breaker only one host keeps the quorum.
        if (hosts.size() != 2
                || !cluster.observed().isFencingEnabled()
                || cluster.snapshot()
                        .votes()
                        .filter(it -> it.device() > 0 || it.tieBreaker())
                        .isPresent()) return Stream.empty();
        hosts.sort(Comparator.comparingInt(it -> -cluster.observed().runningOn(it).size()));
        Target busy = Target.of(hosts.getFirst(), cluster);
        Target other = Target.of(hosts.getLast(), cluster);
        return Risk.when(
                busy.isSwitchedOffAfter(other.fixed())
                        && other.isSwitchedOffAfter(busy.fixed())
                        && !hasPriorityDelay(cluster.observed()),
                new FenceRace(busy, other));
    }

    @Override
    public Description describe(AssessedCluster cluster) {
        return new Description(
                NameList.and(cluster.snapshot().clusterNodes())
                        + " may fence each other at once: "
                        + (busy.fixed().isZero()
                                ? "no fence device has a delay"
                                : "their fence devices have the same delay"),
                "When the network between them fails, both may be switched off, with all their VMs. A delay lets one win."
                        + (cluster.snapshot().votes().isEmpty()
                                ? " With a quorum device, which the CIB does not show, none is needed."
                                : ""),
                cluster.checked(this::unequalDelays));
    }

    /// A delay postpones the fencing of its target, so the busy host gets the longer one.
    private Stream<Remedy> unequalDelays(RemedyFactory remedies) {
        String device = busy.devices().getFirst();
        // A device that fences both hosts gets a random delay instead.
        if (other.devices().contains(device))
            return remedies.fenceParameter(
                    device, RANDOM, busy.base().plus(DELAY).toSeconds() + "s");
        return other.base().isPositive()
                ? remedies.fenceParameter(other.devices().getFirst(), BASE, "0")
                : remedies.fenceParameter(device, BASE, DELAY.toSeconds() + "s");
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
    private static boolean hasPriorityDelay(Observation state) {
        return state.option("priority-fencing-delay")
                        .flatMap(Interval::parse)
                        .filter(it -> it.toDuration().isPositive())
                        .isPresent()
                && state.resources().stream()
                        .anyMatch(
                                it -> !state.metaAttribute(it, "priority").orElse("0").equals("0"));
    }
}

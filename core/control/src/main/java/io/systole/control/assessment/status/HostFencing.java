package io.systole.control.assessment.status;

import io.systole.cib.document.Element;
import io.systole.control.Fencer;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.view.FenceDevices;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/// The assessment of whether the other hosts can fence a host, for `status`, `doctor` and `fence status`.
///
/// @param devices the fence devices that can reach the host
/// @param last    the last attempt that the cluster remembers
/// @param proof   the last fencing that worked
/// @param trouble why the host can't be fenced
/// @param unknown which query of the fencer has failed, as a sentence. Then the other components may be incomplete
public record HostFencing(
        NodeName host,
        List<String> devices,
        Optional<PastFencing> last,
        Optional<PastFencing> proof,
        Optional<FencingTrouble> trouble,
        Optional<String> unknown) {

    private static final String WATCHDOG = "watchdog";

    /// The reason why a host can't be fenced, with advice.
    ///
    /// @param reason  without a full stop
    /// @param remedy  what is to be done before the command, as a sentence without a full stop
    public record FencingTrouble(String reason, String remedy, NextStep command) {
        public String advice() {
            return command.following(remedy);
        }
    }

    /// Assesses all hosts. If a device has no host list, the fencer is queried for the hosts it reaches, which takes a while.
    public static List<HostFencing> of(Fencer fencer, Snapshot snapshot) {
        Element document = snapshot.document();
        var bans = FenceDevices.bans(snapshot);
        // A device that is banned from the querying host gives no answer there. Any host may
        // be the querying one, so only devices without any ban are queried.
        List<String> queried =
                FenceDevices.withoutHostList(document).stream()
                        .filter(device ->
                                snapshot.hosts().stream()
                                        .noneMatch(host -> bans.test(device, host)))
                        .toList();
        List<PrimitiveState> states = snapshot.observe().primitives();
        Reported<List<PastFencing>> past = fencer.fencings();
        var hosts = new ArrayList<HostFencing>();
        for (NodeName host : snapshot.hosts()) {
            var devices = new ArrayList<>(FenceDevices.reaching(document, host));
            // These working devices count for the host only until the fencer says that they don't
            // reach it.
            List<String> unconfirmed =
                    devices.stream()
                            .filter(it ->
                                    queried.contains(it)
                                            && deviceFailure(snapshot, it, states).isEmpty())
                            .toList();
            Optional<String> unknown = Optional.empty();
            if (!unconfirmed.isEmpty())
                switch (fencer.fenceDevices(host, document)) {
                    case Reported.Known(var reaching) ->
                            devices.removeIf(
                                    it -> unconfirmed.contains(it) && !reaching.contains(it));
                    case Reported.Unknown(var cause) ->
                            unknown =
                                    Optional.of(
                                            "The fencer can't be asked which devices reach %s (%s)."
                                                    .formatted(host, cause));
                }
            hosts.add(assess(snapshot, host, devices, states, past, bans, unknown));
        }
        return List.copyOf(hosts);
    }

    /// Assesses all hosts by the configuration and the state of the devices, without a query.
    ///
    /// @param past the fencings of all hosts, the latest first
    public static List<HostFencing> of(
            Snapshot snapshot, List<PrimitiveState> states, Reported<List<PastFencing>> past) {
        var bans = FenceDevices.bans(snapshot);
        return snapshot.hosts().stream()
                .map(host ->
                        assess(
                                snapshot,
                                host,
                                FenceDevices.reaching(snapshot.document(), host),
                                states,
                                past,
                                bans,
                                /* unknownDevices= */ Optional.empty()))
                .toList();
    }

    /// Assesses one host.
    ///
    /// @param reaching the devices that can reach the host
    /// @param bans tests whether a device is banned from a host, so that this host can't use it
    /// @param unknownDevices why the fencer could not confirm `reaching`
    private static HostFencing assess(
            Snapshot snapshot,
            NodeName host,
            List<String> reaching,
            List<PrimitiveState> states,
            Reported<List<PastFencing>> past,
            BiPredicate<String, NodeName> bans,
            Optional<String> unknownDevices) {
        var attempts =
                past.orElse(List.of()).stream()
                        .filter(fencing -> fencing.host().isSame(host.value()))
                        .toList();
        var devices = new ArrayList<>(reaching);
        if (FenceDevices.hasImplicitWatchdog(snapshot.document()) && !devices.contains(WATCHDOG))
            devices.add(WATCHDOG);
        return new HostFencing(
                host,
                List.copyOf(devices),
                attempts.stream().findFirst(),
                attempts.stream().filter(PastFencing::isProof).findFirst(),
                deviceProblem(snapshot, host, devices, states, bans)
                        .or(() -> attemptProblem(host, devices, attempts)),
                past.whyUnknown()
                        .map("The fencing history can't be read (%s)."::formatted)
                        .or(() -> unknownDevices));
    }

    /// Returns a problem unless all devices of some level of the fencing topology work. Without a topology each device is a
    /// level.
    private static Optional<FencingTrouble> deviceProblem(
            Snapshot snapshot,
            NodeName host,
            List<String> devices,
            List<PrimitiveState> states,
            BiPredicate<String, NodeName> bans) {
        if (devices.isEmpty()) return Optional.of(withoutDevice(snapshot, host));
        List<List<String>> levels = FenceDevices.levels(snapshot.document(), host);
        var problems = new ArrayList<FencingTrouble>();
        for (List<String> level :
                levels.isEmpty() ? devices.stream().map(List::of).toList() : levels) {
            Optional<FencingTrouble> trouble =
                    level.stream()
                            .flatMap(it ->
                                    problemOf(snapshot, host, it, devices, states, bans).stream())
                            .findFirst();
            if (trouble.isEmpty()) return Optional.empty();
            problems.add(trouble.get());
        }
        return Optional.of(problems.getFirst());
    }

    /// Returns why one device of a level can't fence the host: it does not reach the host, has failed, or is banned.
    private static Optional<FencingTrouble> problemOf(
            Snapshot snapshot,
            NodeName host,
            String device,
            List<String> reaching,
            List<PrimitiveState> states,
            BiPredicate<String, NodeName> bans) {
        if (!reaching.contains(device))
            return Optional.of(
                    new FencingTrouble(
                            device + " of its fencing level can't reach it",
                            "Correct the level or the device",
                            NextStep.Known.FENCE_STATUS.with()));
        return deviceFailure(snapshot, device, states)
                .or(() -> banProblem(snapshot, host, device, bans));
    }

    /// Explains why no device reaches the host, and names a disabled device that is configured for the host.
    private static FencingTrouble withoutDevice(Snapshot snapshot, NodeName host) {
        Element document = snapshot.document();
        for (String device : FenceDevices.configuredFor(document, host))
            if (TargetRole.isStopped(document, device))
                return new FencingTrouble(
                        "the fence device %s is disabled".formatted(device),
                        "Enable it",
                        NextStep.checked(() ->
                                snapshot.advisor()
                                        .confirm(it -> it.meta(device, "target-role", "Started"))));
        // A device may be configured for the host, but under its name without the domain.
        var shortName = new NodeName(host.value().replaceFirst("\\..*", ""));
        String remedy =
                FenceDevices.reaching(document, shortName).isEmpty()
                        ? "Set one up"
                        : "Name hosts in pcmk_host_list and pcmk_host_map as the cluster does, with their domain";
        return new FencingTrouble(
                "no fence device can reach it", remedy, NextStep.Known.FENCE_STATUS.with());
    }

    /// Returns the problem if the device has failed and has not been started since.
    private static Optional<FencingTrouble> deviceFailure(
            Snapshot snapshot, String device, List<PrimitiveState> states) {
        var instances = states.stream().filter(it -> it.id().equals(device)).toList();
        if (instances.stream()
                .anyMatch(it -> !it.nodes().isEmpty() && !it.failed() && it.pending().isEmpty()))
            return Optional.empty();
        return instances.stream()
                .flatMap(it -> it.failures().stream())
                .findFirst()
                .map(it ->
                        new FencingTrouble(
                                "the %s of %s has failed on %s (%s)"
                                        .formatted(it.task(), device, it.node(), it.words()),
                                "Check the address and password of " + device,
                                NextStep.checked(() ->
                                        snapshot.advisor().confirm(all -> all.cleanUp(device)))));
    }

    /// Returns the problem if no other host that is online may use the device to fence this host.
    private static Optional<FencingTrouble> banProblem(
            Snapshot snapshot, NodeName host, String device, BiPredicate<String, NodeName> bans) {
        List<NodeName> others =
                snapshot.clusterNodes().stream()
                        .filter(other ->
                                !other.equals(host)
                                        && CibValues.isOnline(snapshot.document(), other))
                        .toList();
        return others.isEmpty() || !others.stream().allMatch(other -> bans.test(device, other))
                ? Optional.empty()
                : Optional.of(
                        new FencingTrouble(
                                device + " is banned from all other hosts that are online",
                                "Allow it on another host",
                                NextStep.Known.FENCE_STATUS.with()));
    }

    /// Returns the problem if the last attempt has failed. Successes that are no proof of working devices are skipped: an
    /// operator's confirmation, and an unfencing.
    private static Optional<FencingTrouble> attemptProblem(
            NodeName host, List<String> devices, List<PastFencing> attempts) {
        return attempts.stream()
                .filter(it -> it.isProof() || !it.worked())
                .findFirst()
                .filter(it -> !it.worked())
                .map(_ ->
                        new FencingTrouble(
                                "the last attempt with %s has failed"
                                        .formatted(String.join(", ", devices)),
                                "Repair the device, and test it",
                                NextStep.Known.FENCE_TEST_PLAN.with(host)));
    }
}

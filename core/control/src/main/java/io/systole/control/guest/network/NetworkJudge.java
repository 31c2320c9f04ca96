package io.systole.control.guest.network;

import io.systole.control.cluster.report.MigrationProblem.Kind;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.control.guest.network.NetworkReport.Best;
import io.systole.control.guest.network.NetworkReport.Condition;
import io.systole.control.guest.network.NetworkReport.Entry;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides what the tests of one network mean for this host. Silence counts only if the other host reports it, too: otherwise
/// its daemon may just stand still. Not thread-safe.
final class NetworkJudge {
    private final NodeName self;
    private final DebouncedFault noUplink = new DebouncedFault();

    /// Two other hosts reach each other, and none reaches this one.
    private final DebouncedFault isolation = new DebouncedFault();

    private final Map<NodeName, DebouncedFault> silences = new LinkedHashMap<>();
    private NetworkProbe probe;
    private List<NodeName> missed = List.of();
    private Map<NodeName, Entry> peers = Map.of();
    private Best best = Best.NOTHING;
    private boolean hasReachedAny;

    NetworkJudge(NodeName self, NetworkProbe first) {
        this.self = self;
        this.probe = first;
    }

    /// @param asked the hosts that should have answered
    void update(
            NetworkProbe latest,
            List<NodeName> asked,
            Map<NodeName, Entry> reports,
            Instant now,
            boolean isUrgent) {
        probe = latest;
        peers = reports;
        missed =
                asked.stream()
                        .filter(it -> probe.error().isEmpty() && !probe.reached().contains(it))
                        .toList();
        boolean isAlone = probe.reached().isEmpty();
        hasReachedAny |= !isAlone;
        best =
                Stream.concat(
                                Stream.of(
                                        best,
                                        !isAlone
                                                ? Best.PEERS
                                                : probe.uplink() == Uplink.UP
                                                        ? Best.UPLINK
                                                        : Best.NOTHING),
                                peers.values().stream().map(Entry::best))
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
        silences.keySet().retainAll(asked);
        for (NodeName host : asked)
            silences.computeIfAbsent(host, _ -> new DebouncedFault())
                    .update(missed.contains(host), now, isUrgent);
        List<Entry> witnesses = missed.stream().flatMap(it -> witness(it).stream()).toList();
        noUplink.update(
                isAlone
                        && (probe.uplink() == Uplink.DOWN
                                ? best != Best.NOTHING
                                : probe.uplink() == Uplink.NONE
                                        && witnesses.stream()
                                                .anyMatch(it -> it.uplink() == Uplink.UP)),
                now,
                isUrgent);
        // Once found, it outlasts the loss of a witness, whose VMs should not come here.
        isolation.update(
                isAlone
                        && witnesses.stream()
                                .anyMatch(it ->
                                        isolation.counts()
                                                || it.reached().stream()
                                                        .anyMatch(other ->
                                                                witness(other).isPresent())),
                now,
                isUrgent);
    }

    /// Returns the report of a host that confirms the silence.
    private Optional<Entry> witness(NodeName host) {
        return Optional.ofNullable(peers.get(host))
                .filter(it ->
                        best == Best.PEERS && missed.contains(host) && it.missed().contains(self));
    }

    List<String> vms() {
        return probe.vms();
    }

    Entry entry() {
        return new Entry(
                probe.uplink(),
                best,
                noUplink.counts() || isolation.counts()
                        ? Condition.LOST
                        : noUplink.isChanging() || isolation.isChanging()
                                ? Condition.FAILING
                                : Condition.FINE,
                probe.reached(),
                missed);
    }

    boolean isCalm() {
        return missed.isEmpty() && probe.error().isEmpty() && entry().condition() == Condition.FINE;
    }

    /// Whether a further test may confirm a fault.
    boolean isInDoubt() {
        return best == Best.PEERS
                && missed.stream().anyMatch(it -> peers.containsKey(it) && witness(it).isEmpty());
    }

    /// Whether the VMs should leave: another host has the network, and those that have lost it with this one have told the
    /// scheduler. A host that never reached another may be on a segment of its own on purpose.
    boolean callsForLeaving(Instant now) {
        List<Condition> others = peers.values().stream().map(Entry::condition).toList();
        Duration wait =
                DebouncedFault.BEGINS_AFTER.multipliedBy(
                        others.contains(Condition.FAILING) ? 2 : 1);
        return others.contains(Condition.FINE)
                && (noUplink.hasLasted(wait, now)
                        || (hasReachedAny && isolation.hasLasted(wait, now)));
    }

    /// @param home where the VM runs
    Stream<PrecheckResult> results(String vm, List<NodeName> home) {
        if (noUplink.counts())
            return Stream.of(new PrecheckResult.Lacks(vm, Kind.UPLINK_LOST, probe.label()));
        if (isolation.counts()
                || (!home.contains(self) && home.stream().anyMatch(this::isApartFrom)))
            return Stream.of(new PrecheckResult.Lacks(vm, Kind.NETWORK_SILENT, probe.label()));
        if (probe.error().isPresent())
            return Stream.of(
                    PrecheckResult.Unchecked.of(
                            vm, MissedPrecheck.Reason.NETWORK, probe.error().get()));
        if (!home.contains(self) || probe.uplink() == Uplink.NONE) return Stream.empty();
        String detail =
                (best == Best.PEERS
                                ? "systoled there does not take part in the test of the %s"
                                : "test frames on the %s have never got an answer, so it may be routed or filtered")
                        .formatted(probe.label());
        return missed.stream()
                .filter(it -> isSilent(it) && witness(it).isEmpty())
                .map(it ->
                        new PrecheckResult.Unchecked(
                                vm, MissedPrecheck.Reason.NETWORK, Optional.of(it), detail));
    }

    private boolean isSilent(NodeName host) {
        return silences.containsKey(host) && silences.get(host).counts();
    }

    /// Whether the two hosts are not connected, and nothing shows that the fault is the other's.
    private boolean isApartFrom(NodeName host) {
        return isSilent(host)
                && witness(host)
                        .filter(it ->
                                it.condition() == Condition.FINE
                                        && (probe.reached().isEmpty() || !it.reached().isEmpty()))
                        .isPresent();
    }
}

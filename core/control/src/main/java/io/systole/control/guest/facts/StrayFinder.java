package io.systole.control.guest.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.OperationHistories;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds stray guests by comparing the domains of one host with the CIB. A running guest is reported if two scans in a row find
/// that
///
/// - the resource agent on this host can't see the guest,
/// - the histories don't show the guest on this host, and no migration explains that, or
/// - another host reports the same guest.
///
/// A guest in one of these cases is *suspect*, and *confirmed* once it is reported. In the first case it is also called
/// *hidden*.
public final class StrayFinder {
    /// How often a report is renewed: well within [HostFact.Running#LIFETIME]. Each renewal changes the CIB, which aborts the
    /// running transition.
    private static final Duration RENEWAL = Duration.ofMinutes(1);

    /// The grace period for the result of an operation, which may be on its way to the CIB.
    private static final Duration FOR_A_RESULT = Duration.ofSeconds(2);

    /// The grace period for a VM without a history on this host, as after a clean-up. A probe is about to find the guest.
    private static final Duration FOR_A_PROBE = Duration.ofSeconds(20);

    /// The state of an existing domain.
    public enum State {
        RUNNING,
        /// Includes the incomplete domain on the target of a migration.
        PAUSED
    }

    private final NodeName host;

    /// Since when each VM has been suspect.
    private Map<String, Instant> firstSeen = Map.of();

    /// The domains of the previous scan.
    private Set<String> formerDomains = Set.of();

    private Map<String, HostFact.Running> reports = Map.of();

    public StrayFinder(NodeName host) {
        this.host = host;
    }

    public List<HostFact.Running> reports() {
        return List.copyOf(reports.values());
    }

    /// Returns whether a suspect guest has been seen that is not reported yet.
    public boolean awaitsConfirmation() {
        return !reports.keySet().containsAll(firstSeen.keySet());
    }

    /// Adopts the reports from before a restart of the daemon, so that there is no gap. The next scan verifies them.
    public void takeOver(Element document) {
        var earlier = new LinkedHashMap<String, HostFact.Running>();
        PublishedFacts.runningGuests(document, host).forEach(it -> earlier.put(it.resource(), it));
        reports = earlier;
    }

    /// Discards all knowledge of the domains.
    public void forget() {
        firstSeen = Map.of();
        formerDomains = Set.of();
        reports = Map.of();
    }

    /// Updates the reports from one scan of the hypervisor.
    ///
    /// @param names   the name of each VM's domain, by VM
    /// @param domains the state of each domain on this host, by its name
    public void update(Snapshot cluster, Map<String, GuestName> names, Map<String, State> domains) {
        if (domains.isEmpty()) {
            forget();
            return;
        }
        var scan = new GuestScan(cluster);
        var suspectSince = new HashMap<String, Instant>();
        var confirmed = new LinkedHashMap<String, HostFact.Running>();
        names.forEach((vm, name) -> {
            State state = domains.get(name.domain());
            if (state == null || !scan.isSuspect(vm, name)) return;
            // A paused domain may be a migration that is arriving. It is tracked only if it is
            // hidden, or has been reported already.
            if (state == State.RUNNING || name.isHidden() || reports.containsKey(vm))
                suspectSince.put(vm, firstSeen.getOrDefault(vm, cluster.now()));
            if (reports.containsKey(vm) || (state == State.RUNNING && scan.isConfirmed(vm, name)))
                confirmed.put(vm, report(vm, name, cluster.now()));
        });
        firstSeen = suspectSince;
        formerDomains = new HashSet<>(domains.keySet());
        reports = confirmed;
    }

    /// Returns the VM's present report, or a new one if that is due for renewal or no longer true.
    private HostFact.Running report(String vm, GuestName name, Instant now) {
        return Optional.ofNullable(reports.get(vm))
                .filter(it ->
                        it.isHidden() == name.isHidden() && !hasPassed(RENEWAL, it.seen(), now))
                .orElseGet(() ->
                        new HostFact.Running(
                                vm,
                                name.isHidden(),
                                now.truncatedTo(ChronoUnit.SECONDS),
                                name.domain()));
    }

    /// Ignores the direction, because the clock may have been set back.
    private static boolean hasPassed(Duration time, Instant since, Instant now) {
        return Duration.between(since, now).abs().compareTo(time) >= 0;
    }

    /// Judges the guests of one scan. It queries the scheduler only about a guest that the histories don't plainly show here.
    private final class GuestScan {
        private final Snapshot cluster;
        private final Set<String> activeInHistories;
        private final Set<String> reportedElsewhere = new HashSet<>();
        private final Map<String, PrimitiveState> states = new HashMap<>();

        GuestScan(Snapshot cluster) {
            this.cluster = cluster;
            this.activeInHistories = ActiveOnHost.on(cluster.document(), host);
            for (NodeName other : cluster.clusterNodes())
                if (!other.equals(host) && CibValues.isOnline(cluster.document(), other))
                    reportedElsewhere.addAll(
                            PublishedFacts.runningVms(cluster.document(), other, cluster.now()));
        }

        boolean isSuspect(String vm, GuestName name) {
            if (name.isHidden() || reportedElsewhere.contains(vm)) return true;
            // The usual case, which needs no scheduler. A reported guest is judged further below.
            if (activeInHistories.contains(vm) && !reports.containsKey(vm)) return false;
            if (states.isEmpty())
                cluster.observe().primitives().forEach(it -> states.put(it.id(), it));
            PrimitiveState state = states.get(vm);
            if (state == null) return false;
            MigrationState migration = state.migration();
            // The scheduler knows that an agent may miss this guest, so the histories prove
            // nothing.
            if (migration.isOutOfSight()) return true;
            if (activeInHistories.contains(vm)) return false;
            // A reported guest stays suspect. Any other is explained if the scheduler sees it here,
            // if it is in doubt, or if it is migrating.
            return reports.containsKey(vm)
                    || !(state.nodes().contains(host)
                            || migration.isInDoubt()
                            || migration.route().isPresent());
        }

        boolean isConfirmed(String vm, GuestName name) {
            // The agent can't see a hidden guest, and may report it as stopped at any moment. So it
            // is enough that the previous scan saw the domain, even if it was not suspect then.
            if (name.isHidden()) return formerDomains.contains(name.domain());
            Instant first = firstSeen.get(vm);
            if (first == null) return false;
            if (reportedElsewhere.contains(vm)) return true;
            boolean isUnknown =
                    OperationHistories.of(cluster.document()).isUnknownOn(host.value(), vm);
            return hasPassed(isUnknown ? FOR_A_PROBE : FOR_A_RESULT, first, cluster.now());
        }
    }
}

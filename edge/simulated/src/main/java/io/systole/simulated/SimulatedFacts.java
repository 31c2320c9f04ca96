package io.systole.simulated;

import io.systole.cib.status.HostFact;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.facts.DomainStateFinder;
import io.systole.control.guest.facts.GuestName;
import io.systole.control.guest.facts.JobFinder;
import io.systole.control.guest.facts.StrayFinder;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Simulates how `systoled` publishes the [HostFact]s of each host, such as stray guests and missing disks. Nothing is
/// published before [#start].
public final class SimulatedFacts {
    /// The delay of the scan that confirms a suspected stray guest.
    private static final Duration CONFIRMATION_DELAY = Duration.ofSeconds(2);

    /// How often the hosts are scanned while they report a stray guest or a disk job, so that the report is renewed.
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(30);

    private final SimulatedCluster cluster;
    private final SimulatedTime time;
    private final SimulatedAgents agents;
    private final OrphanedMigrations orphans;
    private final Map<NodeName, DomainStateFinder> stateFinders = new HashMap<>();
    private final Map<NodeName, StrayFinder> strayFinders = new HashMap<>();
    private final Map<NodeName, JobFinder> jobFinders = new HashMap<>();
    private final Set<NodeName> frozen = new HashSet<>();

    /// The time from a change to its report; empty before [#start].
    private Optional<Duration> delay = Optional.empty();

    private Policy policy = Policy.CONTINUITY;
    private String policyEpoch = "unread";
    // Each flag is set while a scan of its kind is scheduled, so that no second one is.
    private boolean isScanDue;
    private boolean isRenewalDue;
    private boolean isConfirmationDue;

    SimulatedFacts(
            SimulatedCluster cluster,
            SimulatedTime time,
            SimulatedAgents agents,
            OrphanedMigrations orphans) {
        this.orphans = orphans;
        this.cluster = cluster;
        this.time = time;
        this.agents = agents;
    }

    /// @param newDelay the time from a change to its report
    public void start(Duration newDelay) {
        if (delay.isEmpty()) cluster.watch(_ -> wake());
        delay = Optional.of(newDelay);
        wake();
    }

    /// Lets the host's daemon hang until the host is off. Its last report stays.
    public void freeze(NodeName host) {
        frozen.add(host);
    }

    /// Whether a change is yet to be reported.
    boolean isBusy() {
        return isScanDue || isConfirmationDue;
    }

    /// Schedules a scan after the delay, because something has changed.
    void wake() {
        if (isScanDue || delay.isEmpty()) return;
        isScanDue = true;
        time.after(
                delay.get(),
                () -> {
                    isScanDue = false;
                    scan();
                });
    }

    /// Scans all hosts at once, as when a command requests new prechecks.
    void scanNow() {
        if (delay.isPresent()) scan();
    }

    private void scan() {
        var now =
                new Snapshot(
                        cluster.document(), time.now(), named -> named.orElse(Policy.CONTINUITY));
        for (SimulatedHost host : cluster.hosts()) {
            NodeName name = host.name();
            if (!host.isUp()) frozen.remove(name);
            if (!host.isUp() || frozen.contains(name)) {
                strayFinders.remove(name);
                jobFinders.remove(name);
                stateFinders.remove(name);
            } else if (CibValues.isOnline(now.document(), name) && !cluster.isRemote(name))
                scan(now, name);
        }
        if (!isRenewalDue
                && (strayFinders.values().stream().anyMatch(it -> !it.reports().isEmpty())
                        || jobFinders.values().stream().anyMatch(it -> !it.facts().isEmpty()))) {
            isRenewalDue = true;
            time.after(
                    RENEWAL_INTERVAL,
                    () -> {
                        isRenewalDue = false;
                        scan();
                    });
        }
    }

    /// Finds one host's facts, and publishes them if they have changed. All but stray guests are published only under
    /// `continuity`, because the other policy ignores them.
    private void scan(Snapshot now, NodeName host) {
        var defects = new ArrayList<HostFact>();
        var names = new LinkedHashMap<String, GuestName>();
        var domains = new HashMap<String, StrayFinder.State>();
        var findings = new ArrayList<PrecheckResult>();
        var states = new LinkedHashMap<String, DomainState>();
        for (String vm : cluster.resources().vms()) {
            List<PrecheckResult> results = cluster.precheck(vm, host);
            findings.addAll(results);
            for (PrecheckResult result : results)
                if (result instanceof PrecheckResult.Lacks(_, var kind, var subject))
                    new MigrationProblem(vm, host, kind, subject).asFact().ifPresent(defects::add);
            if (!agents.lacksDefinition(vm, host)) states.put(vm, state(vm, host));
            if (!cluster.running().isThere(vm, host)) continue;
            names.put(vm, new GuestName(vm, agents.lacksDefinition(vm, host)));
            domains.put(
                    vm,
                    cluster.running().runs(vm, host)
                            ? StrayFinder.State.RUNNING
                            : StrayFinder.State.PAUSED);
        }
        StrayFinder finder = strayFinders.computeIfAbsent(host, StrayFinder::new);
        finder.update(now, names, domains);
        // A stray guest is reported only if two scans in a row find it, so the second follows at
        // once. Some suspects must also last for a while; a later scan confirms those.
        if (finder.awaitsConfirmation()) finder.update(now, names, domains);
        // A paused suspect is never confirmed, so it would cause confirming scans without end.
        if (finder.awaitsConfirmation() && !domains.containsValue(StrayFinder.State.PAUSED))
            scheduleConfirmation();

        var facts = new ArrayList<HostFact>(finder.reports());
        DomainStateFinder stateFinder = stateFinders.computeIfAbsent(host, DomainStateFinder::new);
        stateFinder.update(now.document(), now.document(), states);
        if (!stateFinder.reports().isEmpty() && isContinuity(now))
            facts.addAll(stateFinder.reports());
        JobFinder jobs = jobFinders.computeIfAbsent(host, _ -> new JobFinder());
        jobs.update(findings, now.now());
        if (!jobs.facts().isEmpty() && isContinuity(now)) facts.addAll(jobs.facts());
        if (!defects.isEmpty() && isContinuity(now)) facts.addAll(defects);
        String value = HostFact.format(facts);
        if (!value.equals(PublishedFacts.of(cluster.document(), host)))
            cluster.report(host, HostFact.ATTRIBUTE, value);
    }

    /// Returns what the host's hypervisor says about the VM. Only migrations pause a simulated guest.
    private DomainState state(String vm, NodeName host) {
        if (!cluster.running().isThere(vm, host)) return DomainState.ABSENT;
        if (orphans.leaves(vm, host) || cluster.host(host).outgoingMigration(vm).isPresent())
            return DomainState.SENDING;
        return cluster.running().runs(vm, host) ? DomainState.RUNNING : DomainState.INCOMPLETE;
    }

    /// Whether the policy is `continuity`. It is cached by epoch, because reading it costs more than the rest of a scan.
    private boolean isContinuity(Snapshot now) {
        String epoch = now.document().attribute("epoch", "");
        if (!epoch.equals(policyEpoch)) policy = now.policy();
        policyEpoch = epoch;
        return policy == Policy.CONTINUITY;
    }

    /// Schedules the scan that confirms a suspected stray guest.
    private void scheduleConfirmation() {
        if (isConfirmationDue) return;
        isConfirmationDue = true;
        time.after(
                CONFIRMATION_DELAY,
                () -> {
                    isConfirmationDue = false;
                    scan();
                });
    }
}

package io.systole.host.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.facts.DefectFinder;
import io.systole.control.guest.facts.DomainStateFinder;
import io.systole.control.guest.facts.GuestName;
import io.systole.control.guest.facts.JobFinder;
import io.systole.control.guest.facts.RescanTriggers;
import io.systole.control.guest.facts.StrayFinder;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.ListedDomain;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A task of `systoled` that publishes [HostFact]s for the scheduler: the VMs that this host can't run (*defects*), its
/// stray guests, the domains that are absent or in doubt, and its backups and block jobs.
///
/// Beside [#suspected], the facts have three sources. [#update] lists the domains. `PrecheckRunner` checks the VMs' files on another thread, and
/// calls [#checked]. The task that inspects the running guests calls [#inspected]. The sources are separate because a hung
/// mount must not block the listing of domains: the report of a stray guest expires unless a listing renews it.
public final class FactReporter {
    /// The longest pause between two calls of [#update].
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final NodeName host;
    private final RootHelper helper;

    /// Hashes the configuration for the root helper, which reads it again only when the hash changes.
    private final ConfigurationToken token = new ConfigurationToken();

    private final FactAttribute attribute;
    private final Supplier<Snapshot> cluster;
    private final TaskStatus status;
    private final FactLog log;
    private final DefectFinder defects;
    private final StrayFinder strays;
    private final DomainStateFinder states;
    private final JobFinder jobs = new JobFinder();
    private final Map<String, List<PrecheckResult>> suspicions = new TreeMap<>();

    /// When the files are checked and the domains are listed next. A schedule polls once after a `request`. After an `alert`
    /// it polls for a while at the interval that is given here, so that a fact is soon confirmed or withdrawn.
    private final PollSchedule fileSchedule = new PollSchedule(Duration.ofSeconds(2));

    private final PollSchedule domainSchedule = new PollSchedule(Duration.ZERO);
    private Element lastCib = Element.of("cib");

    /// The events in `lastCib` that call for a poll. See [#noticeTriggers].
    private Set<String> triggers = Set.of();

    private DomainListing listing = DomainListing.EMPTY;

    /// The VMs that the last inspection has found running.
    private List<String> guests = List.of();

    /// Has a permit when the pause is to end early.
    private final Semaphore wakeUp = new Semaphore(0);

    private boolean hasCheckedFiles;
    private boolean publishesDefects;
    private boolean publishesJobs;
    private boolean publishesStates;
    private Optional<String> listFailure = Optional.empty();

    public FactReporter(
            NodeName host,
            PacemakerTools tools,
            RootHelper helper,
            Supplier<Snapshot> cluster,
            TaskStatus status,
            Consumer<String> log) {
        this.host = host;
        this.helper = helper;
        this.attribute = new FactAttribute(host, tools, HostFact.ATTRIBUTE);
        this.cluster = cluster;
        this.status = status;
        this.log = new FactLog(host, log);
        this.defects = new DefectFinder(host);
        this.strays = new StrayFinder(host);
        this.states = new DomainStateFinder(host);
        // Keep the reports of the daemon's former run until the first poll, so that there is no
        // gap.
        strays.takeOver(cluster.get().document());
    }

    // ---- Files.

    /// Returns whether the VMs' files must be checked now. A true result consumes a pending request, so the caller must run
    /// the check.
    public synchronized boolean isCheckDue(Snapshot now) {
        noticeTriggers(now);
        return fileSchedule.takeTurn(now.now());
    }

    /// Takes the results of a precheck of the files, and publishes the facts.
    ///
    /// @param before  the cluster when the check began
    /// @param results the latest results of each host
    /// @return whether a second precheck must confirm a defect
    public synchronized boolean checked(
            Snapshot before,
            List<DefectFinder.Vm> vms,
            Map<NodeName, List<PrecheckResult>> results) {
        Snapshot now = cluster.get();
        var formerNames = defects.names();
        defects.update(vms, results, listing.existing().keySet());
        fileSchedule.polled(before.now(), now.now());
        if (!defects.defects().isEmpty()) fileSchedule.alert(now.now());
        if (!formerNames.equals(defects.names())) domainSchedule.alert(now.now());
        hasCheckedFiles = true;
        // Under the policy `pacemaker`, publishing most defects would only abort transitions.
        publishesDefects = !defects.defects().isEmpty() && before.policy() == Policy.CONTINUITY;
        publish(now);
        return defects.awaitsConfirmation();
    }

    // ---- Domains.

    /// Waits until the next call of [#update] is due.
    public void pause() throws InterruptedException {
        if (wakeUp.tryAcquire(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) wakeUp.drainPermits();
    }

    /// Lists the domains if a poll is due. Call this periodically while the CIB is up to date.
    public void update() {
        Snapshot before = cluster.get();
        Optional<Map<Guest, GuestName>> names = beginPollIfDue(before);
        if (names.isEmpty()) return;
        try {
            pollSucceeded(
                    before,
                    names.get(),
                    names.get().isEmpty() ? DomainListing.EMPTY : listDomains(before));
        } catch (IOException failure) {
            pollFailed(before, String.valueOf(failure.getMessage()));
        }
    }

    private DomainListing listDomains(Snapshot now) throws IOException {
        return new DomainListing(ListedDomain.all(helper, token.of(now.document())));
    }

    /// Takes the turn of a poll of the domains if one is due, and returns the domain name of each VM. These names are known
    /// only after the first check of the files.
    private synchronized Optional<Map<Guest, GuestName>> beginPollIfDue(Snapshot now) {
        if (!hasCheckedFiles || !CibValues.isOnline(now.document(), host)) return Optional.empty();
        noticeTriggers(now);
        return Optional.of(defects.names()).filter(_ -> domainSchedule.takeTurn(now.now()));
    }

    /// Requests polls of the files and the domains if the CIB shows a new event, such as an election or a failed operation.
    private void noticeTriggers(Snapshot now) {
        if (now.document() == lastCib || defects.names().isEmpty()) return;
        lastCib = now.document();
        Set<String> present = RescanTriggers.in(lastCib, host);
        if (!triggers.containsAll(present)) {
            fileSchedule.request();
            domainSchedule.expectChanges(now.now());
            // The resource agent on this host would miss some guest, because it looks for another
            // domain name or for none. That guest may be migrating here now, so poll often.
            if (defects.names().values().stream().anyMatch(GuestName::isHidden))
                domainSchedule.alert(now.now());
        }
        triggers = present;
        // Each new operation of a VM outdates the report of its domain, or may call for one.
        if (!states.reports().isEmpty() || domainSchedule.expectsChanges(now.now()))
            domainSchedule.request();
    }

    /// Takes the result of a poll of the domains, and publishes the facts.
    private synchronized void pollSucceeded(
            Snapshot before, Map<Guest, GuestName> names, DomainListing found) {
        Snapshot now = cluster.get();
        var byVm = new LinkedHashMap<String, GuestName>();
        names.forEach((guest, name) -> byVm.put(guest.resource(), name));
        strays.update(now, byVm, found.existing());
        states.update(before.document(), now.document(), found.states(names));
        publishesStates = !states.reports().isEmpty() && now.policy() == Policy.CONTINUITY;
        if (found.hasEndedSince(listing)) domainSchedule.alert(now.now());
        listing = found;
        listFailure = Optional.empty();
        finishPoll(before, now);
    }

    /// Handles a failed poll. The first failure may be a restart of libvirt, so the poll is only repeated soon. From the
    /// second on, the failure is reported, and the reports of stray guests are withdrawn.
    private synchronized void pollFailed(Snapshot before, String cause) {
        Snapshot now = cluster.get();
        states.forget();
        if (listFailure.isEmpty()) domainSchedule.alert(now.now());
        else {
            strays.forget();
            status.failed(
                    "This host's domains can't be listed (%s), so a guest that runs here unknown to the cluster is not noticed."
                            .formatted(cause),
                    RootHelper.ADVICE);
        }
        listFailure = Optional.of(cause);
        finishPoll(before, now);
    }

    private void finishPoll(Snapshot before, Snapshot now) {
        domainSchedule.polled(before.now(), now.now());
        // An absent guest needs no frequent polls, because the inspection shows its return.
        if (strays.awaitsConfirmation()
                || !strays.reports().isEmpty()
                || states.reports().stream().anyMatch(it -> it.state() != DomainState.ABSENT))
            domainSchedule.alert(now.now());
        publish(now);
    }

    // ---- Running guests.

    /// Takes the result of an inspection, and publishes the facts if a job has begun or ended. If a guest has come or gone, the
    /// domains are listed at once: the inspection also misses a guest that is migrating or can't be read.
    ///
    /// @param running the VMs whose guests were found
    /// @param at      when the guests were inspected
    public synchronized void inspected(
            List<String> running, List<PrecheckResult> findings, Instant at) {
        if (!running.equals(guests)) {
            if (!running.containsAll(guests)) domainSchedule.skipPause();
            // The crash of a new VM can be reported only once its files have given the domain's
            // name.
            if (!knownVms().containsAll(running)) fileSchedule.request();
            guests = running;
            domainSchedule.expectChanges(at);
            wakeUp.release();
        }
        if (!jobs.update(findings, at)) return;
        Snapshot now = cluster.get();
        // Under the policy `pacemaker`, publishing jobs would only abort transitions.
        publishesJobs = now.policy() == Policy.CONTINUITY;
        // Until the first check, the CIB has the facts of the former run of the daemon.
        if (hasCheckedFiles) publish(now);
    }

    /// Returns the domains of the cluster's VMs, also of those whose definitions this host lacks.
    public synchronized Set<String> domains() {
        // The names of a removed VM stay until the next check of the files.
        Set<String> vms =
                CibValues.entries(cluster.get().document(), "resources")
                        .flatMap(Element::selfAndDescendants)
                        .filter(it -> it.is("primitive"))
                        .map(Element::id)
                        .collect(Collectors.toSet());
        return defects.names().entrySet().stream()
                .filter(it -> vms.contains(it.getKey().resource()))
                .map(it -> it.getValue().domain())
                .collect(Collectors.toSet());
    }

    private Set<String> knownVms() {
        return defects.names().keySet().stream().map(Guest::resource).collect(Collectors.toSet());
    }

    // ---- Networks and services.

    /// Takes the latest findings of a task about what would keep VMs from serving here, and publishes the defects among them.
    public synchronized void suspected(String task, List<PrecheckResult> findings) {
        if (findings.equals(suspicions.getOrDefault(task, List.of()))) return;
        suspicions.put(task, findings);
        if (hasCheckedFiles) publish(cluster.get());
    }

    public synchronized List<PrecheckResult> suspicions() {
        return suspicions.values().stream().flatMap(List::stream).toList();
    }

    // ---- The report.

    private void publish(Snapshot now) {
        var facts = new ArrayList<HostFact>(strays.reports());
        if (publishesStates) facts.addAll(states.reports());
        if (publishesJobs) facts.addAll(jobs.facts());
        for (HostFact.Unfit it : defects.defects())
            if (publishesDefects || it.defect() == HostFact.Defect.STATE_UNAVAILABLE) facts.add(it);
        for (PrecheckResult it : suspicions())
            if (it instanceof PrecheckResult.Lacks(var vm, var kind, var subject)
                    && now.policy() == Policy.CONTINUITY)
                new MigrationProblem(vm, host, kind, subject).asFact().ifPresent(facts::add);
        try {
            attribute.update(facts, PublishedFacts.of(now.document(), host), now);
            log.update(facts);
            if (listFailure.isEmpty()) status.succeeded();
        } catch (ToolException failure) {
            status.failed(
                    "The scheduler can't be told which VMs this host runs or lacks (%s)."
                            .formatted(failure.getMessage()),
                    "Check `systemctl status pacemaker`.");
        }
    }
}

package io.systole.host.facts;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.guest.xen.LeftoverRemoval;
import io.systole.control.guest.xen.XenDomain;
import io.systole.control.guest.xen.XenDomainFilter;
import io.systole.control.guest.xen.XenDomainReport;
import io.systole.control.guest.xen.XenPollSchedule;
import io.systole.control.guest.xen.XenProblems;
import io.systole.control.guest.xen.XenReport;
import io.systole.control.guest.xen.XenResources;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.ListedDomain;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A task of `systoled` that reports this host's paused Xen guests and leftover domains of failed migrations to the other hosts.
/// It removes a leftover domain once another host has confirmed that the guest runs there; [LeftoverRemoval] says why that is safe.
/// Not thread-safe.
public final class XenDomainMonitor {
    private final RootHelper helper;

    /// Hashes the CIB's configuration for the helper, which reads the configuration again only if the hash has changed.
    private final ConfigurationToken token = new ConfigurationToken();

    private final PacemakerTools tools;
    private final Supplier<Element> document;
    private final InstantSource clock;
    private final TaskStatus status;
    private final Consumer<String> log;
    private final XenPollSchedule schedule = new XenPollSchedule();

    /// A random id of this process. It is part of the unique mark that this host gives each leftover domain. The guest's
    /// host repeats the mark in its own report, which proves that it has checked the guest after the leftover appeared.
    private final String processId = Long.toHexString(new Random().nextLong());

    /// The messages of the last poll, which are not logged again.
    private List<String> logged = List.of();

    public XenDomainMonitor(
            RootHelper helper,
            PacemakerTools tools,
            Supplier<Element> document,
            InstantSource clock,
            TaskStatus status,
            Consumer<String> log) {
        this.helper = helper;
        this.tools = tools;
        this.document = document;
        this.clock = clock;
        this.status = status;
        this.log = log;
    }

    /// Call this every second while the CIB is up to date.
    public void update(NodeName thisHost) {
        Instant began = clock.instant();
        if (!schedule.isDue(document.get(), began)) {
            // With nothing to poll for, the failure of an earlier poll no longer matters.
            if (schedule.isIdle()) status.succeeded();
            return;
        }
        var messages = new ArrayList<String>();
        List<XenDomainReport> all = List.of();
        try {
            all = poll(thisHost);
            // A domain is unusual if it is paused, or in transit: in a state that should occur
            // only during a migration.
            for (XenDomainReport report : all)
                if (thisHost.isSame(report.host().value()) && report.domain().isUnusual())
                    messages.addAll(handle(report, all));
            status.succeeded();
        } catch (IOException failure) {
            status.failed(
                    "Xen's domains can't be listed (%s), so leftovers of failed migrations are not seen."
                            .formatted(failure.getMessage()),
                    RootHelper.ADVICE);
        } catch (ToolException failure) {
            status.failed(
                    "Xen's domains can't be reported to the other hosts (%s)."
                            .formatted(failure.getMessage()),
                    "Check `systemctl status pacemaker`.");
        }
        messages.stream().filter(it -> !logged.contains(it)).distinct().forEach(log);
        logged = messages;
        schedule.polled(began, clock.instant(), all);
    }

    /// Lists this host's domains, and publishes their reports if these have changed.
    ///
    /// @return the current reports of all hosts
    private List<XenDomainReport> poll(NodeName thisHost) throws IOException, ToolException {
        // Read the other hosts' reports before listing the domains. This host's report confirms a
        // guest's state to them, so it must be newer than theirs.
        Map<NodeName, XenReport> published = tools.reports(XenReport.TYPE);
        List<XenDomainReport> received = XenReport.current(published, clock.instant());
        List<XenDomainReport> own = ownReports(thisHost, received);
        var report = new XenReport(clock.instant(), own);
        if (XenReport.TYPE.isNew(thisHost, report, published))
            tools.publish(XenReport.TYPE, report);
        var all = new ArrayList<>(own);
        received.stream().filter(it -> !thisHost.isSame(it.host().value())).forEach(all::add);
        return all;
    }

    /// Returns the reports about this host's domains. There are none unless a domain here is paused or in transit, or a
    /// host has published a report that this host may have to confirm.
    private List<XenDomainReport> ownReports(NodeName thisHost, List<XenDomainReport> received)
            throws IOException {
        Element before = document.get();
        List<ListedDomain> listed = ListedDomain.all(helper, token.of(before));
        Element after = document.get();
        List<XenDomain> domains = listed.stream().flatMap(it -> it.asXenDomain().stream()).toList();
        if (received.isEmpty() && domains.stream().noneMatch(XenDomain::isUnusual))
            return List.of();
        // Clones are left out: a clone's guest on one host says nothing about that on another.
        List<String> uncloned = new XenResources(after, clock.instant()).names();
        var resources = new HashMap<String, String>();
        for (ListedDomain it : listed)
            it.resource()
                    .filter(uncloned::contains)
                    .ifPresent(vm -> resources.put(XenDomain.guest(it.name()), vm));
        // A domain that is not reported yet is skipped while its VM migrates: it is part of that
        // migration. The CIB is read before and after the listing, because a migration may begin
        // or end meanwhile.
        return XenDomainFilter.of(thisHost, received, domains, resources, processId).stream()
                .filter(it ->
                        received.contains(it)
                                || !(XenResources.isMigrating(before, it.resource())
                                        || XenResources.isMigrating(after, it.resource())))
                .toList();
    }

    /// Removes the domain if it is a leftover that may be destroyed, and otherwise describes its problem.
    ///
    /// @return the lines to log
    private List<String> handle(XenDomainReport own, List<XenDomainReport> all) {
        var cluster = new XenResources(document.get(), clock.instant());
        // A copy is the temporary second domain that a migration creates.
        if (own.domain().isCopy()
                && LeftoverRemoval.of(own, all, cluster)
                        instanceof LeftoverRemoval.Allowed(var runsOn))
            return List.of(remove(own, runsOn));
        return XenProblems.of(all, cluster).stream()
                .filter(it -> it.host().equals(own.host()) && it.resource().equals(own.resource()))
                .map(LeftoverDomain::sentence)
                .toList();
    }

    private String remove(XenDomainReport copy, NodeName runsOn) {
        XenDomain domain = copy.domain();
        try {
            helper.run(new HelperRequest.RemoveLeftover(domain.id(), domain.name()));
            return "Removed the domain %s (id %d), which a failed migration had left. %s runs on %s."
                    .formatted(domain.name(), domain.id(), copy.resource(), runsOn);
        } catch (IOException refused) {
            return "The domain %s (id %d), which a failed migration has left, can't be removed: %s. `systole status` has the command to try by hand."
                    .formatted(domain.name(), domain.id(), refused.getMessage());
        }
    }
}

package io.systole.pacemaker.xen;

import io.systole.cib.document.Element;
import io.systole.control.report.LeftoverDomain;
import io.systole.control.report.TaskStatus;
import io.systole.control.xen.LeftoverRemoval;
import io.systole.control.xen.XenDomain;
import io.systole.control.xen.XenDomainFilter;
import io.systole.control.xen.XenDomainReport;
import io.systole.control.xen.XenProblems;
import io.systole.control.xen.XenResources;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Publishes the domains that failed migrations left on this host and the paused guests, and removes the leftovers that are safe to
/// remove. Not thread-safe.
public final class XenDomainMonitor {
    private final Xl xl;
    private final PacemakerTools tools;
    private final Supplier<Element> document;
    private final InstantSource clock;
    private final TaskStatus status;
    private final Consumer<String> log;
    private final XenPollSchedule schedule = new XenPollSchedule();
    private final String run = Long.toHexString(new Random().nextLong());
    private List<String> logged = List.of();

    public XenDomainMonitor(
            Xl xl,
            PacemakerTools tools,
            Supplier<Element> document,
            InstantSource clock,
            TaskStatus status,
            Consumer<String> log) {
        this.xl = xl;
        this.tools = tools;
        this.document = document;
        this.clock = clock;
        this.status = status;
        this.log = log;
    }

    /// To be called every second while the document is up to date.
    public void update(NodeName thisHost) {
        Instant began = clock.instant();
        if (!schedule.isDue(document.get(), began)) {
            if (schedule.isIdle()) status.succeeded();
            return;
        }
        var news = new ArrayList<String>();
        List<XenDomainReport> all = List.of();
        try {
            all = look(thisHost);
            for (XenDomainReport sighting : all)
                if (thisHost.isSame(sighting.host().value()) && sighting.domain().isUnusual())
                    news.addAll(handle(sighting, all));
            status.succeeded();
        } catch (IOException failure) {
            status.failed(
                    "Xen's domains can't be listed (%s), so leftovers of failed migrations are not seen."
                            .formatted(failure.getMessage()),
                    "If this host runs Xen, check `xl list` and `systemctl status systole-xen.socket`.");
        } catch (ToolException failure) {
            status.failed(
                    "Xen's domains can't be reported to the other hosts (%s)."
                            .formatted(failure.getMessage()),
                    "Check `systemctl status pacemaker`.");
        }
        news.stream().filter(it -> !logged.contains(it)).distinct().forEach(log);
        logged = news;
        schedule.looked(began, clock.instant(), all);
    }

    /// @return what all hosts report now
    private List<XenDomainReport> look(NodeName thisHost) throws IOException, ToolException {
        // In this order: an answer must be newer than what it answers.
        Map<String, String> texts = tools.attribute(XenReportFormat.ATTRIBUTE);
        List<XenDomainReport> received = XenReportFormat.read(texts, clock.instant());
        List<XenDomainReport> own = sightings(thisHost, received);
        String text = XenReportFormat.write(own, clock.instant());
        if (!text.equals(texts.getOrDefault(thisHost.value(), "")))
            tools.setPrivateAttribute(XenReportFormat.ATTRIBUTE, text);
        var all = new ArrayList<>(own);
        received.stream().filter(it -> !thisHost.isSame(it.host().value())).forEach(all::add);
        return all;
    }

    private List<XenDomainReport> sightings(NodeName thisHost, List<XenDomainReport> received)
            throws IOException {
        Element before = document.get();
        List<XenDomain> domains = xl.list();
        Element after = document.get();
        if (received.isEmpty() && domains.stream().noneMatch(XenDomain::isUnusual))
            return List.of();
        var resources = GuestNames.on(thisHost, new XenResources(after, clock.instant()));
        // What is first seen during a migration belongs to it.
        return XenDomainFilter.of(thisHost, received, domains, resources, run).stream()
                .filter(it ->
                        received.contains(it)
                                || !(XenResources.isMigrating(before, it.resource())
                                        || XenResources.isMigrating(after, it.resource())))
                .toList();
    }

    /// @return what is to be logged
    private List<String> handle(XenDomainReport own, List<XenDomainReport> all) {
        var cluster = new XenResources(document.get(), clock.instant());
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
            xl.destroy(domain);
            return "Removed the domain %s (id %d), which a failed migration had left. %s runs on %s."
                    .formatted(domain.name(), domain.id(), copy.resource(), runsOn);
        } catch (IOException refused) {
            return "The domain %s (id %d), which a failed migration has left, can't be removed: %s. `systole status` has the command to try by hand."
                    .formatted(domain.name(), domain.id(), refused.getMessage());
        }
    }
}

package io.systole.pacemaker.reports;

import io.systole.cib.document.Element;
import io.systole.control.report.LeftoverDomain;
import io.systole.control.xen.XenDomainReport;
import io.systole.control.xen.XenProblems;
import io.systole.control.xen.XenResources;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// Reads the hosts' reports of their Xen domains, and derives the leftovers of failed migrations. Thread-safe. The result is
/// cached, so calls are cheap.
public final class ReportedXenDomains {
    private final PacemakerTools tools;
    private final InstantSource clock;
    private final XenPollSchedule schedule = new XenPollSchedule();
    private List<XenDomainReport> reported = List.of();
    private List<LeftoverDomain> leftovers = List.of();

    public ReportedXenDomains(PacemakerTools tools, InstantSource clock) {
        this.tools = tools;
        this.clock = clock;
    }

    public synchronized List<LeftoverDomain> leftovers(Element document) {
        Instant now = clock.instant();
        if (!schedule.isDue(document, now)) return leftovers;
        reported = ask(now);
        leftovers =
                reported.isEmpty()
                        ? List.of()
                        : XenProblems.of(reported, new XenResources(document, now));
        schedule.polled(now, clock.instant(), reported);
        return leftovers;
    }

    private List<XenDomainReport> ask(Instant now) {
        try {
            return XenReportFormat.read(tools.attribute(XenReportFormat.ATTRIBUTE), now);
        } catch (ToolException unknown) {
            // Keep the last reports: a failed query is no all-clear. `Cluster.failures` has the
            // error.
            return reported;
        }
    }
}

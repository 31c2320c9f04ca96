package io.systole.pacemaker.xen;

import io.systole.cib.document.Element;
import io.systole.control.report.DomainTrouble;
import io.systole.control.xen.Sighting;
import io.systole.control.xen.XenProblems;
import io.systole.control.xen.XenResources;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// What the hosts report about their domains. To be used by any thread, however often.
public final class ReportedDomains {
    private final PacemakerTools tools;
    private final InstantSource clock;
    private final LookSchedule schedule = new LookSchedule();
    private List<Sighting> reported = List.of();
    private List<DomainTrouble> troubles = List.of();

    public ReportedDomains(PacemakerTools tools, InstantSource clock) {
        this.tools = tools;
        this.clock = clock;
    }

    public synchronized List<DomainTrouble> troubles(Element document) {
        Instant now = clock.instant();
        if (!schedule.isDue(document, now)) return troubles;
        reported = ask(now);
        troubles =
                reported.isEmpty()
                        ? List.of()
                        : XenProblems.of(reported, new XenResources(document, now));
        schedule.looked(now, clock.instant(), reported);
        return troubles;
    }

    private List<Sighting> ask(Instant now) {
        try {
            return SightingText.read(tools.attribute(SightingText.ATTRIBUTE), now);
        } catch (ToolException unknown) {
            // No answer is no all-clear. `Cluster.failures` reports the error.
            return reported;
        }
    }
}

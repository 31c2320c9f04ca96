package io.systole.pacemaker.progress;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.MigrationProgress;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.scheduler.Scheduler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Tells all hosts how far the VMs are that leave this one. To be used by one thread.
///
/// It does so by a private node attribute, which lies in the memory of the hosts only and has nothing decided anew.
public final class DepartureReport {
    static final String ATTRIBUTE = "systole-migrations";

    private final PacemakerTools tools;
    private final Libvirt libvirt;
    private Element seen = Element.of("cib");
    private final Map<String, Optional<Libvirt.Guest>> leaving = new TreeMap<>();
    private boolean isSomethingTold;

    public DepartureReport(Programs programs) {
        this.tools = new PacemakerTools(programs);
        this.libvirt = new Libvirt(programs);
    }

    /// To be called every second. It does nothing unless a VM leaves this host.
    public void update(Element document, NodeName thisHost) {
        if (document != seen) findLeaving(document, thisHost);
        else if (leaving.isEmpty()) return;
        seen = document;
        var progress = new TreeMap<String, MigrationProgress>();
        leaving.forEach((resource, guest) ->
                guest.flatMap(libvirt::progress).ifPresent(it -> progress.put(resource, it)));
        if (isSomethingTold || !progress.isEmpty()) tell(progress);
    }

    private void findLeaving(Element document, NodeName thisHost) {
        List<String> resources =
                RunningMigration.in(document).stream()
                        .filter(it -> thisHost.isSame(it.from().value()))
                        .map(RunningMigration::resource)
                        .toList();
        leaving.keySet().retainAll(resources);
        if (leaving.keySet().containsAll(resources)) return;
        var cluster = Scheduler.observe(CibReader.understand(document), Instant.now());
        for (String resource : resources)
            leaving.put(resource, Libvirt.guest(cluster.parameters(resource, thisHost)));
    }

    private void tell(Map<String, MigrationProgress> progress) {
        try {
            tools.setPrivateAttribute(ATTRIBUTE, ProgressText.write(progress));
            isSomethingTold = !progress.isEmpty();
        } catch (ToolException unheard) {
            // The next one will be heard, or there is no cluster that wants to hear it.
        }
    }
}

package io.systole.host.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.IncompatibleHosts;
import io.systole.cib.status.MemoryReport;
import io.systole.control.CibStore;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.guest.facts.CompatibilityNotes;
import io.systole.control.guest.facts.GuestNeeds;
import io.systole.control.guest.replication.NoteWriter;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.HostCapabilities;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// A task of `systoled` that publishes this host's [MemoryReport] and [HostPlatform], and keeps the [CompatibilityNotes] of its guests
/// current. It does nothing under the policy `pacemaker`, where that would only abort transitions.
public final class CapabilityReporter {
    public static final Duration PAUSE = Duration.ofMillis(500);

    /// After this time a definition that was edited by hand is noticed.
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final NodeName host;
    private final RootHelper helper;
    private final NoteWriter notes;
    private final FactAttribute memory;
    private final FactAttribute platform;
    private final TaskStatus status;
    private final ConfigurationToken token = new ConfigurationToken();
    private final AtomicBoolean isRefreshWanted = new AtomicBoolean(true);

    /// What the last update has depended on. A difference makes the next one due.
    private List<?> inputs = List.of();

    private Element lastCib = Element.of("cib");
    private List<String> lastGuests = List.of();
    private Instant updatedAt = Instant.EPOCH;
    private Map<String, GuestNeeds> noted = Map.of();
    private boolean hasFailed;

    /// From when a maintenance run may refill this host; empty before the first update after the host has joined.
    private volatile Optional<Instant> comparedAt = Optional.empty();

    public CapabilityReporter(
            NodeName host,
            PacemakerTools tools,
            RootHelper helper,
            CibStore cluster,
            TaskStatus status) {
        this.host = host;
        this.helper = helper;
        this.notes = new NoteWriter(host, cluster);
        this.memory = new FactAttribute(host, tools, MemoryReport.ATTRIBUTE);
        this.platform = new FactAttribute(host, tools, HostPlatform.ATTRIBUTE);
        this.status = status;
    }

    /// Makes the next update ask the hypervisor about the host again. Any thread may call this.
    public void refresh() {
        isRefreshWanted.set(true);
    }

    /// Whether a maintenance run should not learn of this host's reboot yet, because its processor may have lost features. Any thread
    /// may call this.
    public boolean delaysRefill(Snapshot now) {
        return comparedAt.filter(it -> !now.now().isBefore(it)).isEmpty()
                && MaintenanceRun.formerBoot(now.document(), host).isPresent();
    }

    /// @param guests the VMs whose guests run here
    public void update(Snapshot now, List<String> guests) {
        if (!CibValues.hasJoined(now.document(), host)) return;
        boolean isFresh = isRefreshWanted.getAndSet(false);
        if (!hasNewInputs(now.document(), guests)
                && !isFresh
                && Duration.between(updatedAt, now.now()).abs().compareTo(INTERVAL) < 0) return;
        updatedAt = now.now();
        try {
            if (CibValues.option(now.document(), "scheduling-policy")
                    .filter("continuity"::equalsIgnoreCase)
                    .isPresent()) {
                var found =
                        HostCapabilities.parse(
                                helper.run(
                                        new HelperRequest.Capabilities(
                                                token.of(now.document()), isFresh)));
                if (found.isPresent()) publish(found.get(), now);
            }
            hasFailed = false;
            status.succeeded();
        } catch (IOException | ToolException failure) {
            // The first failure may be a restart of libvirt.
            if (hasFailed)
                status.failed(
                        "This host's memory and processor are not compared with what the VMs need (%s)."
                                .formatted(failure.getMessage()),
                        RootHelper.ADVICE);
            hasFailed = true;
        } finally {
            if (comparedAt.isEmpty()) comparedAt = Optional.of(now.now());
        }
    }

    private boolean hasNewInputs(Element document, List<String> guests) {
        if (document == lastCib && guests.equals(lastGuests)) return false;
        lastCib = document;
        lastGuests = guests;
        List<?> before = inputs;
        inputs =
                List.of(
                        document.attribute("epoch", ""),
                        guests,
                        CibValues.clusterNodes(document).keySet().stream()
                                .map(it ->
                                        CibValues.transientAttribute(
                                                document, it, HostPlatform.ATTRIBUTE))
                                .toList());
        return !inputs.equals(before);
    }

    private void publish(HostCapabilities found, Snapshot now) throws ToolException, IOException {
        Element document = now.document();
        String published =
                CibValues.transientAttribute(document, host, MemoryReport.ATTRIBUTE).orElse("");
        memory.update(found.memory().format(), published, now);
        platform.update(
                // Without this ending, the commands of 0.10 take the host for one of 0.9, and
                // after a throttled migration they wait for a step that is never planned.
                found.platform().format() + "|since 0.10",
                CibValues.transientAttribute(document, host, HostPlatform.ATTRIBUTE).orElse(""),
                now);
        if (comparedAt.isEmpty()
                && !HostPlatform.all(document).values().stream()
                        .allMatch(found.platform()::includes))
            comparedAt = Optional.of(now.now().plus(IncompatibleHosts.COMPARISON));
        var rebooted = new HashSet<String>();
        found.guests()
                .forEach((vm, needs) -> {
                    if (!noted.getOrDefault(vm, needs).domainId().equals(needs.domainId()))
                        rebooted.add(vm);
                });
        notes.change(it ->
                new CompatibilityNotes(it, host, found.platform(), now.now())
                        .in(it, found.guests(), rebooted));
        noted = found.guests();
    }
}

package io.systole.host.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.ForeignGuest;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;
import java.util.function.Supplier;

/// A task of `systoled` that publishes this host's [ForeignGuest]s. After a failure the last report stays. Thread-safe.
public final class ForeignGuestReporter {
    public static final Duration PAUSE = Duration.ofSeconds(1);

    private final NodeName host;
    private final RootHelper helper;
    private final Supplier<Set<String>> clusterDomains;
    private final FactAttribute attribute;
    private final TaskStatus status;
    private final ConfigurationToken token = new ConfigurationToken();
    private int failures;

    /// @param clusterDomains the domains of the cluster's VMs. The root helper knows only those whose definitions it can read
    public ForeignGuestReporter(
            NodeName host,
            PacemakerTools tools,
            RootHelper helper,
            Supplier<Set<String>> clusterDomains,
            TaskStatus status) {
        this.host = host;
        this.helper = helper;
        this.clusterDomains = clusterDomains;
        this.attribute = new FactAttribute(host, tools, ForeignGuest.ATTRIBUTE);
        this.status = status;
    }

    public synchronized void update(Snapshot now) {
        Element document = now.document();
        if (!CibValues.hasJoined(document, host)) return;
        String published =
                CibValues.transientAttribute(document, host, ForeignGuest.ATTRIBUTE).orElse("");
        try {
            var guests =
                    new ArrayList<>(
                            ForeignGuest.parse(
                                    String.join(
                                            "",
                                            helper.run(
                                                    new HelperRequest.Foreign(
                                                            token.of(document))))));
            Set<String> known = guests.isEmpty() ? Set.of() : clusterDomains.get();
            guests.removeIf(it -> known.contains(it.name()));
            String value = ForeignGuest.format(guests);
            // A change aborts the transition, which under Pacemaker's rules can restart a migrating
            // VM.
            if (value.equals(published)
                    || now.policy() == Policy.CONTINUITY
                    || !ActiveOnHost.in(document).isAnyOperationPending())
                attribute.update(value, published, now);
            failures = 0;
            status.succeeded();
        } catch (IOException | ToolException failure) {
            // The first failures may be a restart of libvirt or of the root helper.
            if (++failures > 10)
                status.failed(
                        "Guests outside the cluster are not noticed (%s), so a drain may stop their storage."
                                .formatted(failure.getMessage()),
                        RootHelper.ADVICE);
        }
    }
}

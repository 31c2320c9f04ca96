package io.systole.control.guest.xen;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.placement.observe.ResourceStatus;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The state of the resources with the agent `Xen`, read from a CIB, against which Xen's domains are checked for leftovers.
/// Clones are left out, because a clone's guest on one host says nothing about its guest on another host.
///
/// The constructor interprets the whole status. The static methods only scan the document, which is much cheaper.
public final class XenResources {
    private static final String AGENT = "Xen";

    /// The status flags of a resource on which the cluster may not act.
    private static final List<String> LEFT_ALONE = List.of("blocked", "maintenance", "unmanaged");

    private final Snapshot snapshot;
    private final Map<String, ResourceStatus.Single> resources = new LinkedHashMap<>();

    public XenResources(Element document, Instant now) {
        // The status is read under the policy that the CIB names, or else under Pacemaker's.
        snapshot = new Snapshot(document, now, named -> named.orElse(Policy.PACEMAKER));
        snapshot.observe().status().resources().forEach(this::collect);
    }

    private void collect(ResourceStatus status) {
        switch (status) {
            case ResourceStatus.Single it -> {
                if (it.agent().type().equals(AGENT)) resources.put(it.name(), it);
            }
            case ResourceStatus.Group group -> group.members().forEach(this::collect);
            case ResourceStatus.Clone _, ResourceStatus.Bundle _ -> {}
        }
    }

    /// Returns whether the CIB has any resource with the agent `Xen`.
    public static boolean areIn(Element document) {
        return document.children("configuration")
                .flatMap(configuration -> configuration.children("resources"))
                .flatMap(Element::selfAndDescendants)
                .anyMatch(it -> it.attribute("type", "").equals(AGENT));
    }

    /// Returns a unique text for each history entry of a failed migration.
    public static List<String> failedMigrations(Element document) {
        return OperationHistories.of(document).migrations().stream()
                .filter(RecordedMigration::hasFailed)
                .map(it -> it.entry().attribute("transition-magic", it.entry().id()))
                .toList();
    }

    /// Returns whether a migration is recorded as pending, which is never so with `record-pending=false`.
    public static boolean isMigrating(Element document, String resource) {
        return OperationHistories.of(document).migrations(resource).stream()
                .anyMatch(RecordedMigration::isPending);
    }

    public List<String> names() {
        return List.copyOf(resources.keySet());
    }

    boolean isMigrating(String resource) {
        return isMigrating(snapshot.document(), resource);
    }

    /// Returns whether the resource is active on this host alone, with no operation under way.
    boolean isIdleOnlyOn(String resource, NodeName host) {
        Element document = snapshot.document();
        List<NodeName> hosts = ActiveOnHost.hosts(document, resource);
        return hosts.size() == 1
                && hosts.getFirst().isSame(host.value())
                && !ActiveOnHost.in(document).isBusy(resource);
    }

    boolean isOnline(NodeName host) {
        return CibValues.isOnline(snapshot.document(), host);
    }

    boolean hasQuorum() {
        return snapshot.cib().hasQuorum();
    }

    /// Returns whether the cluster may touch the resource on this host.
    boolean isManaged(String resource, NodeName host) {
        return !snapshot.observe().isInMaintenance(host)
                && Optional.ofNullable(resources.get(resource))
                        .filter(it -> Collections.disjoint(it.flags(), LEFT_ALONE))
                        .isPresent();
    }
}

package io.systole.control.xen;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.CibDocument;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.observe.Observation;
import io.systole.scheduler.observe.ResourceStatus;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What the cluster knows of the resources of the agent `Xen`. Clones are left out: a guest on another host says nothing of theirs.
public final class XenResources {
    private static final String AGENT = "Xen";
    private static final List<String> LEFT_ALONE = List.of("blocked", "maintenance", "unmanaged");

    private final Element document;
    private final Observation observation;
    private final Map<String, ResourceStatus.Single> resources = new LinkedHashMap<>();

    public XenResources(Element document, Instant now) {
        this.document = document;
        var cib = CibReader.understand(document);
        observation =
                Scheduler.observe(cib, now, Scheduler.policyOf(cib, now).orElse(Policy.PACEMAKER));
        observation.status().resources().forEach(this::collect);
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

    /// Costs little.
    public static boolean areIn(Element document) {
        return document.children("configuration")
                .flatMap(configuration -> configuration.children("resources"))
                .flatMap(Element::everything)
                .anyMatch(it -> it.attribute("type", "").equals(AGENT));
    }

    /// The entries of the histories that tell of failed migrations, each by a text of its own. Costs little.
    public static List<String> failedMigrations(Element document) {
        return histories(document)
                .flatMap(XenResources::migrations)
                .filter(it -> !isPending(it) && !it.attribute("rc-code", "").equals("0"))
                .map(it -> it.attribute("transition-magic", it.id()))
                .toList();
    }

    /// Never with `record-pending=false`.
    public static boolean isMigrating(Element document, String resource) {
        return histories(document)
                .filter(history -> history.id().equals(resource))
                .flatMap(XenResources::migrations)
                .anyMatch(XenResources::isPending);
    }

    private static Stream<Element> histories(Element document) {
        return document.children("status")
                .flatMap(Element::everything)
                .filter(it -> it.is("lrm_resource"));
    }

    private static Stream<Element> migrations(Element history) {
        return history.children().stream()
                .filter(it -> it.attribute("operation", "").startsWith("migrate_"));
    }

    private static boolean isPending(Element operation) {
        return operation.attribute("op-status", "").equals("-1");
    }

    public List<String> names() {
        return List.copyOf(resources.keySet());
    }

    public Map<String, String> parameters(String resource, NodeName host) {
        return observation.parameters(resource, host);
    }

    boolean isMigrating(String resource) {
        return isMigrating(document, resource);
    }

    boolean isOnline(NodeName host) {
        return CibDocument.isOnline(document, host);
    }

    boolean hasQuorum() {
        return LenientParser.isTrue(document.attribute("have-quorum", "0"));
    }

    /// Whether the cluster may touch the resource on this host.
    boolean isManaged(String resource, NodeName host) {
        return !observation.isInMaintenance(host)
                && Optional.ofNullable(resources.get(resource))
                        .filter(it -> Collections.disjoint(it.flags(), LEFT_ALONE))
                        .isPresent();
    }
}

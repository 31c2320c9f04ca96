package io.systole.cib.xml;

import io.systole.cib.Problem;
import io.systole.cib.config.BundleReplicas;
import io.systole.cib.config.RemoteNodes;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.document.Element;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Refuses a CIB in which an implicit resource has the id of another resource.
///
/// Guest nodes and bundles imply resources that are not written in the CIB, so Pacemaker's schema does not keep their ids unique.
/// Histories and actions name a resource only by its id. If two resources share an id, no plan can determine which one runs.
final class ImplicitIds {
    private static final Set<String> RESOURCES =
            Set.of("primitive", "group", "clone", "master", "bundle");

    /// @param implied the kind of implicit resource, such as `the guest node`; empty for the element itself
    private record Owner(Element element, String implied) {
        String describe() {
            return "%s '%s'"
                    .formatted(implied.isEmpty() ? element.name() : implied + " of", element.id());
        }
    }

    private final Element resources;
    private final String file;
    private final Map<String, Owner> owners = new HashMap<>();
    private final Map<String, Problem> problems = new LinkedHashMap<>();

    private ImplicitIds(Element resources, String file) {
        this.resources = resources;
        this.file = file;
    }

    static List<Problem> collisions(Element root, String file) {
        var resources = root.grandchild("configuration", "resources");
        if (resources.isEmpty()) return List.of();
        var ids = new ImplicitIds(resources.get(), file);
        ids.addChildren(resources.get(), /* hasGuests= */ true);
        return List.copyOf(ids.problems.values());
    }

    /// @param hasGuests only top-level primitives and members of top-level groups can be guest nodes
    private void addChildren(Element parent, boolean hasGuests) {
        for (Element element : parent.children()) {
            if (!RESOURCES.contains(element.name())) continue;
            if (!element.id().isEmpty()) claim(element.id(), new Owner(element, /* implied= */ ""));
            if (element.is("bundle")) addParts(element);
            if (!element.is("primitive"))
                addChildren(element, element.is("group") && parent.is("resources"));
            else if (hasGuests) addGuestNode(element);
        }
    }

    /// Claims the id of the guest node that the primitive's `remote-node` names. Only literal pairs define a guest node,
    /// and the last one counts. A connection that `crm_simulate` has written out is that same resource, and no collision.
    private void addGuestNode(Element primitive) {
        String name = "";
        for (Element block : primitive.children())
            if (block.is("meta_attributes"))
                for (Element pair : block.children())
                    if (pair.is("nvpair") && pair.attribute("name", "").equals("remote-node"))
                        name = pair.attribute("value", "");
        if (!name.isEmpty() && !RemoteNodes.hasSavedConnection(resources, primitive.id(), name))
            claim(name, new Owner(primitive, "the guest node"));
    }

    /// Claims the ids of a bundle's implicit resources, which are named as in Pacemaker: for the bundle `web`, these are
    /// `web-clone`, `web-ip-10.0.0.1`, `web-podman-0` and `web-0`.
    private void addParts(Element bundle) {
        var container = BundleDefinition.ENGINES.stream().flatMap(bundle::children).findFirst();
        if (container.isEmpty()) return;
        var network = bundle.child("network").map(Element::attributes).orElse(Map.of());
        var replicas = BundleReplicas.of(container.get().attributes(), network);
        boolean hasPrimitive = bundle.child("primitive").isPresent();
        String prefix = bundle.id() + "-";
        if (hasPrimitive)
            claim(
                    prefix + (replicas.promotedMax() > 0 ? "master" : "clone"),
                    new Owner(bundle, "the clone"));
        for (String address : replicas.addresses())
            claim(prefix + "ip-" + address.replace(':', '.'), new Owner(bundle, "an IP address"));
        for (int number = 0; number < replicas.count(); number++) {
            claim(prefix + container.get().name() + "-" + number, new Owner(bundle, "a container"));
            if (hasPrimitive && !isConfigured(prefix + number))
                claim(prefix + number, new Owner(bundle, "a node"));
        }
    }

    /// Whether an earlier resource in the CIB has this id. As in Pacemaker, a bundle does not use such an id for its node.
    private boolean isConfigured(String id) {
        Owner owner = owners.get(id);
        return owner != null && owner.implied().isEmpty();
    }

    /// Registers the owner of an id, and records a problem if the id is taken and either owner is implicit.
    private void claim(String id, Owner owner) {
        Owner earlier = owners.putIfAbsent(id, owner);
        // Two written ids are a matter for the schema, and for `IdValidator`.
        if (earlier == null || (earlier.implied().isEmpty() && owner.implied().isEmpty())) return;
        problems.putIfAbsent(
                id,
                Problem.refusal(
                        file,
                        owner.element().line(),
                        "the id '%s' is used twice: by %s, and by %s in line %d"
                                .formatted(
                                        id,
                                        owner.describe(),
                                        earlier.describe(),
                                        earlier.element().line()),
                        "Rename one of them."));
    }
}

package io.systole.random.mixture;

import io.systole.cib.document.Element;
import io.systole.random.Choices;
import io.systole.random.Pairs;
import io.systole.random.ResourceParts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Resources of every kind, including those that are nodes.
///
/// Features that Pacemaker 2.1.5 treats differently are left out: `clone-node-max` without `globally-unique`, and more than two
/// replicas of a bundle or instances of an ordered clone.
final class MixedResources {
    private final Choices choices;
    private final Sets sets;
    private final ResourceParts parts;
    private final List<String> topLevel = new ArrayList<>();
    private final List<String> promotable = new ArrayList<>();
    private final List<String> primitives = new ArrayList<>();
    private final List<String> extraNodes = new ArrayList<>();
    private boolean fences;
    private boolean template;

    MixedResources(Choices choices, Pairs pairs) {
        this.choices = choices;
        this.sets = new Sets(choices, pairs);
        this.parts =
                new ResourceParts(
                        choices,
                        pairs,
                        List.of("nothing", "quorum", "fencing", "unfencing"),
                        List.of("block", "stop", "fence", "standby", "restart", "ignore"));
    }

    /// Ids that constraints may use.
    List<String> named() {
        return topLevel;
    }

    /// Whether there is a fence device.
    boolean fences() {
        return fences;
    }

    List<String> promotable() {
        return promotable;
    }

    List<String> primitives() {
        return primitives;
    }

    /// Remote and guest nodes.
    List<String> extraNodes() {
        return extraNodes;
    }

    Element section() {
        var section = Element.of("resources");
        fences = choices.below(3) > 0;
        if (choices.oneIn(6)) {
            template = true;
            section =
                    section.adding(
                            configured(
                                    Element.of(
                                            "template",
                                            "id",
                                            "pattern",
                                            "class",
                                            "ocf",
                                            "provider",
                                            "pacemaker",
                                            "type",
                                            "Dummy"),
                                    false));
        }
        if (fences) section = section.adding(device());
        int count = 2 + choices.below(5);
        for (int i = 0; i < count; i++) section = section.adding(resource("r" + i));
        return section;
    }

    private Element device() {
        var device =
                Element.of("primitive", "id", "fence", "class", "stonith", "type", "fence_xvm");
        var meta = sets.sometimes(sets.empty("meta_attributes"), 5, "provides", "unfencing");
        if (!meta.children().isEmpty()) device = device.adding(meta);
        primitives.add("fence");
        return device.adding(
                Element.of("operations").adding(parts.operation("fence", "monitor", "60s")));
    }

    private Element resource(String id) {
        return switch (choices.below(14)) {
            case 4, 5 -> named(group(id));
            case 6 -> named(clone("c" + id, primitive(id, "Dummy"), false));
            case 7, 8 -> {
                promotable.add("p" + id);
                yield named(clone("p" + id, primitive(id, "Stateful"), true));
            }
            case 9 -> named(clone("c" + id, group(id), false));
            case 10 -> {
                boolean roles = choices.oneIn(2);
                if (roles) promotable.add("b" + id);
                yield named(bundle("b" + id, id, roles));
            }
            case 11 -> remote(id);
            case 12 -> named(guest(id));
            default -> named(primitive(id, "Dummy"));
        };
    }

    private Element named(Element resource) {
        topLevel.add(resource.id());
        return resource;
    }

    private Element group(String id) {
        return parts.group(id, member -> primitive(member, "Dummy"));
    }

    private Element clone(String id, Element inside, boolean roles) {
        var meta = parts.cloneMeta(roles);
        if (choices.oneIn(8)) {
            meta = meta.adding(sets.pair("globally-unique", "true"));
            meta = sets.sometimes(meta, 2, "clone-node-max", "2");
        }
        return Element.of("clone", "id", id).adding(meta).adding(inside);
    }

    private Element bundle(String id, String inside, boolean roles) {
        var container =
                Element.of(choices.of("docker", "podman"), "image", "img:1")
                        .with("replicas", choices.of("2", "1"));
        if (roles) container = container.with("promoted-max", choices.of("1", "2"));
        if (choices.oneIn(8)) container = container.with("replicas-per-host", "2");
        var network = Element.of("network");
        if (choices.below(4) > 0) network = network.with("ip-range-start", "192.168.122.131");
        else network = network.with("control-port", "3121");
        var bundle =
                Element.of("bundle", "id", id)
                        .adding(parts.meta(sets.empty("meta_attributes")))
                        .adding(container)
                        .adding(network);
        return choices.oneIn(8)
                ? bundle
                : bundle.adding(primitive(inside, roles ? "Stateful" : "Dummy"));
    }

    private Element remote(String id) {
        extraNodes.add(id);
        topLevel.add(id);
        var remote =
                Element.of(
                        "primitive",
                        "id",
                        id,
                        "class",
                        "ocf",
                        "provider",
                        "pacemaker",
                        "type",
                        "remote");
        var attributes = sets.empty("instance_attributes").adding(sets.pair("server", "h" + id));
        attributes = sets.sometimes(attributes, 4, "reconnect_interval", "60s");
        return remote.adding(attributes)
                .adding(Element.of("operations").adding(parts.operation(id, "monitor", "30s")));
    }

    private Element guest(String id) {
        extraNodes.add("guest-" + id);
        var machine = primitive(id, "Dummy");
        var meta =
                sets.empty("meta_attributes")
                        .adding(sets.pair("remote-node", "guest-" + id))
                        .adding(sets.pair("remote-addr", "h" + id));
        return machine.withChildren(
                Stream.concat(Stream.of(meta), machine.children().stream()).toList());
    }

    private Element primitive(String id, String type) {
        primitives.add(id);
        var primitive = Element.of("primitive", "id", id);
        if (template && type.equals("Dummy") && choices.oneIn(3))
            return primitive.with("template", "pattern");
        primitive = primitive.with("class", "ocf").with("provider", "pacemaker").with("type", type);
        return configured(primitive, type.equals("Stateful"));
    }

    private Element configured(Element primitive, boolean roles) {
        if (choices.oneIn(6)) {
            var parameters = sets.empty("instance_attributes");
            if (choices.oneIn(2))
                parameters = parameters.adding(sets.rule("score", choices.of("INFINITY", "10")));
            primitive =
                    primitive.adding(parameters.adding(sets.pair("fake", choices.of("1", "2"))));
        }
        return parts.configured(primitive, roles);
    }
}

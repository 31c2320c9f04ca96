package io.systole.random;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;

/// Random resources of every kind.
final class RandomResources {
    /// @param copied     whether it is part of a clone
    /// @param promotable whether that clone is promotable
    record Member(String id, String standard, String type, boolean copied, boolean promotable) {}

    private final Choices choices;
    private final ResourceParts parts;
    private final List<String> topLevel = new ArrayList<>();
    private final List<String> promotable = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    RandomResources(Choices choices, Pairs pairs) {
        this.choices = choices;
        this.parts =
                new ResourceParts(
                        choices,
                        pairs,
                        List.of("nothing", "quorum", "fencing"),
                        List.of("block", "stop", "fence", "standby", "restart", "demote"));
    }

    /// Ids that constraints may use.
    List<String> named() {
        return topLevel;
    }

    List<String> promotable() {
        return promotable;
    }

    /// All primitives.
    List<Member> members() {
        return members;
    }

    Element section() {
        var section = Element.of("resources");
        if (choices.below(4) > 0)
            section = section.adding(primitive("fence", "stonith", false, false));
        int count = 1 + choices.below(6);
        for (int i = 0; i < count; i++) section = section.adding(resource("r" + i));
        return section;
    }

    private Element resource(String id) {
        return switch (choices.below(8)) {
            case 4 -> named(group(id, false));
            case 5 -> named(clone("c" + id, primitive(id, "ocf", true, false), false));
            case 6 -> {
                promotable.add("p" + id);
                yield named(clone("p" + id, primitive(id, "ocf", true, true), true));
            }
            case 7 -> named(clone("c" + id, group(id, true), false));
            default -> named(primitive(id, "ocf", false, false));
        };
    }

    private Element named(Element resource) {
        topLevel.add(resource.id());
        return resource;
    }

    private Element group(String id, boolean copied) {
        return parts.group(id, member -> primitive(member, "ocf", copied, false));
    }

    private Element clone(String id, Element inside, boolean roles) {
        var meta = parts.sometimes(parts.cloneMeta(roles), 6, "clone-node-max", "2");
        meta = parts.sometimes(meta, 6, "globally-unique", "true");
        meta = parts.sometimes(meta, 5, "ordered", "true");
        return Element.of("clone", "id", id).adding(meta).adding(inside);
    }

    private Element primitive(String id, String standard, boolean copied, boolean roles) {
        boolean fences = standard.equals("stonith");
        String type = fences ? "fence_xvm" : roles ? "Stateful" : "Dummy";
        members.add(new Member(id, standard, type, copied, roles));
        var primitive = Element.of("primitive", "id", id, "class", standard, "type", type);
        if (!fences) primitive = primitive.with("provider", "pacemaker");
        return parts.configured(primitive, roles);
    }
}

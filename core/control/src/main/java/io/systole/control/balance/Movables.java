package io.systole.control.balance;

import io.systole.cib.document.Element;
import io.systole.control.CibDocument;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The resources that a `migrate` request can name: groups, and primitives outside of groups and clones.
final class Movables {
    private final Element document;
    private final Map<String, String> byPrimitive = new HashMap<>();
    private final Set<String> colocated = new HashSet<>();

    Movables(Element document) {
        this.document = document;
        CibDocument.entries(document, "resources")
                .filter(it -> it.is("primitive") || it.is("group"))
                .forEach(top ->
                        top.everything()
                                .filter(it -> it.is("primitive"))
                                .forEach(it -> byPrimitive.put(it.id(), top.id())));
        Set<String> all = new HashSet<>(byPrimitive.values());
        all.addAll(byPrimitive.keySet());
        CibDocument.entries(document, "constraints")
                .filter(it -> it.is("rsc_colocation"))
                .map(constraint ->
                        constraint
                                .everything()
                                .flatMap(it ->
                                        Stream.of(
                                                it.attribute("rsc", ""),
                                                it.attribute("with-rsc", ""),
                                                it.id()))
                                .filter(all::contains)
                                .toList())
                .filter(it -> it.size() > 1)
                .forEach(colocated::addAll);
    }

    boolean contain(String primitive) {
        return byPrimitive.containsKey(primitive);
    }

    /// Its group, or itself.
    String of(String primitive) {
        return byPrimitive.getOrDefault(primitive, primitive);
    }

    /// Whether its move could move others: it is in a group, or has a colocation with something that is no clone.
    boolean isTied(String primitive) {
        return !of(primitive).equals(primitive) || colocated.contains(primitive);
    }

    boolean prefersAHost(String primitive) {
        return CibDocument.entries(document, "constraints")
                .anyMatch(it ->
                        it.is("rsc_location")
                                && List.of(primitive, of(primitive))
                                        .contains(it.attribute("rsc", ""))
                                && !it.attribute("score", "").startsWith("-"));
    }
}

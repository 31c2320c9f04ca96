package io.systole.random;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Rewrites a colocation with sets, tags or templates as plain colocations of two resources each.
record ColocationPairs(Element cib) {
    List<Element> of(Element colocation) {
        var pairs = new ArrayList<Element>();
        for (String dependent : resources(colocation.attribute("rsc", "")))
            for (String primary : resources(colocation.attribute("with-rsc", "")))
                pairs.add(colocation.with("rsc", dependent).with("with-rsc", primary));
        List<Element> sets = colocation.children("resource_set").toList();
        for (int i = 0; i < sets.size(); i++) {
            pairs.addAll(within(colocation, sets.get(i)));
            if (i > 0) pairs.addAll(between(colocation, sets.get(i - 1), sets.get(i)));
        }
        return pairs;
    }

    /// A member runs with the one before it, or apart from all before it.
    private List<Element> within(Element colocation, Element set) {
        var pairs = new ArrayList<Element>();
        if (!isSequential(set)) return pairs;
        String score = set.attribute("score", colocation.attribute("score", "0"));
        boolean isApart = score.startsWith("-");
        List<String> members = members(set);
        if (!set.attribute("ordering", "group").equals("group")) members = members.reversed();
        for (int i = 1; i < members.size(); i++)
            for (String earlier : members.subList(isApart ? 0 : i - 1, i))
                pairs.add(pair(score, members.get(i), set, earlier, set));
        return pairs;
    }

    /// A set depends on the next one. Of sequential sets only the ends are linked.
    private List<Element> between(Element colocation, Element set, Element next) {
        var pairs = new ArrayList<Element>();
        for (String dependent : linked(set, members(set)))
            for (String primary : linked(next, members(next).reversed()))
                pairs.add(pair(colocation.attribute("score", "0"), dependent, set, primary, next));
        return pairs;
    }

    private static List<String> linked(Element set, List<String> members) {
        return isSequential(set) ? members.stream().limit(1).toList() : members;
    }

    private static Element pair(
            String score, String dependent, Element itsSet, String primary, Element primarySet) {
        return Element.of("rsc_colocation", "score", score, "rsc", dependent, "with-rsc", primary)
                .with("rsc-role", itsSet.attribute("role", ""))
                .with("with-rsc-role", primarySet.attribute("role", ""));
    }

    private static boolean isSequential(Element set) {
        return !set.attribute("sequential", "true").matches("(?i)false|no|off|0");
    }

    private List<String> members(Element set) {
        return set.children("resource_ref").flatMap(it -> resources(it.id()).stream()).toList();
    }

    /// The members of a tag or the users of a template, else the resource itself.
    private List<String> resources(String id) {
        if (id.isEmpty()) return List.of();
        List<String> members =
                cib.child("configuration").stream()
                        .flatMap(Element::selfAndDescendants)
                        .flatMap(it ->
                                it.is("tag") && it.id().equals(id)
                                        ? it.children("obj_ref")
                                        : Stream.of(it)
                                                .filter(_ ->
                                                        it.attribute("template", "").equals(id)))
                        .map(Element::id)
                        .toList();
        return members.isEmpty() ? List.of(id) : members;
    }
}

package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/// The storage that each VM really uses. It stands in the VM's `description`, which the product does not read.
final class TrueStorage {
    private static final String PREFIX = "uses ";

    private TrueStorage() {}

    static Element withStorage(Element vm, String storage) {
        return vm.with("description", PREFIX + storage);
    }

    /// Returns the top-level resource of the storage, by VM.
    static Map<String, Element> in(Element document) {
        var found = new TreeMap<String, Element>();
        List<Element> tops = CibValues.entries(document, "resources").toList();
        for (Element vm : tops)
            vm.attribute("description")
                    .flatMap(text ->
                            tops.stream().filter(it -> text.equals(PREFIX + it.id())).findFirst())
                    .filter(it -> isKnowable(vm, it))
                    .ifPresent(it -> found.put(vm.id(), it));
        return found;
    }

    /// The reduction of a script may remove all that shows the use.
    private static boolean isKnowable(Element vm, Element storage) {
        return storage.selfAndDescendants()
                        .anyMatch(it -> it.attribute("type", "").matches("Filesystem|drbd"))
                && (has(vm, "systole-storage") || (has(vm, "config") && has(storage, "directory")));
    }

    static boolean has(Element resource, String name) {
        return resource.selfAndDescendants().anyMatch(it -> it.attribute("name", "").equals(name));
    }

    /// Returns the CIB as a careful administrator would have written it, with top-level resources only.
    static Element withAllConstraints(Element document) {
        return withAllConstraints(document, Element::id);
    }

    /// The same with the mount itself in place of its group, which changes some of Pacemaker's scores.
    static Element withExactConstraints(Element document) {
        return withAllConstraints(
                document,
                it -> it.is("group") ? it.children("primitive").toList().getLast().id() : it.id());
    }

    private static Element withAllConstraints(Element document, Function<Element, String> name) {
        Element complete = document;
        for (var use : in(document).entrySet()) {
            String vm = use.getKey();
            String storage = name.apply(use.getValue());
            boolean isPromoted = has(use.getValue(), "promotable");
            complete =
                    CibValues.changingConstraints(
                            ResourceSettings.without(complete, vm, "on-move"),
                            all ->
                                    TreeEdit.without(
                                                    all,
                                                    it ->
                                                            it.attributes()
                                                                    .values()
                                                                    .containsAll(
                                                                            List.of(vm, storage)))
                                            .adding(
                                                    Element.of(
                                                                    "rsc_order",
                                                                    "id",
                                                                    "true-order-" + vm,
                                                                    "first",
                                                                    storage,
                                                                    "then",
                                                                    vm)
                                                            .with(
                                                                    "first-action",
                                                                    isPromoted
                                                                            ? "promote"
                                                                            : "start")
                                                            .with("then-action", "start"))
                                            .adding(
                                                    Element.of(
                                                                    "rsc_colocation",
                                                                    "id",
                                                                    "true-with-" + vm,
                                                                    "rsc",
                                                                    vm,
                                                                    "with-rsc",
                                                                    storage)
                                                            .with("score", "INFINITY")
                                                            .with(
                                                                    "with-rsc-role",
                                                                    isPromoted
                                                                            ? "Promoted"
                                                                            : "Started")));
        }
        return complete;
    }
}

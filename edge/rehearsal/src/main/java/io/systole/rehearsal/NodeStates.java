package io.systole.rehearsal;

import io.systole.cib.document.Edit;
import io.systole.cib.document.Element;
import io.systole.model.LenientParser;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Changes to the status section, as Pacemaker's daemons make them: membership, histories, transient attributes.
final class NodeStates {
    private NodeStates() {}

    // ---- Membership.

    /// The node has joined; what it runs is not known yet.
    static Element joined(Element document, NodeRef node) {
        return changed(
                document,
                node,
                state ->
                        membership(wiped(state), "true", "online", "member")
                                .with("expected", "member"));
    }

    /// The node was lost without notice: its resources may still run.
    static Element lost(Element document, NodeRef node) {
        return changed(document, node, state -> membership(state, "false", "offline", "down"));
    }

    /// The node is known to be down.
    static Element down(Element document, NodeRef node) {
        return changed(
                document,
                node,
                state ->
                        membership(wiped(state), "false", "offline", "down")
                                .with("expected", "down"));
    }

    /// The node has left in good order. Unlike after fencing, the section for its histories stays.
    static Element left(Element document, NodeRef node) {
        return changed(
                down(document, node),
                node,
                state -> state.adding(Element.of("lrm", "id", node.id())));
    }

    private static Element membership(
            Element state, String member, String controller, String join) {
        Element changed = state.with("in_ccm", member);
        return state.attribute("remote_node").isPresent()
                ? changed
                : changed.with("crmd", controller).with("join", join);
    }

    private static Element wiped(Element state) {
        return Edit.without(state, child -> child.is("lrm") || child.is("transient_attributes"));
    }

    /// The connection to a remote node has been opened or closed; what it runs is not known.
    static Element remote(Element document, NodeRef node, boolean connected) {
        return changed(
                document,
                node,
                state ->
                        wiped(state)
                                .with("remote_node", "true")
                                .with("in_ccm", Boolean.toString(connected)));
    }

    // ---- Histories.

    /// Replaces entries with the same ids.
    static Element recorded(
            Element document, NodeRef node, Element resource, List<Element> entries) {
        return inHistory(document, node, resource, history -> with(history, entries));
    }

    private static Element with(Element history, List<Element> entries) {
        Element changed = history;
        for (Element entry : entries) changed = Edit.childWithId(changed, entry, _ -> entry);
        return changed;
    }

    static long nextCall(Element document, NodeRef node) {
        return document.child("status").stream()
                        .flatMap(status -> status.children("node_state"))
                        .filter(state -> state.id().equals(node.id()))
                        .flatMap(state -> state.children("lrm"))
                        .flatMap(lrm -> lrm.children().stream())
                        .flatMap(list -> list.children().stream())
                        .flatMap(history -> history.children().stream())
                        .mapToLong(entry ->
                                LenientParser.integer(entry.attribute("call-id", "0")).orElse(0))
                        .max()
                        .orElse(0)
                + 1;
    }

    static Element withoutEntry(Element document, NodeRef node, Element resource, String entryId) {
        return inHistory(
                document,
                node,
                resource,
                history -> Edit.without(history, entry -> entry.id().equals(entryId)));
    }

    static Element withoutHistory(Element document, NodeRef node, String resource) {
        return inHistories(
                document, node, list -> Edit.without(list, it -> it.id().equals(resource)));
    }

    /// Of entries with the same id the last one counts. A history without entries is dropped.
    static Element withHistoriesRewritten(
            Element document, NodeRef node, Function<Element, List<Element>> entries) {
        return inHistories(
                document,
                node,
                list ->
                        list.withChildren(
                                list.children().stream()
                                        .map(it ->
                                                with(it.withChildren(List.of()), entries.apply(it)))
                                        .filter(it -> !it.children().isEmpty())
                                        .toList()));
    }

    private static Element inHistories(
            Element document, NodeRef node, UnaryOperator<Element> change) {
        return changed(
                document,
                node,
                state ->
                        Edit.existingChild(
                                state,
                                child -> child.is("lrm"),
                                lrm -> lrm.changingChild("lrm_resources", change)));
    }

    private static Element inHistory(
            Element document, NodeRef node, Element resource, UnaryOperator<Element> change) {
        return changed(
                document,
                node,
                state ->
                        Edit.child(
                                state,
                                child -> child.is("lrm"),
                                Element.of("lrm", "id", node.id()),
                                lrm ->
                                        lrm.changingChild(
                                                "lrm_resources",
                                                list -> Edit.childWithId(list, resource, change))));
    }

    // ---- Transient attributes.

    static Element withAttribute(Element document, NodeRef node, String name, String value) {
        return inAttributes(document, node, block -> Edit.pair(block, name, value));
    }

    /// Counts a failure of an operation such as `web#start_0`; a fatal one sets the count to INFINITY.
    static Element failed(
            Element document, NodeRef node, String operation, boolean fatal, Instant at) {
        String count = "fail-count-" + operation;
        return inAttributes(
                document,
                node,
                block -> {
                    String value = fatal ? "INFINITY" : oneMore(valueOf(block, count));
                    return Edit.pair(
                            Edit.pair(block, count, value),
                            "last-failure-" + operation,
                            Long.toString(at.getEpochSecond()));
                });
    }

    /// Removes the fail counts and the recorded failure of the resource.
    static Element withoutFailures(Element document, NodeRef node, String resource) {
        Element uncounted =
                inAttributes(
                        document,
                        node,
                        block ->
                                Edit.without(
                                        block,
                                        pair ->
                                                pair.attribute("name", "")
                                                        .matches(
                                                                "(fail-count|last-failure)-"
                                                                        + java.util.regex.Pattern
                                                                                .quote(resource)
                                                                        + "#.*")));
        return withoutEntry(
                uncounted,
                node,
                Element.of("lrm_resource", "id", resource),
                resource + "_last_failure_0");
    }

    private static String oneMore(String count) {
        return count.equals("INFINITY")
                ? count
                : Long.toString(LenientParser.integer(count).orElse(0) + 1);
    }

    private static String valueOf(Element block, String name) {
        return block.children().stream()
                .filter(pair -> pair.attribute("name", "").equals(name))
                .flatMap(pair -> Stream.of(pair.attribute("value", "0")))
                .findFirst()
                .orElse("0");
    }

    private static Element inAttributes(
            Element document, NodeRef node, UnaryOperator<Element> change) {
        return changed(
                document,
                node,
                state ->
                        Edit.child(
                                state,
                                child -> child.is("transient_attributes"),
                                Element.of("transient_attributes", "id", node.id()),
                                attributes ->
                                        Edit.child(
                                                attributes,
                                                child -> child.is("instance_attributes"),
                                                Element.of(
                                                        "instance_attributes",
                                                        "id",
                                                        Edit.id("status-" + node.id())),
                                                change)));
    }

    private static Element changed(Element document, NodeRef node, UnaryOperator<Element> change) {
        Element made = Element.of("node_state", "id", node.id(), "uname", node.name().value());
        return document.changingChild("status", status -> Edit.childWithId(status, made, change));
    }
}

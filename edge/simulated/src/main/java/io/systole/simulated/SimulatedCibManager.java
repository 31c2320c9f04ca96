package io.systole.simulated;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.ResourceHistory;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.simulator.NodeStateEditor;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Holds the CIB of the simulated cluster. Each change increases the CIB's version and notifies the listeners.
final class SimulatedCibManager {
    private final List<Consumer<Element>> listeners = new CopyOnWriteArrayList<>();
    private volatile Element present;

    SimulatedCibManager(Element first) {
        present = first;
    }

    Element current() {
        return present;
    }

    void watch(Consumer<Element> newListener) {
        listeners.add(newListener);
    }

    /// Writes a change of the status.
    void write(Element changed) {
        if (changed != present) publish(increased(changed, "num_updates"));
    }

    /// Writes a new configuration.
    void configure(Element changed) {
        publish(increased(changed, "epoch").with("num_updates", "0"));
    }

    private static Element increased(Element document, String counter) {
        long number = LenientParser.integer(document.attribute(counter, "0")).orElse(0);
        return document.with(counter, Long.toString(number + 1));
    }

    private void publish(Element document) {
        present = document;
        listeners.forEach(listener -> listener.accept(document));
    }

    NodeRef node(NodeName name) {
        return new NodeRef(name, CibValues.hosts(present).getOrDefault(name, name.value()));
    }

    /// Changes the state of a node, which is added if there is none.
    void change(NodeRef node, Consumer<NodeStateEditor> change) {
        Element emptyState =
                Element.of("node_state", "id", node.id(), "uname", node.name().value());
        UnaryOperator<Element> changed =
                state -> {
                    var editor = new NodeStateEditor(state);
                    change.accept(editor);
                    return editor.freeze();
                };
        write(
                present.changingChild(
                        "status", status -> TreeEdit.childWithId(status, emptyState, changed)));
    }

    void change(NodeName node, Consumer<NodeStateEditor> change) {
        change(node(node), change);
    }

    /// Returns the call id for the node's next operation: one more than the highest in its histories.
    long nextCall(NodeRef node) {
        return present.children("status")
                        .flatMap(status -> status.children("node_state"))
                        .filter(state -> state.id().equals(node.id()))
                        .flatMap(state -> ResourceHistory.elementsIn(state).stream())
                        .flatMap(history -> history.children().stream())
                        .mapToLong(entry ->
                                LenientParser.integer(entry.attribute("call-id", "0")).orElse(0))
                        .max()
                        .orElse(0)
                + 1;
    }
}

package io.systole.simulator;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.model.PacemakerVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The document that a simulation changes.
///
/// Missing attributes and sections are added where Pacemaker puts them.
final class SimulatedDocument {
    private static final String ORIGIN = "crm_simulate";

    private final MutableElement root;
    private final Map<String, NodeRecord> nodes = new HashMap<>();
    private boolean adoptsNodes;

    SimulatedDocument(Element root) {
        this.root = new MutableElement(root);
    }

    /// The document with all changes so far.
    Cib read(PacemakerVersion pacemaker) {
        return CibReader.understand(freeze(), pacemaker);
    }

    Element freeze() {
        return root.freeze();
    }

    /// From now on, every node that is changed gets an entry in the configuration, if it has none.
    void adoptNodes() {
        adoptsNodes = true;
    }

    void setQuorum(String value) {
        root.set("have-quorum", value);
    }

    void setOption(String name, String value) {
        var section = root.obtain("configuration").obtain("crm_config");
        for (MutableElement set : section.children()) {
            var pair = set.find("nvpair", "name", name);
            if (pair.isPresent()) {
                pair.get().set("value", value);
                return;
            }
        }
        var set = section.obtain("cluster_property_set", "cib-bootstrap-options");
        set.add(
                Element.of(
                        "nvpair",
                        "id",
                        "cib-bootstrap-options-" + name,
                        "name",
                        name,
                        "value",
                        value));
    }

    void setTicket(String ticket, String attribute, String value) {
        root.obtain("status")
                .obtain("tickets")
                .obtain("ticket_state", ticket)
                .set(attribute, value);
    }

    void setNodeAttribute(String node, String name, String value) {
        var entry = nodeEntry(node);
        String id = entry.attribute("id").orElse(node);
        var set =
                entry.find("instance_attributes")
                        .orElseGet(() ->
                                entry.add(Element.of("instance_attributes", "id", "nodes-" + id)));
        var pair = set.find("nvpair", "name", name);
        if (pair.isPresent()) pair.get().set("value", value);
        else
            set.add(
                    Element.of(
                            "nvpair",
                            "id",
                            "nodes-" + id + "-" + name,
                            "name",
                            name,
                            "value",
                            value));
    }

    /// Like `crm_resource --move`.
    void prefer(String resource, String node) {
        root.obtain("configuration")
                .obtain("constraints")
                .obtain("rsc_location", "cli-prefer-" + resource)
                .set("rsc", resource)
                .set("role", "Started")
                .set("node", node)
                .set("score", "INFINITY");
    }

    /// Sets the membership of the node, in the terms of `node_state`.
    void setMembership(String node, String inCcm, String crmd, String join) {
        node(node, Optional.empty())
                .state()
                .set("in_ccm", inCcm)
                .set("crmd", crmd)
                .set("join", join)
                .set("expected", join)
                .set("crm-debug-origin", ORIGIN);
    }

    void setInCcm(String node, String inCcm) {
        node(node, Optional.empty()).state().set("in_ccm", inCcm);
    }

    /// Deletes the node's histories and transient attributes.
    void forgetHistory(String node) {
        node(node, Optional.empty()).forget();
    }

    /// The node's record, which is added if there is none.
    NodeRecord node(String name, Optional<String> id) {
        return nodes.computeIfAbsent(name, _ -> findOrMake(name, id));
    }

    private NodeRecord findOrMake(String name, Optional<String> givenId) {
        if (adoptsNodes && configured(name).isEmpty()) {
            root.obtain("configuration")
                    .obtain("nodes")
                    .add(Element.of("node", "id", name, "uname", name));
        }
        var status = root.obtain("status");
        var byName = status.find("node_state", "uname", name);
        if (byName.isPresent()) return new NodeRecord(byName.get());
        String id =
                givenId.or(() -> configured(name).flatMap(node -> node.attribute("id")))
                        .orElse(name);
        var byId = status.find("node_state", "id", id);
        if (byId.isPresent()) return new NodeRecord(byId.get().set("uname", name));
        return new NodeRecord(status.add(Element.of("node_state", "id", id, "uname", name)));
    }

    private Optional<MutableElement> configured(String node) {
        return root.find("configuration")
                .flatMap(configuration -> configuration.find("nodes"))
                .flatMap(nodes -> nodes.find("node", "uname", node));
    }

    private MutableElement nodeEntry(String name) {
        return configured(name)
                .orElseGet(() ->
                        root.obtain("configuration")
                                .obtain("nodes")
                                .add(Element.of("node", "id", name, "uname", name)));
    }

    /// One `node_state`, with an index of its histories.
    static final class NodeRecord {
        private final MutableElement state;
        private final Map<String, List<MutableElement>> histories = new HashMap<>();

        private NodeRecord(MutableElement state) {
            this.state = state;
            index(state);
        }

        /// Old documents may have several histories with one id. The first gets the contents of all.
        private void index(MutableElement draft) {
            for (MutableElement child : draft.children()) {
                if (!child.name().equals("lrm_resource")) {
                    index(child);
                    continue;
                }
                var sameId =
                        histories.computeIfAbsent(
                                child.attribute("id").orElse(""), _ -> new ArrayList<>(1));
                if (!sameId.isEmpty()) sameId.getFirst().merge(child.freeze());
                sameId.add(child);
            }
        }

        MutableElement state() {
            return state;
        }

        String id() {
            return state.attribute("id").orElse("");
        }

        void forget() {
            state.removeChildren("lrm", "transient_attributes");
            histories.clear();
        }

        /// Writes into the first history with one of the ids, unless several histories have that id. Otherwise,
        /// the result is written to `fresh`, which is added or merged into the histories with its id.
        void record(List<String> names, Element fresh, Consumer<MutableElement> writer) {
            for (String name : names) {
                var found = histories.getOrDefault(name, List.of());
                if (found.size() == 1) {
                    writer.accept(found.getFirst());
                    return;
                }
            }
            var history = new MutableElement(fresh);
            writer.accept(history);
            addOrMerge(fresh.id(), history.freeze());
        }

        private void addOrMerge(String id, Element history) {
            var sameId = histories.computeIfAbsent(id, _ -> new ArrayList<>(1));
            if (!sameId.isEmpty()) {
                sameId.getFirst().merge(history);
                return;
            }
            var lrm = state.find("lrm").orElseGet(() -> state.add(Element.of("lrm", "id", id())));
            sameId.add(lrm.obtain("lrm_resources").add(history));
        }

        Optional<String> attribute(String name) {
            return state.find("transient_attributes")
                    .flatMap(all -> all.find("instance_attributes"))
                    .flatMap(set -> set.find("nvpair", "name", name))
                    .flatMap(pair -> pair.attribute("value"));
        }

        void setAttribute(String name, String value) {
            var all =
                    state.find("transient_attributes")
                            .orElseGet(() ->
                                    state.add(Element.of("transient_attributes", "id", id())));
            var set =
                    all.find("instance_attributes")
                            .orElseGet(
                                    () -> all.add(Element.of("instance_attributes", "id", id())));
            var pair = set.find("nvpair", "name", name);
            if (pair.isPresent()) pair.get().set("value", value);
            else
                set.add(
                        Element.of(
                                "nvpair",
                                "id",
                                xmlName(id() + "-" + name),
                                "name",
                                name,
                                "value",
                                value));
        }

        /// Replaces characters that are not allowed in an XML name by dots, and a wrong first character by an
        /// underscore.
        private static String xmlName(String text) {
            var name = new StringBuilder(text.length());
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                boolean isValidFirst = Character.isLetter(c) || c == '_';
                boolean isValid = isValidFirst || Character.isDigit(c) || c == '-' || c == '.';
                if (i == 0) name.append(isValidFirst ? c : '_');
                else name.append(isValid ? c : '.');
            }
            return name.toString();
        }
    }
}

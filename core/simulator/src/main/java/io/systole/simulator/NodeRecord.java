package io.systole.simulator;

import io.systole.cib.document.Element;
import io.systole.cib.status.TransitionKey;
import io.systole.model.LenientParser;
import io.systole.model.OperationKey;
import io.systole.model.Score;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// One `node_state`, with an index of its histories.
final class NodeRecord {
    private static final String NO_TRANSITION = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

    private final String node;
    private final MutableElement state;
    private final Map<String, List<MutableElement>> histories = new HashMap<>();

    NodeRecord(String node, MutableElement state) {
        this.node = node;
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

    void record(List<String> names, RecordedOperation operation, int expected, AgentResult result) {
        record(names, operation, 0, expected, result);
    }

    /// @param note what the notes for later plans add to the number of the step
    void record(
            List<String> names,
            RecordedOperation operation,
            int note,
            int expected,
            AgentResult result) {
        record(
                names,
                operation.emptyHistory(),
                history -> write(history, operation, note, expected, result));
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

    private void write(
            MutableElement history,
            RecordedOperation operation,
            int note,
            int expected,
            AgentResult result) {
        long call = 1;
        for (MutableElement entry : history.children()) {
            long known = LenientParser.integer(entry.attribute("call-id").orElse("0")).orElse(0);
            call = Math.max(call, known + 1);
        }
        long step = note == 0 ? call : note + 1;
        var transition = new TransitionKey(step, -1, expected, NO_TRANSITION);
        for (Element entry : operation.entries(node, transition, call, result))
            entry.attributes().forEach(history.obtain("lrm_rsc_op", entry.id())::set);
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

    /// Increases the fail count. A fatal failure sets it to INFINITY.
    ///
    /// @param log receives a line for each attribute that is written
    void countFailure(OperationKey failed, boolean fatal, Instant now, Consumer<String> log) {
        String suffix = failed.resource() + "#" + failed.task() + "_" + failed.intervalMillis();
        String count = "fail-count-" + suffix;
        Score before = attribute(count).flatMap(Score::parse).orElse(Score.ZERO);
        setAttribute(count, (fatal ? Score.INFINITY : before.plus(Score.ONE)).toString(), log);
        setAttribute("last-failure-" + suffix, Long.toString(now.getEpochSecond()), log);
    }

    Optional<String> attribute(String name) {
        return state.find("transient_attributes")
                .flatMap(all -> all.find("instance_attributes"))
                .flatMap(set -> set.find("nvpair", "name", name))
                .flatMap(pair -> pair.attribute("value"));
    }

    void setAttribute(String name, String value, Consumer<String> log) {
        log.accept("Injecting attribute %s=%s into /node_state '%s'".formatted(name, value, id()));
        var all =
                state.find("transient_attributes")
                        .orElseGet(() -> state.add(Element.of("transient_attributes", "id", id())));
        var set =
                all.find("instance_attributes")
                        .orElseGet(() -> all.add(Element.of("instance_attributes", "id", id())));
        var pair = set.find("nvpair", "name", name);
        if (pair.isPresent()) pair.get().set("value", value);
        else set.add(Element.pair(xmlName(id() + "-" + name), name, value));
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

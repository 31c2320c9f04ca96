package io.systole.simulator;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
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
import java.util.regex.Pattern;

/// Edits one `node_state` of a CIB as Pacemaker does: its membership, histories and transient attributes. Simulations and the
/// simulated cluster record their results with it.
public final class NodeStateEditor {
    /// The placeholder for the controller's UUID in the transition keys of simulated results.
    private static final String NO_TRANSITION = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

    private final String node;
    private final MutableElement state;
    private final Map<String, List<MutableElement>> histories = new HashMap<>();

    /// The id of the set of transient attributes. It begins with `status-` in a cluster, but not in `crm_simulate`.
    private final String attributesId;

    /// Wraps the `node_state` of a running cluster.
    public NodeStateEditor(Element state) {
        this(state.attribute("uname", state.id()), new MutableElement(state), "status-");
    }

    NodeStateEditor(String node, MutableElement state) {
        this(node, state, "");
    }

    private NodeStateEditor(String node, MutableElement state, String prefix) {
        this.node = node;
        this.state = state;
        this.attributesId = prefix + id();
        index(state);
    }

    /// Indexes the histories by id. An old CIB may have several histories with one id; their entries are merged into the
    /// first. The others stay listed, so that recording a result can tell that the id is ambiguous.
    private void index(MutableElement mutable) {
        for (MutableElement child : mutable.children()) {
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

    /// Returns the `node_state` with all changes so far.
    public Element freeze() {
        return state.freeze();
    }

    private String id() {
        return state.attribute("id").orElse("");
    }

    // ---- Membership.

    public NodeStateEditor set(String attribute, String value) {
        state.set(attribute, value);
        return this;
    }

    public NodeStateEditor setOnline(boolean isOnline) {
        return set("in_ccm", Boolean.toString(isOnline))
                .set("crmd", isOnline ? "online" : "offline")
                .set("join", isOnline ? "member" : "down");
    }

    /// Sets whether the node should be a member. A node that is expected but not online has been lost.
    public NodeStateEditor setExpected(boolean isExpected) {
        return set("expected", isExpected ? "member" : "down");
    }

    /// Deletes the histories and transient attributes.
    public NodeStateEditor forget() {
        state.removeChildren("lrm", "transient_attributes");
        histories.clear();
        return this;
    }

    // ---- Histories.

    /// Adds the section for the histories, if there is none.
    public NodeStateEditor addHistorySection() {
        if (state.find("lrm").isEmpty()) state.add(Element.of("lrm", "id", id()));
        return this;
    }

    /// Returns the first history with the id of `fresh`, which is added if there is none.
    private MutableElement history(Element fresh) {
        var sameId = histories.computeIfAbsent(fresh.id(), _ -> new ArrayList<>(1));
        if (sameId.isEmpty()) sameId.add(historyList().add(fresh));
        return sameId.getFirst();
    }

    private MutableElement historyList() {
        addHistorySection();
        return state.obtain("lrm").obtain("lrm_resources");
    }

    /// Replaces the entries with the same ids, as a controller does.
    ///
    /// @param emptyHistory identifies the history, and is added if the node has none with its id
    public void replaceEntries(Element emptyHistory, List<Element> entries) {
        for (Element entry : entries) history(emptyHistory).put(entry);
    }

    public void removeEntry(Element emptyHistory, String id) {
        history(emptyHistory).children().removeIf(entry -> entry.has("id", id));
    }

    public void removeHistory(String resource) {
        if (histories.remove(resource) != null)
            historyList().children().removeIf(history -> history.has("id", resource));
    }

    /// Deletes the section with the histories.
    public void removeHistorySection() {
        state.removeChildren("lrm");
        histories.clear();
    }

    void record(List<String> names, RecordedOperation operation, int expected, AgentResult result) {
        record(names, operation, /* note= */ 0, expected, result);
    }

    /// Records the result of an operation in the history of its resource.
    ///
    /// @param names the ids that the history may have, the preferred one first
    /// @param note the amount by which the scheduler's note for later plans raises the step number (see `AnnotatedStepNumber`)
    /// @param expected the exit code that the transition expects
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

    /// Records a result as `crm_simulate` does. It goes into the history of the first of `names` that has exactly one history. If
    /// no name has, the result is written to the empty history `fresh`, which is then added, or merged into a history with its
    /// id.
    void record(List<String> names, Element fresh, Consumer<MutableElement> writer) {
        for (String name : names) {
            var found = histories.getOrDefault(name, List.of());
            if (found.size() == 1) {
                writer.accept(found.getFirst());
                return;
            }
        }
        var written = new MutableElement(fresh);
        writer.accept(written);
        history(fresh).merge(written.freeze());
    }

    private void write(
            MutableElement history,
            RecordedOperation operation,
            int note,
            int expected,
            AgentResult result) {
        // The new call id is one above the highest in the history.
        long call = 1;
        for (MutableElement entry : history.children()) {
            long known = LenientParser.integer(entry.attribute("call-id").orElse("0")).orElse(0);
            call = Math.max(call, known + 1);
        }
        // Without a note the call id serves as the step number. A note is added to step number 1.
        long step = note == 0 ? call : note + 1;
        var transition = new TransitionKey(step, /* transition= */ -1, expected, NO_TRANSITION);
        for (Element entry : operation.entries(node, transition, call, result))
            entry.attributes().forEach(history.obtain("lrm_rsc_op", entry.id())::set);
    }

    // ---- Transient attributes.

    /// Increases the fail count. A fatal failure sets it to INFINITY.
    ///
    /// @param log receives a line for each attribute that is written
    public void countFailure(
            OperationKey failed, boolean fatal, Instant now, Consumer<String> log) {
        String suffix = failed.resource() + "#" + failed.task() + "_" + failed.intervalMillis();
        String count = "fail-count-" + suffix;
        Score before =
                attributes()
                        .find("nvpair", "name", count)
                        .flatMap(pair -> pair.attribute("value"))
                        .flatMap(Score::parse)
                        .orElse(Score.ZERO);
        inject(count, (fatal ? Score.INFINITY : before.plus(Score.ONE)).toString(), log);
        inject("last-failure-" + suffix, Long.toString(now.getEpochSecond()), log);
    }

    /// Removes the fail counts and the recorded failure of the resource.
    public void removeFailures(String resource) {
        String names = "(fail-count|last-failure)-" + Pattern.quote(resource) + "#.*";
        attributes().children().removeIf(pair -> pair.attribute("name").orElse("").matches(names));
        removeEntry(Element.of("lrm_resource", "id", resource), resource + "_last_failure_0");
    }

    private void inject(String name, String value, Consumer<String> log) {
        log.accept("Injecting attribute %s=%s into /node_state '%s'".formatted(name, value, id()));
        setAttribute(name, value);
    }

    public void setAttribute(String name, String value) {
        var pair = attributes().find("nvpair", "name", name);
        if (pair.isPresent()) pair.get().set("value", value);
        else attributes().add(Element.pair(TreeEdit.id(attributesId + "-" + name), name, value));
    }

    public void removeAttribute(String name) {
        attributes().children().removeIf(pair -> pair.attribute("name").equals(Optional.of(name)));
    }

    private MutableElement attributes() {
        var all =
                state.find("transient_attributes")
                        .orElseGet(() -> state.add(Element.of("transient_attributes", "id", id())));
        return all.find("instance_attributes")
                .orElseGet(() -> all.add(Element.of("instance_attributes", "id", attributesId)));
    }
}

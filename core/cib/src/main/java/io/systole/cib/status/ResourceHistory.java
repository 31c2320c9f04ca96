package io.systole.cib.status;

import io.systole.cib.document.Attributed;
import io.systole.cib.document.Element;
import io.systole.model.AgentName;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An `lrm_resource` element of the CIB's status: the operation history of one resource on one node, in document order.
public record ResourceHistory(Map<String, String> attributes, List<HistoryEntry> entries)
        implements Attributed {
    public ResourceHistory {
        entries = List.copyOf(entries);
    }

    /// Reads one `lrm_resource`.
    public static ResourceHistory of(Element resource) {
        var entries = new ArrayList<HistoryEntry>(resource.children().size());
        for (Element entry : resource.children()) {
            // An entry without an operation has no meaning.
            if (entry.is("lrm_rsc_op") && !entry.attribute("operation", "").isEmpty())
                entries.add(new HistoryEntry(entry.attributes()));
        }
        return new ResourceHistory(resource.attributes(), entries);
    }

    /// Reads all histories of one `node_state`, with its migration reports merged in.
    public static List<ResourceHistory> in(Element nodeState) {
        var histories = new ArrayList<ResourceHistory>();
        for (Element resource : elementsIn(nodeState))
            if (resource.is("lrm_resource")) histories.add(of(resource));
        List<MigrationReport> reports = MigrationReport.in(nodeState);
        if (!reports.isEmpty()) histories.replaceAll(it -> it.with(reports));
        return histories;
    }

    private ResourceHistory with(List<MigrationReport> reports) {
        return new ResourceHistory(
                attributes, entries.stream().map(it -> it.with(reports)).toList());
    }

    /// Returns the unparsed histories of a `node_state`, for readers that skip the histories that have not changed.
    public static List<Element> elementsIn(Element nodeState) {
        return nodeState
                .child("lrm")
                .flatMap(lrm -> lrm.child("lrm_resources"))
                .map(Element::children)
                .orElse(List.of());
    }

    /// Returns the entry of the running `migrate_to` in an `lrm_resource` element.
    public static Optional<Element> pendingDepartureIn(Element resource) {
        for (Element entry : resource.children())
            if (entry.attribute("operation", "").equals(Task.MIGRATE_TO.toString())
                    && new HistoryEntry(entry.attributes()).isPending()) return Optional.of(entry);
        return Optional.empty();
    }

    /// Whether the history only says that a probe has not found the resource, as expected. In a large cluster, nine histories in
    /// ten say only that.
    public boolean isOnlyAbsence() {
        if (entries.size() != 1) return false;
        HistoryEntry only = entries.getFirst();
        return only.exitCode() == ExitCode.NOT_RUNNING
                && only.expectedExitCode() == ExitCode.NOT_RUNNING
                && only.status() == ExecutionStatus.DONE.code()
                && only.isProbe()
                && only.note() instanceof AnnotatedStepNumber.Note.None
                && !only.isLastFailure()
                && !only.id().isEmpty();
    }

    public String id() {
        return attribute("id", "");
    }

    public AgentName agent() {
        return Attributed.agentOf(this);
    }
}

package io.systole.control.past.review;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.past.trace.NewOperationFinder;
import io.systole.control.past.trace.PastOperation;
import io.systole.model.NaturalOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Builds a [Review] from saved inputs, which are added one by one, the oldest first. Only the latest input is kept in memory.
public final class ReviewBuilder {
    private final NewOperationFinder operations = new NewOperationFinder();
    private final Map<String, ResourceTracker> trackers = new TreeMap<>(NaturalOrder.INSTANCE);
    private final List<PastInterruption> ended = new ArrayList<>();
    private final Instant from;
    private PastPlan lastPlan;
    private int decisions = 1;

    public ReviewBuilder(SavedInput first) {
        from = first.at();
        operations.start(first.document(), first.at());
        lastPlan = new PastPlan(first);
        addResources(first.document());
        follow(first, /* isAfterGap= */ false);
    }

    /// @param isAfterGap whether inputs are known to be missing before this input
    public void add(SavedInput input, boolean isAfterGap) {
        decisions++;
        follow(input, isAfterGap);
    }

    /// Returns the review. It includes the interruptions that have not ended, and those that the last input has only
    /// planned.
    ///
    /// @param later a CIB from after the last input, which shows whether the last plan was carried out
    public Review end(Optional<SavedInput> later) {
        later.ifPresent(it -> follow(it, /* isAfterGap= */ false));
        var all = new ArrayList<>(ended);
        trackers.values()
                .forEach(tracker ->
                        tracker.open().or(() -> tracker.plannedBy(lastPlan)).ifPresent(all::add));
        all.sort(
                Comparator.comparing(PastInterruption::began)
                        .thenComparing(PastInterruption::resource, NaturalOrder.INSTANCE));
        var resources =
                trackers.entrySet().stream()
                        .filter(it -> it.getValue().hasRun())
                        .map(Map.Entry::getKey)
                        .toList();
        return new Review(from, lastPlan.input().at(), decisions, resources, all);
    }

    /// Passes the input, with the operations that are new in it, to the tracker of each resource. A tracker has an *open*
    /// interruption while its resource is down, and adds it to `ended` when the resource is back.
    private void follow(SavedInput input, boolean isAfterGap) {
        if (!CibValues.hasSameConfiguration(lastPlan.input().document(), input.document()))
            addResources(input.document());
        var histories = new Histories(input.document());
        var news = new TreeMap<String, List<PastOperation>>();
        for (PastOperation it : operations.advance(input.document()))
            news.computeIfAbsent(it.resource(), _ -> new ArrayList<>()).add(it);
        var step = new ResourceTracker.Step(lastPlan, input, histories, isAfterGap, news);
        // The next plan is told which resources are down, because it may only continue an aborted
        // transition. Its stops then keep the assessment of the plan that began the interruption.
        var down = new HashMap<String, InterruptionAssessment>();
        trackers.forEach((resource, tracker) -> {
            tracker.follow(step);
            tracker.open().ifPresent(it -> down.put(resource, it.diagnosis()));
        });
        lastPlan = lastPlan.followedBy(input, histories, down);
    }

    /// Adds a tracker for each new primitive that is not cloned. Only the configuration is needed, so the status is not
    /// parsed.
    private void addResources(Element document) {
        for (String resource :
                CibReader.fromTree(CibValues.withStatus(document, Element.of("status")))
                        .resources()
                        .unclonedPrimitives())
            trackers.computeIfAbsent(resource, _ -> new ResourceTracker(resource, ended::add));
    }
}

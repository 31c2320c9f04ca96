package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Dependencies.Ordering;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.DependencyGraph.Effect;
import io.systole.control.cluster.edit.DependencyGraph.Link;
import io.systole.control.cluster.view.ClusterView;
import io.systole.model.NameList;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The request of `systole depend`, which adds or removes an ordering between two resources. It also recognizes orderings that
/// other tools have written.
///
/// @param resource the dependant, which starts after `on`
public record Depend(String resource, String on, Variant variant) implements DependencyRequest {
    public enum Variant {
        /// A mandatory, symmetrical ordering.
        FULL,
        /// A mandatory ordering with `symmetrical="false"`.
        START_ONLY,
        /// No ordering: the request removes the dependency.
        NONE;

        public static Variant of(boolean isStartOnly, boolean isRemoved) {
            return isRemoved ? NONE : isStartOnly ? START_ONLY : FULL;
        }
    }

    @Override
    public List<String> resources() {
        return List.of(resource, on);
    }

    @Override
    public Element in(Element document, Instant now) {
        var graph = DependencyRequest.graph(document);
        if (isMet(graph) || obstacle(graph).isPresent()) return document;
        List<String> replacedIds =
                existingOrderings(graph).stream()
                        .map(Ordering::id)
                        .filter(id -> !isShared(graph, id))
                        .toList();
        return CibValues.changingConstraints(
                document,
                list -> {
                    Element rest = TreeEdit.without(list, it -> replacedIds.contains(it.id()));
                    if (variant == Variant.NONE) return rest;
                    // Reuse an existing ordering that names `on` directly, so that it keeps its id,
                    // its actions and its `on-move`.
                    var orderings = new ArrayList<>(list.children());
                    orderings.removeIf(it ->
                            !replacedIds.contains(it.id())
                                    || !it.attribute("first", "").equals(on));
                    if (orderings.isEmpty()) {
                        String id =
                                CibValues.unusedIds(document)
                                        .apply("order-%s-%s".formatted(on, resource));
                        orderings.add(
                                Element.of("rsc_order", "id", id, "first", on, "then", resource));
                    }
                    for (Element it : orderings)
                        rest =
                                rest.adding(
                                        it.without("score")
                                                .with("kind", "Mandatory")
                                                .with(
                                                        "symmetrical",
                                                        String.valueOf(variant == Variant.FULL)));
                    return rest;
                });
    }

    private List<Ordering> existingOrderings(DependencyGraph graph) {
        return graph.dependencies().starts().stream().filter(this::isBetween).toList();
    }

    private boolean isBetween(Ordering ordering) {
        return ordering.first().equals(on) && ordering.then().equals(resource);
    }

    /// Whether the constraint also orders something other than the starts of these two resources.
    private boolean isShared(DependencyGraph graph, String id) {
        return graph.dependencies().orderings().stream()
                .anyMatch(it ->
                        it.id().equals(id) && it.ofStarts().filter(this::isBetween).isEmpty());
    }

    /// Returns whether the configuration is as requested already. Only a *binding* ordering counts: one with which
    /// `resource` can't start without `on`.
    private boolean isMet(DependencyGraph graph) {
        List<Ordering> binding =
                existingOrderings(graph).stream().filter(graph::isBinding).toList();
        return switch (variant) {
            case FULL -> binding.stream().anyMatch(Ordering::symmetrical);
            case START_ONLY ->
                    !binding.isEmpty() && binding.stream().noneMatch(Ordering::symmetrical);
            case NONE -> existingOrderings(graph).isEmpty();
        };
    }

    @Override
    public Optional<String> objection(Element document) {
        if (!isMet(DependencyRequest.graph(document))) return Optional.empty();
        return Optional.of(
                variant == Variant.NONE
                        ? "There is no such dependency."
                        : "This dependency exists already.");
    }

    /// Returns an obstacle if an ordering that has to go also applies to other resources, or if the new one would close a
    /// cycle. Only `FULL` orders the stops, too, and so only `FULL` can close a cycle of stops.
    @Override
    public Optional<String> obstacle(DependencyGraph graph) {
        if (isMet(graph)) return Optional.empty();
        for (Ordering it : existingOrderings(graph)) {
            boolean isInTheWay =
                    variant == Variant.NONE
                            || (variant == Variant.START_ONLY
                                    && graph.isBinding(it)
                                    && it.symmetrical());
            if (isInTheWay && isShared(graph, it.id()))
                return Optional.of(DependencyRequest.shared(it.id()));
        }
        if (variant == Variant.NONE) return Optional.empty();
        if (graph.overlap(resource, on))
            return Optional.of(
                    resource.equals(on)
                            ? resource + " can't depend on itself."
                            : "%s can't depend on %s: one is a part of the other."
                                    .formatted(resource, on));
        return cycle(graph, Effect.STARTS_AFTER, "starts after")
                .or(() ->
                        cycle(graph, Effect.STOPS_BEFORE, "stops before")
                                .filter(_ -> variant == Variant.FULL));
    }

    private Optional<String> cycle(DependencyGraph graph, Effect effect, String verb) {
        return graph.path(on, resource, effect)
                .map(path ->
                        "%s can't depend on %s: that would be a cycle.".formatted(resource, on)
                                + path.stream()
                                        .map(it ->
                                                "\n  %s %s %s (%s)"
                                                        .formatted(
                                                                it.resource(),
                                                                verb,
                                                                it.on(),
                                                                it.cause()))
                                        .collect(Collectors.joining()));
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        if (refusal(plan).isPresent()) return List.of();
        var graph = DependencyRequest.graph(plan.changed());
        var notes = new ArrayList<>(List.of(startNote(graph), failureNote(graph)));
        if (variant != Variant.NONE && ActiveOnHost.hosts(plan.changed(), on).isEmpty())
            notes.add(
                    "%s is not running. Until it does, %s can't be started or recovered."
                            .formatted(on, resource));
        if (variant == Variant.START_ONLY && plan.before().policy() == Policy.PACEMAKER)
            notes.add(
                    "While %s is down, %s can't migrate under the policy pacemaker: a drain of its host stops it."
                            .formatted(on, resource));
        return List.copyOf(notes);
    }

    private String startNote(DependencyGraph graph) {
        return graph.path(resource, on, Effect.WAITS)
                .map(path ->
                        variant == Variant.NONE
                                ? "%s still waits for %s to start%s."
                                        .formatted(resource, on, through(path))
                                : "%s starts only after %s has started.".formatted(resource, on))
                .orElse("%s starts without waiting for %s.".formatted(resource, on));
    }

    private String failureNote(DependencyGraph graph) {
        String effect =
                graph.path(resource, on, Effect.RESTARTS)
                        .map(path ->
                                "is stopped, and starts again when %s has been recovered%s"
                                        .formatted(on, through(path)))
                        .or(() ->
                                graph.path(resource, on, Effect.MAY_STOP)
                                        .map(path -> "may be interrupted, too" + through(path)))
                        .orElse("keeps running");
        return "If %s%s fails, %s %s."
                .formatted(graph.isCloned(on) ? "an instance of " : "", on, resource, effect);
    }

    /// Returns a clause that names the constraints on the path, or nothing for `FULL`, whose own ordering explains the effect.
    private String through(List<Link> path) {
        return variant == Variant.FULL
                ? ""
                : ", because of "
                        + NameList.and(path.stream().map(Link::cause).distinct().toList());
    }

    @Override
    public Progress progress(ClusterView view) {
        if (!resources().stream().allMatch(view::isSettled)) return new Progress.UnderWay("");
        return new Progress.Done(
                switch (variant) {
                    case FULL -> "%s depends on %s.".formatted(resource, on);
                    case START_ONLY ->
                            "%s depends on %s, for its start only.".formatted(resource, on);
                    case NONE ->
                            "%s does not depend on %s%s."
                                    .formatted(
                                            resource,
                                            on,
                                            new DependencyGraph(view.snapshot().cib())
                                                    .path(resource, on, Effect.WAITS)
                                                    .map(path ->
                                                            " directly, but still waits for it"
                                                                    + through(path))
                                                    .orElse(""));
                });
    }

    @Override
    public String command() {
        return "systole depend %s --on %s".formatted(resource, on)
                + switch (variant) {
                    case FULL -> "";
                    case START_ONLY -> " --start-only";
                    case NONE -> " --remove";
                };
    }
}

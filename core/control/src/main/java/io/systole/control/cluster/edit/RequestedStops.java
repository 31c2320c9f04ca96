package io.systole.control.cluster.edit;

import io.systole.cib.Cib;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the resources that stay down because an operator has stopped what they need.
public final class RequestedStops {
    private final Cib cib;
    private final Map<String, Optional<String>> known = new HashMap<>();
    private @Nullable DependencyGraph graph;

    public RequestedStops(Cib cib) {
        this.cib = cib;
    }

    /// Returns the stopped resource that must be started before `resource` can run. The result is a name that `systole start`
    /// accepts.
    public Optional<String> awaitedBy(String resource) {
        if (graph == null) graph = new DependencyGraph(cib);
        return graph.needs(resource)
                .flatMap(it -> known.computeIfAbsent(it, this::stopped).stream())
                .findFirst();
    }

    private Optional<String> stopped(String primitive) {
        String top = cib.resources().top(primitive).map(ResourceDefinition::id).orElse(primitive);
        return Optional.of(cib.resources().isCloned(primitive) ? top : primitive)
                .filter(it -> TargetRole.isStopped(cib.root(), it));
    }

    /// Explains why a resource does not run.
    public static String explain(Element document, String resource) {
        if (TargetRole.isStopped(document, resource))
            return "%s is stopped on request.".formatted(resource);
        return new RequestedStops(CibReader.fromTree(document))
                .awaitedBy(resource)
                .map(it ->
                        "%s does not run, because it needs %s, which is stopped on request."
                                .formatted(resource, it))
                .orElse(
                        "%s does not run, although it is not stopped on request."
                                .formatted(resource));
    }
}

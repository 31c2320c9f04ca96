package io.systole.simulator.forecast;

import io.systole.cib.Cib;
import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.RequestedLocation;
import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.transfer.DrainNote;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Takes from an idle cluster's CIB what `systoled` would, or what expires by itself: the temporary settings of restarts and moves.
final class RequestEnds {
    private RequestEnds() {}

    /// First a restart lets its resource start. Once that is done, the rules go that have chosen hosts.
    ///
    /// @param awaitsRetry whether a migration will be tried again. The return after a drain is, but not a single move
    static Optional<Element> next(Cib cib, boolean awaitsRetry) {
        Element root = cib.root();
        Set<String> moves =
                cib.configuration().constraints().stream()
                        .flatMap(it ->
                                it instanceof ConstraintDefinition.LocationDefinition location
                                        ? RequestedLocation.of(location).stream()
                                        : Stream.empty())
                        .filter(it ->
                                it.kind() == RequestedLocation.Kind.MOVE
                                        && !(awaitsRetry && isRefilling(root, it.node())))
                        .map(RequestedLocation::id)
                        .collect(Collectors.toSet());
        return without(root, "resources", it -> it.is("meta_attributes") && isOfRestart(it))
                .or(() ->
                        without(
                                root,
                                "constraints",
                                it ->
                                        it.is("rsc_location")
                                                && (isOfRestart(it) || moves.contains(it.id()))));
    }

    private static boolean isOfRestart(Element setting) {
        return setting.id().startsWith(RequestedLocation.RESTART);
    }

    private static boolean isRefilling(Element root, NodeName host) {
        return root.grandchildren("configuration", "nodes")
                .flatMap(it -> it.children("node"))
                .filter(it -> host.isSame(it.attribute("uname", it.id())))
                .flatMap(Element::selfAndDescendants)
                .anyMatch(it -> it.attribute("name", "").equals(DrainNote.ATTRIBUTE));
    }

    private static Optional<Element> without(
            Element root, String section, Predicate<Element> which) {
        return root.grandchild("configuration", section)
                .filter(it -> it.selfAndDescendants().anyMatch(which))
                .map(_ ->
                        root.changingChild(
                                "configuration",
                                all -> all.changingChild(section, it -> without(it, which))));
    }

    private static Element without(Element parent, Predicate<Element> which) {
        return parent.withChildren(
                parent.children().stream()
                        .filter(which.negate())
                        .map(it -> without(it, which))
                        .toList());
    }
}

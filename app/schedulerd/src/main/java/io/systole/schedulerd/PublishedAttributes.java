package io.systole.schedulerd;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.report.SchedulerNotice;
import io.systole.pacemaker.tools.NodeAttributes;
import io.systole.scheduler.observe.UnconfirmedFailureState;
import io.systole.scheduler.outage.HeldResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Tells the administrator why a resource stays where it should have left, and the daemon's notices: as attributes
/// of nodes, which `crm_mon -A` shows. Also takes false alarms out of fail counts.
///
/// Each change of an attribute makes the controller ask again, so only differences are written, and only when
/// no transition would be aborted by it.
record PublishedAttributes(NodeAttributes attributes) {
    private static final String PREFIX = "stays-";

    private record Place(String node, String attribute) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byNode = node.compareTo(other.node);
            return byNode != 0 ? byNode : attribute.compareTo(other.attribute);
        }
    }

    /// @param document as it is, with the attributes written before
    void publish(Element document, DaemonDecision.AtRest rest, Optional<SchedulerNotice> notice) {
        correctFailCounts(rest.alarms());
        var published = published(document);
        var wanted = new TreeMap<Place, String>();
        for (HeldResource stay : rest.stays())
            wanted.put(new Place(stay.node().value(), PREFIX + stay.resource()), stay.describe());
        notice.ifPresent(it ->
                CibValues.coordinator(document)
                        .ifPresent(dc ->
                                wanted.put(
                                        new Place(dc.value(), it.kind().attribute()),
                                        it.detail())));
        wanted.forEach((place, reason) -> {
            if (!reason.equals(published.get(place)))
                attributes.set(place.node(), place.attribute(), reason);
        });
        for (Place place : published.keySet())
            if (!wanted.containsKey(place)) attributes.delete(place.node(), place.attribute());
    }

    /// Pacemaker has counted a false alarm beside real failures, and can't be told to forget only one.
    private void correctFailCounts(List<UnconfirmedFailureState> alarms) {
        for (UnconfirmedFailureState alarm : alarms)
            if (alarm instanceof UnconfirmedFailureState.Refuted refuted)
                refuted.failCounts()
                        .forEach((name, count) ->
                                attributes.set(alarm.node().value(), name, count.toString()));
    }

    private static boolean isOurs(String name) {
        return name.startsWith(PREFIX) || name.startsWith(SchedulerNotice.PREFIX);
    }

    private static Map<Place, String> published(Element document) {
        var published = new TreeMap<Place, String>();
        document.child("status").stream()
                .flatMap(status -> status.children("node_state"))
                .forEach(state ->
                        state.children("transient_attributes")
                                .flatMap(Element::everything)
                                .filter(pair -> pair.is("nvpair"))
                                .filter(pair -> isOurs(pair.attribute("name", "")))
                                .forEach(pair ->
                                        published.put(
                                                new Place(
                                                        state.attribute("uname", ""),
                                                        pair.attribute("name", "")),
                                                pair.attribute("value", ""))));
        return published;
    }
}

package io.systole.schedulerd;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.SchedulerNotice;
import io.systole.control.past.trace.PresentNames;
import io.systole.pacemaker.tools.NodeAttributes;
import io.systole.scheduler.facts.service.ServiceWait;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState;
import io.systole.scheduler.result.outage.HeldResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Writes the node attributes by which `crm_mon -A` shows the reasons for holds and the scheduler daemon's notices. It also
/// subtracts false alarms from fail counts.
///
/// Each change of an attribute causes a new scheduler request, so only differences are written, and only while the cluster is
/// idle, when no transition can be aborted.
record PublishedAttributes(NodeAttributes attributes) {
    /// With a resource id, names the attribute that says why the resource is held: `stays-web`.
    private static final String PREFIX = "stays-";

    private record Place(String node, String attribute) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byNode = node.compareTo(other.node);
            return byNode != 0 ? byNode : attribute.compareTo(other.attribute);
        }
    }

    /// @param document the current CIB, with the attributes that were written before
    /// @param rest the held resources and the unconfirmed failures of the idle cluster
    /// @param notice is published on the DC
    void publish(Element document, DaemonDecision.AtRest rest, Optional<SchedulerNotice> notice) {
        correctFailCounts(rest.alarms());
        var published = published(document);
        var wanted = new TreeMap<Place, String>();
        for (HeldResource held : rest.stays())
            wanted.put(new Place(held.node().value(), PREFIX + held.resource()), held.describe());
        notice.ifPresent(it ->
                CibValues.dc(document)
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

    /// Overwrites fail counts that include a false alarm beside real failures, because Pacemaker can clear only a whole count.
    private void correctFailCounts(List<UnconfirmedFailureState> failures) {
        for (UnconfirmedFailureState failure : failures)
            if (failure instanceof UnconfirmedFailureState.Refuted refuted)
                refuted.failCounts()
                        .forEach((name, count) ->
                                attributes.set(failure.node().value(), name, count.toString()));
    }

    /// `check-guest` ends the wait for a service itself, unless it is killed. So that attribute is deleted here once its VM is gone.
    private static boolean isOurs(String name, PresentNames present) {
        String wait = ServiceWait.attribute("");
        return name.startsWith(PREFIX)
                || name.startsWith(SchedulerNotice.PREFIX)
                || (name.startsWith(wait) && present.lacks(name.substring(wait.length())));
    }

    private static Map<Place, String> published(Element document) {
        var published = new TreeMap<Place, String>();
        PresentNames present = PresentNames.in(document);
        for (Element state : document.child("status").map(Element::children).orElse(List.of())) {
            if (!state.is("node_state")) continue;
            String host = state.attribute("uname", "");
            var all = state.children("transient_attributes").flatMap(Element::selfAndDescendants);
            for (Element pair : all.toList()) {
                String name = pair.attribute("name", "");
                if (pair.is("nvpair") && isOurs(name, present))
                    published.put(new Place(host, name), pair.attribute("value", ""));
            }
        }
        return published;
    }
}

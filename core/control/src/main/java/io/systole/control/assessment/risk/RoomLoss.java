package io.systole.control.assessment.risk;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.guest.migration.AbortForecast;
import io.systole.model.ForeignText;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.forecast.Forecast;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The harm of losing all hosts of a room at once. Hosts share a room if they have the same value of an attribute such as `site`.
///
/// @param room the attribute and its value
/// @param down the resources that would not be recovered
record RoomLoss(String room, List<NodeName> hosts, boolean losesQuorum, List<String> down)
        implements Risk {
    private static final List<String> ATTRIBUTES =
            List.of("site", "site-name", "room", "rack", "datacenter", "zone", "location");

    static Stream<Risk> find(AssessedCluster cluster) {
        if (!cluster.canRecover() || !cluster.hasAllHostsInService()) return Stream.empty();
        var rooms = new LinkedHashMap<List<NodeName>, String>();
        for (String name : ATTRIBUTES) {
            var byValue = new LinkedHashMap<String, List<NodeName>>();
            for (NodeName host : cluster.online())
                CibValues.attribute(cluster.document(), host, name)
                        .ifPresent(it ->
                                byValue.computeIfAbsent(it, _ -> new ArrayList<>()).add(host));
            byValue.forEach((value, hosts) ->
                    rooms.putIfAbsent(hosts, name + "=" + ForeignText.plain(value)));
        }
        // The loss of one host is tried anyway.
        return rooms.entrySet().stream()
                .filter(it ->
                        it.getKey().size() > 1 && it.getKey().size() < cluster.online().size())
                .map(it -> of(it.getValue(), it.getKey(), cluster))
                .flatMap(it -> Risk.when(!it.down().isEmpty(), it));
    }

    private static RoomLoss of(String room, List<NodeName> hosts, AssessedCluster cluster) {
        Forecast forecast = AbortForecast.withLost(cluster.snapshot(), hosts);
        Set<String> lost =
                forecast.impact().outages().stream()
                        .filter(it -> it.to().isEmpty())
                        .map(Outage::resource)
                        .collect(Collectors.toSet());
        return new RoomLoss(
                room,
                hosts,
                forecast.losesQuorum(),
                cluster.services(it -> lost.contains(it.id())));
    }

    @Override
    public List<String> subjects() {
        return List.of(room.substring(room.indexOf('=') + 1));
    }

    @Override
    public Description describe(AssessedCluster cluster) {
        String what =
                "if the hosts with %s (%s) are lost together, %s will stay down"
                        .formatted(room, NameList.and(hosts), NameList.and(down));
        return new Description(
                what,
                losesQuorum
                        ? "The other hosts lose the quorum, unless a quorum device in a third place votes for them."
                        : "The other hosts can't fence them, may not run everything, or lack the capacity. `systole simulate --fail HOST --fail HOST` shows which.");
    }
}

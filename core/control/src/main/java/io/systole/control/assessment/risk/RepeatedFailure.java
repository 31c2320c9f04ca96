package io.systole.control.assessment.risk;

import io.systole.cib.document.Element;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.workflow.AutomaticRestarts;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A VM that keeps failing, even if it runs now.
///
/// @param hosts where its monitor has failed; empty if it was restarted for its check
record RepeatedFailure(String vm, long times, Instant last, List<NodeName> hosts) implements Risk {
    private static final String COUNT = "fail-count-";

    /// Pacemaker keeps only a count and the time of the last failure, so the earlier ones may be older than an hour.
    static Stream<Risk> find(AssessedCluster cluster) {
        Instant now = cluster.view().now();
        var found = new LinkedHashMap<String, RepeatedFailure>();
        for (NodeName host : cluster.online())
            counted(cluster.document(), host)
                    .forEach(it -> found.merge(it.vm, it, RepeatedFailure::plus));
        found.values()
                .removeIf(it ->
                        it.times < AutomaticRestarts.LIMIT
                                || it.last.plus(AutomaticRestarts.PERIOD).isBefore(now));
        // A false alarm counts for Pacemaker, too.
        cluster.observed().unconfirmedFailures().forEach(it -> found.remove(it.resource()));
        if (cluster.resources().stream().anyMatch(it -> it.check().isPresent()))
            ResourceSettings.all(cluster.document())
                    .forEach(vm -> {
                        List<Instant> restarts = AutomaticRestarts.recent(vm, now);
                        if (restarts.size() >= AutomaticRestarts.LIMIT)
                            found.put(
                                    vm.id(),
                                    new RepeatedFailure(
                                            vm.id(),
                                            restarts.size(),
                                            restarts.getLast(),
                                            List.of()));
                    });
        return found.isEmpty()
                ? Stream.empty()
                : cluster.vms().stream()
                        .filter(it -> it.state() != PlacedResource.State.DISABLED)
                        .flatMap(it -> Stream.ofNullable(found.get(it.id())));
    }

    /// Reads the attributes `fail-count-VM#monitor_INTERVAL` of recurring monitors. INFINITY is a ban, and no count.
    private static Stream<RepeatedFailure> counted(Element document, NodeName host) {
        var values = new TreeMap<String, String>();
        CibValues.nodeState(document, host).stream()
                .flatMap(it -> it.children("transient_attributes"))
                .flatMap(Element::selfAndDescendants)
                .forEach(it -> values.put(it.attribute("name", ""), it.attribute("value", "")));
        return values.entrySet().stream()
                .filter(it ->
                        it.getKey().startsWith(COUNT)
                                && it.getKey().matches(".*#monitor_[1-9]\\d*")
                                && it.getValue().matches("[1-9]\\d{0,5}"))
                .map(it -> {
                    String operation = it.getKey().substring(COUNT.length());
                    String last = values.getOrDefault("last-failure-" + operation, "");
                    return new RepeatedFailure(
                            operation.split("#", 2)[0],
                            Long.parseLong(it.getValue()),
                            Instant.ofEpochSecond(
                                    last.matches("\\d{1,12}") ? Long.parseLong(last) : 0),
                            List.of(host));
                });
    }

    private RepeatedFailure plus(RepeatedFailure other) {
        return new RepeatedFailure(
                vm,
                times + other.times,
                Collections.max(List.of(last, other.last)),
                Stream.concat(hosts.stream(), other.hosts.stream()).distinct().toList());
    }

    @Override
    public Description describe(AssessedCluster cluster) {
        String what =
                hosts.isEmpty()
                        ? "was restarted %d times for its check".formatted(times)
                        : "has failed %d times on %s".formatted(times, NameList.and(hosts));
        return new Description(
                "%s %s, last at %s".formatted(vm, what, last),
                "Look for the cause in the logs of the guest and its hypervisor. For the times:",
                NextStep.Known.HISTORY.with(vm));
    }
}

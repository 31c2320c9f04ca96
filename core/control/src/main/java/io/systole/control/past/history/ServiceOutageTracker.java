package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.past.trace.Downtime;
import io.systole.model.LenientParser;
import io.systole.scheduler.facts.service.ServiceWait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the [ServiceOutage]s in a series of CIBs: a VM with a check has a note of a failure, is down, or waits for its service.
final class ServiceOutageTracker {
    private final List<ServiceOutage> ended = new ArrayList<>();
    private final Map<String, Instant> open = new LinkedHashMap<>();
    private @Nullable Element configuration;
    private Set<String> checked = Set.of();
    private List<FailedCheck> noted = List.of();

    /// @param downtimes those that have ended with this CIB
    void follow(Element document, Instant at, List<Downtime> downtimes) {
        Element present = document.child("configuration").orElse(document);
        if (present != configuration) {
            configuration = present;
            checked = CheckSettings.all(document).keySet();
            noted = checked.isEmpty() ? List.of() : FailedCheckNotes.noted(document);
        }
        if (checked.isEmpty() && open.isEmpty()) return;
        ofCheckedVms(downtimes).forEach(ended::add);
        var failing = new LinkedHashMap<String, Instant>();
        String prefix = ServiceWait.attribute("");
        document.children("status")
                .flatMap(it -> it.children("node_state"))
                .flatMap(it -> it.children("transient_attributes"))
                .flatMap(Element::selfAndDescendants)
                .filter(it ->
                        it.attribute("name", "").startsWith(prefix)
                                && LenientParser.integer(it.attribute("value", "")).orElse(0)
                                        > at.getEpochSecond())
                .forEach(
                        it -> failing.put(it.attribute("name", "").substring(prefix.length()), at));
        noted.stream()
                .filter(it -> it.hasRun() && checked.contains(it.resource()))
                .forEach(it -> failing.put(it.resource(), it.at()));
        open.forEach((vm, from) -> {
            if (!failing.containsKey(vm)) ended.add(new ServiceOutage(vm, from, Optional.of(at)));
        });
        open.keySet().retainAll(failing.keySet());
        failing.forEach(open::putIfAbsent);
    }

    private Stream<ServiceOutage> ofCheckedVms(List<Downtime> downtimes) {
        return downtimes.stream()
                .filter(it -> checked.contains(it.resource()))
                .map(ServiceOutage::of);
    }

    List<ServiceOutage> all(List<Downtime> openDowntimes) {
        return ServiceOutage.merged(
                Stream.of(
                                ended.stream(),
                                ofCheckedVms(openDowntimes),
                                open.entrySet().stream()
                                        .map(it ->
                                                new ServiceOutage(
                                                        it.getKey(),
                                                        it.getValue(),
                                                        Optional.empty())))
                        .flatMap(it -> it));
    }
}

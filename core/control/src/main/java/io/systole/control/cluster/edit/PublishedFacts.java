package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Reads the transient node attribute in which a host publishes its [HostFact]s.
public final class PublishedFacts {
    private PublishedFacts() {}

    /// Returns the attribute's value; empty if there is none.
    public static String of(Element document, NodeName host) {
        return CibValues.nodeState(document, host).map(HostFact::valueIn).orElse("");
    }

    /// Returns the host's reports of running guests, also those that have expired.
    public static List<HostFact.Running> runningGuests(Element document, NodeName host) {
        return HostFact.parse(of(document, host)).stream()
                .filter(HostFact.Running.class::isInstance)
                .map(HostFact.Running.class::cast)
                .toList();
    }

    /// Returns the VMs whose guests the host has reported, and whose reports still count.
    public static List<String> runningVms(Element document, NodeName host, Instant now) {
        return runningGuests(document, host).stream()
                .filter(it -> it.isValid(now))
                .map(HostFact::resource)
                .toList();
    }

    /// Returns the host's facts about VMs that would run there, but might not serve.
    public static Stream<HostFact.Unfit> suspicions(Element document, NodeName host) {
        return HostFact.parse(of(document, host)).stream()
                .flatMap(it ->
                        it instanceof HostFact.Unfit unfit && unfit.defect().isSuspicion()
                                ? Stream.of(unfit)
                                : Stream.empty());
    }

    /// Returns by VM what the host reports against its networks.
    public static Map<String, HostFact.Unfit> networkDefects(Element document, NodeName host) {
        var defects = new LinkedHashMap<String, HostFact.Unfit>();
        suspicions(document, host)
                .filter(it -> it.defect().isOfNetwork())
                .forEach(it -> defects.putIfAbsent(it.resource(), it));
        return defects;
    }
}

package io.systole.host.protocol;

import io.systole.cib.status.MemoryReport;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.guest.facts.GuestNeeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The root helper's answer about what this host offers to guests, and what they need.
///
/// @param guests the running guests, by VM
public record HostCapabilities(
        MemoryReport memory, HostPlatform platform, Map<String, GuestNeeds> guests) {

    /// Returns a line each for the memory and the platform, and then `VM|ID|MACHINE|host or model|VENDOR|FEATURES` for each guest.
    public List<String> format() {
        var lines = new ArrayList<>(List.of(memory.format(), platform.format()));
        guests.forEach((vm, needs) ->
                lines.add(
                        String.join(
                                "|",
                                vm,
                                needs.domainId(),
                                needs.machine(),
                                switch (needs.processor()) {
                                    case GuestNeeds.HostProcessor(var disabled) ->
                                            "host||" + String.join(",", disabled);
                                    case GuestNeeds.Model(var vendor, var features) ->
                                            "model|" + vendor + "|" + String.join(",", features);
                                })));
        return lines;
    }

    /// Returns empty for the answer of a host without a hypervisor.
    public static Optional<HostCapabilities> parse(List<String> lines) {
        if (lines.size() < 2) return Optional.empty();
        var guests = new LinkedHashMap<String, GuestNeeds>();
        for (String line : lines.subList(2, lines.size())) {
            String[] words = line.split("\\|", 6);
            List<String> features = words[5].isEmpty() ? List.of() : List.of(words[5].split(","));
            guests.put(
                    words[0],
                    new GuestNeeds(
                            words[1],
                            words[3].equals("host")
                                    ? new GuestNeeds.HostProcessor(features)
                                    : new GuestNeeds.Model(words[4], features),
                            words[2]));
        }
        return MemoryReport.parse(lines.getFirst())
                .map(it -> new HostCapabilities(it, HostPlatform.parse(lines.get(1)), guests));
    }
}

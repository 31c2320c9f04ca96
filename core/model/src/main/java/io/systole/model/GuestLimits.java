package io.systole.model;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The [GuestCapability]s that the VMs of one hypervisor lack, for `systole add` and `systole doctor`.
public record GuestLimits(GuestKind kind, List<String> vms) {
    /// Groups the VMs by their hypervisor, and leaves out the hypervisors that lack no capability.
    public static List<GuestLimits> of(
            List<String> vms, Function<String, Optional<GuestKind>> kinds) {
        var limits = new ArrayList<GuestLimits>();
        for (GuestKind kind : GuestKind.values()) {
            if (Stream.of(GuestCapability.values()).noneMatch(kind::lacks)) continue;
            var own = vms.stream().filter(it -> kinds.apply(it).orElse(null) == kind).toList();
            if (!own.isEmpty()) limits.add(new GuestLimits(kind, own));
        }
        return List.copyOf(limits);
    }

    public String sentence() {
        return "%s limits what Systole does for %s.".formatted(kind.label(), NameList.and(vms));
    }

    /// Returns a sentence for each missing capability, the gravest first.
    public String consequences() {
        return Stream.of(GuestCapability.values())
                .filter(kind::lacks)
                .map(GuestCapability::consequence)
                .collect(joining(" "));
    }
}

package io.systole.control.cluster.edit;

import static java.util.stream.Collectors.joining;

import io.systole.cib.document.Element;
import io.systole.cib.status.OutdatedDisk;
import io.systole.model.ForeignText;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The event that a VM's definition was updated to the disk images that its guest uses, as after a snapshot.
///
/// @param change such as "vda is /srv/db.snap instead of /srv/db.img"
public record FollowedDisks(Instant at, String resource, String change) {
    /// The meta-attribute with the latest change.
    public static final String ATTRIBUTE = "disks-followed";

    public FollowedDisks {
        change = ForeignText.plain(change);
    }

    public static String describe(List<OutdatedDisk> disks) {
        return disks.stream()
                .map(it -> "%s is %s instead of %s".formatted(it.target(), it.used(), it.defined()))
                .collect(joining(", "));
    }

    /// Returns whether the VM's latest recorded update has made this very change of image.
    public static boolean isLatest(Element document, String vm, OutdatedDisk disk) {
        return ResourceSettings.value(document, vm, ATTRIBUTE)
                .filter(it -> (it + ", ").contains(describe(List.of(disk)) + ", "))
                .isPresent();
    }

    public static List<FollowedDisks> between(Element before, Element after, Instant at) {
        if (CibValues.hasSameConfiguration(before, after)) return List.of();
        Map<String, String> earlier = noted(before);
        return noted(after).entrySet().stream()
                .filter(it -> !it.getValue().equals(earlier.get(it.getKey())))
                .map(it -> new FollowedDisks(at, it.getKey(), it.getValue()))
                .toList();
    }

    private static Map<String, String> noted(Element document) {
        var noted = new LinkedHashMap<String, String>();
        ResourceSettings.all(document)
                .forEach(vm ->
                        ResourceSettings.value(vm, ATTRIBUTE)
                                .ifPresent(it -> noted.put(vm.id(), it)));
        return noted;
    }
}

package io.systole.control.cluster.report;

import io.systole.cib.document.Element;
import io.systole.cib.status.IncompatibleHosts;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a host's processor and hypervisor offer to guests. `systoled` keeps this in a transient attribute:
/// `vendor Intel|features aes,avx|machines pc-q35-7.2|models Westmere,Nehalem`. A part that is empty is unknown.
///
/// @param machines QEMU's machine types
/// @param models   libvirt's processor models that the host can run, those with the most features first
/// @param absent   the other features that its libvirt has a name for
public record HostPlatform(
        String vendor,
        List<String> features,
        List<String> machines,
        List<String> models,
        List<String> absent) {
    public static final String ATTRIBUTE = IncompatibleHosts.PLATFORM;

    public static final HostPlatform UNKNOWN =
            new HostPlatform("", List.of(), List.of(), List.of());

    private static final Pattern NAME = Pattern.compile("[\\w.+-]+");

    public HostPlatform(
            String vendor, List<String> features, List<String> machines, List<String> models) {
        this(vendor, features, machines, models, List.of());
    }

    /// Returns the reports of the hosts that are online.
    public static Map<NodeName, HostPlatform> all(Element document) {
        var all = new LinkedHashMap<NodeName, HostPlatform>();
        for (NodeName host : CibValues.clusterNodes(document).keySet())
            if (CibValues.isOnline(document, host))
                CibValues.transientAttribute(document, host, ATTRIBUTE)
                        .ifPresent(it -> all.put(host, parse(it)));
        return all;
    }

    public static HostPlatform parse(String value) {
        return new HostPlatform(
                String.join("", part(value, "vendor")),
                part(value, "features"),
                part(value, "machines"),
                part(value, "models"),
                part(value, "absent"));
    }

    private static List<String> part(String value, String name) {
        return Stream.of(value.split("\\|"))
                .filter(it -> it.startsWith(name + " "))
                .flatMap(it -> NAME.matcher(it.substring(name.length())).results())
                .map(MatchResult::group)
                .toList();
    }

    public String format() {
        return "vendor %s|features %s|machines %s|models %s"
                        .formatted(
                                vendor,
                                String.join(",", features),
                                String.join(",", machines),
                                String.join(",", models))
                        .strip()
                + (absent.isEmpty() ? "" : "|absent " + String.join(",", absent));
    }

    /// Whether the host is known not to have the feature. An older libvirt does not list what it has no name for, such as any `vmx-*` in 9.0.
    public boolean lacks(String feature) {
        if (!knowsProcessor() || features.contains(feature)) return false;
        return absent.isEmpty()
                ? !feature.startsWith("vmx-")
                        || features.stream().anyMatch(it -> it.startsWith("vmx-"))
                : absent.contains(feature);
    }

    public boolean knowsProcessor() {
        return !features.isEmpty();
    }

    /// Whether this host offers all that the other does.
    public boolean includes(HostPlatform other) {
        return vendor.equals(other.vendor)
                && features.containsAll(other.features)
                && machines.containsAll(other.machines);
    }
}

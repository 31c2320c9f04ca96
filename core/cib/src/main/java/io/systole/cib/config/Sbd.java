package io.systole.cib.config;

import io.systole.cib.document.Element;
import io.systole.model.LenientParser;
import java.util.List;
import java.util.stream.Stream;

/// The mode in which the hosts run SBD (storage-based death), if they do. Pacemaker sets the cluster option `have-watchdog` when
/// the SBD daemon runs. A fence device such as `fence_sbd` shows that SBD also has a shared disk.
public enum Sbd {
    NONE,

    /// SBD has shared disks. A host keeps running as long as it can read a majority of them.
    WITH_DISK,

    /// A host resets within seconds when it has no quorum, or when Pacemaker's own library calls it unclean, pending or
    /// offline. Neither Systole's plan nor maintenance mode nor another fence device prevents that.
    WATCHDOG_ONLY;

    private static final List<String> DISK_AGENTS = List.of("fence_sbd", "external/sbd");

    /// @param cib the root element
    public static Sbd of(Element cib) {
        boolean runs =
                section(cib, "crm_config")
                        .filter(it -> it.attribute("name", "").equals("have-watchdog"))
                        .anyMatch(it -> LenientParser.isTrue(it.attribute("value", "")));
        if (!runs) return NONE;
        // These ids include templates, which count only if a primitive uses them.
        List<String> diskDevices =
                section(cib, "resources")
                        .filter(it -> it.attribute("class", "").equals("stonith"))
                        .filter(it -> DISK_AGENTS.contains(it.attribute("type", "")))
                        .map(Element::id)
                        .toList();
        boolean hasDisk =
                section(cib, "resources")
                        .filter(it -> it.is("primitive"))
                        .anyMatch(it -> diskDevices.contains(it.attribute("template", it.id())));
        return hasDisk ? WITH_DISK : WATCHDOG_ONLY;
    }

    private static Stream<Element> section(Element cib, String name) {
        return cib.grandchildren("configuration", name).flatMap(Element::selfAndDescendants);
    }
}

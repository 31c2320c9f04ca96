package io.systole.host.driver;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.guest.facts.GuestNeeds;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Interprets what libvirt says about a host's processor and machine types, and about a guest's.
///
/// @param capabilities       the answer of `virsh capabilities`
/// @param domainCapabilities the answer of `virsh domcapabilities`
record QemuPlatform(CpuMap map, Element capabilities, Element domainCapabilities) {
    /// libvirt lists this for the host, but gives it only to a guest that asks for it.
    private static final String NOT_MIGRATABLE = "invtsc";

    HostPlatform ofHost() throws IOException {
        Element cpu = mode("host-model");
        String architecture = text(domainCapabilities, "arch");
        List<String> machines =
                capabilities
                        .children("guest")
                        .flatMap(it -> it.children("arch"))
                        .filter(it -> it.attribute("name", "").equals(architecture))
                        .flatMap(Element::selfAndDescendants)
                        .filter(it -> it.is("machine"))
                        .map(it -> it.text().strip())
                        .distinct()
                        .sorted()
                        .toList();
        List<String> features = map.features(cpu);
        return new HostPlatform(
                text(cpu, "vendor"),
                features,
                machines,
                usableModels(),
                map.knownFeatures().stream().filter(it -> !features.contains(it)).toList());
    }

    private List<String> usableModels() throws IOException {
        var sizes = new TreeMap<String, Integer>();
        for (Element it : mode("custom").children("model").toList())
            if (it.attribute("usable", "").equals("yes")
                    && !it.attribute("deprecated", "").equals("yes"))
                sizes.put(it.text().strip(), map.ofModel(it.text().strip()).size());
        return sizes.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Element mode(String name) {
        return domainCapabilities
                .children("cpu")
                .flatMap(it -> it.children("mode"))
                .filter(it -> it.attribute("name", "").equals(name))
                .findFirst()
                .orElse(Element.of("mode"));
    }

    /// @param domain the XML of a running guest, in which libvirt has replaced `host-model` and the alias of a machine type
    GuestNeeds ofGuest(Element domain) throws IOException {
        String machine =
                domain.child("os")
                        .flatMap(it -> it.child("type"))
                        .map(it -> it.attribute("machine", ""))
                        .orElse("");
        return new GuestNeeds(domain.attribute("id", ""), processor(domain), machine);
    }

    private GuestNeeds.Processor processor(Element domain) throws IOException {
        // An emulated guest on a KVM host does not use the host's features.
        if (!domain.attribute("type", "").equals(text(domainCapabilities, "domain")))
            return GuestNeeds.Model.ANY;
        Element cpu = domain.child("cpu").orElse(Element.of("cpu"));
        if (cpu.attribute("mode", "custom").equals("custom"))
            return new GuestNeeds.Model(text(cpu, "vendor"), map.features(cpu));
        return new GuestNeeds.HostProcessor(
                Stream.concat(CpuMap.disabled(cpu).stream(), Stream.of(NOT_MIGRATABLE)).toList());
    }

    private static String text(Element parent, String child) {
        return parent.child(child).map(it -> it.text().strip()).orElse("");
    }
}

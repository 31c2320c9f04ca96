package io.systole.host.driver;

import io.systole.cib.document.Element;
import io.systole.host.files.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Expands libvirt's descriptions of x86 processors into their features, by the models in libvirt's CPU map.
record CpuMap(Path directory) {
    static CpuMap below(Path root) {
        return new CpuMap(root.resolve("usr/share/libvirt/cpu_map"));
    }

    /// Returns the features of an element with a `<model>` and `<feature>`s, sorted. Returns none if the map lacks the model.
    List<String> features(Element cpu) throws IOException {
        Set<String> features = ofModel(cpu.child("model").map(Element::text).orElse("").strip());
        if (features.isEmpty()) return List.of();
        features.addAll(named(cpu, "require", "force"));
        disabled(cpu).forEach(features::remove);
        return List.copyOf(features);
    }

    /// Returns all features that this libvirt has a name for.
    List<String> knownFeatures() throws IOException {
        Path file = directory.resolve("x86_features.xml");
        return FileErrors.exists(file)
                ? named(HostSystem.parseXml(Files.readString(file), file.toString()), "require")
                : List.of();
    }

    static List<String> disabled(Element cpu) {
        return named(cpu, "disable", "forbid");
    }

    private static List<String> named(Element cpu, String... policies) {
        return cpu.children("feature")
                .filter(it -> List.of(policies).contains(it.attribute("policy", "require")))
                .map(it -> it.attribute("name", ""))
                .toList();
    }

    Set<String> ofModel(String name) throws IOException {
        var features = new TreeSet<String>();
        if (!name.matches("[\\w.-]+")) return features;
        Path file = directory.resolve("x86_" + name + ".xml");
        if (!FileErrors.exists(file)) return features;
        for (Element model :
                HostSystem.parseXml(Files.readString(file), file.toString())
                        .children("model")
                        .toList()) {
            for (Element base : model.children("model").toList())
                features.addAll(ofModel(base.attribute("name", "")));
            for (Element it : model.children("feature").toList())
                if (!it.attribute("removed", "").equals("yes"))
                    features.add(it.attribute("name", ""));
        }
        return features;
    }
}

package io.systole.pacemaker.tools;

import io.systole.cib.document.Element;
import org.jspecify.annotations.Nullable;

/// Computes a hash of the CIB's configuration, without meta-attributes and utilization. The root helper gets it with a request,
/// and reads the configuration again only when it differs, because that is costly. Not thread-safe.
public final class ConfigurationToken {
    private @Nullable Element configuration;
    private String token = "";

    public String of(Element document) {
        Element present = document.child("configuration").orElse(document);
        if (present != configuration) token = Long.toHexString(hash(present));
        configuration = present;
        return token;
    }

    private static long hash(Element element) {
        if (element.is("meta_attributes") || element.is("utilization")) return 0;
        long hash = element.name().hashCode();
        for (String value : element.attributes().values())
            hash = hash * 1_000_003 + value.hashCode();
        for (Element child : element.children()) hash = hash * 1_000_003 + hash(child);
        return hash;
    }
}

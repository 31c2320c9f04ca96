package io.systole.host.protocol;

import io.systole.cib.document.Element;
import io.systole.scheduler.facts.service.ServiceHealth;
import org.jspecify.annotations.Nullable;

/// Computes a hash of the CIB's configuration, without utilization, and of the meta-attributes only with the service checks.
/// Requests to the root helper carry this
/// hash. Reading the configuration is costly, so the helper does so only when the hash changes. Not thread-safe.
public final class ConfigurationToken {
    private @Nullable Element configuration;
    private String token = "";

    /// Returns the hash. It is computed again only if the configuration is another object than in the last call.
    public String of(Element document) {
        Element present = document.child("configuration").orElse(document);
        if (present != configuration) token = Long.toHexString(hash(present));
        configuration = present;
        return token;
    }

    private static long hash(Element element) {
        if (element.is("utilization")) return 0;
        if (element.is("meta_attributes"))
            return element.children("nvpair")
                    .filter(it -> it.attribute("name", "").equals(ServiceHealth.CHECK))
                    .mapToLong(ConfigurationToken::hash)
                    .sum();
        long hash = element.name().hashCode();
        for (String value : element.attributes().values())
            hash = hash * 1_000_003 + value.hashCode();
        for (Element child : element.children()) hash = hash * 1_000_003 + hash(child);
        return hash;
    }
}

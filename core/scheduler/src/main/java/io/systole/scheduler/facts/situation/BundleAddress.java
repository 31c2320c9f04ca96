package io.systole.scheduler.facts.situation;

import io.systole.scheduler.facts.inventory.Primitive;
import java.util.Map;
import java.util.function.Supplier;

/// Decides whether the address of a bundle's connection depends on placement. If the bundle gives its replicas no addresses, the
/// connection uses the address of the container's host.
public final class BundleAddress {
    private static final String OF_HOST = "#uname";

    private BundleAddress() {}

    /// Whether the address depends on where the container will run.
    ///
    /// @param parameters of the resource; read only if it is such a connection
    public static boolean dependsOnHost(
            Primitive resource, Supplier<Map<String, String>> parameters) {
        return resource.isConnection()
                && resource.isBundled()
                && OF_HOST.equals(parameters.get().get("addr"));
    }
}

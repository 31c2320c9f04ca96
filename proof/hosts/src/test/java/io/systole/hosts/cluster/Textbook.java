package io.systole.hosts.cluster;

import static io.systole.hosts.cluster.ConfigurationPart.constraint;
import static io.systole.hosts.cluster.ConfigurationPart.everywhere;
import static io.systole.hosts.cluster.ConfigurationPart.group;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static io.systole.hosts.cluster.ConfigurationPart.resource;
import static io.systole.hosts.cluster.ConfigurationPart.stationary;
import static io.systole.hosts.cluster.ConfigurationPart.together;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// What a cluster has beside its guests and fence devices, if it was set up as the manuals say.
final class Textbook {
    private Textbook() {}

    /// @param member makes a member of the group `front` from its name
    static List<ConfigurationPart> parts(Function<String, ConfigurationPart> member) {
        return List.of(
                everywhere("storage-clone", storage()),
                everywhere("ping-clone", ping()),
                group("front", member.apply("vip"), member.apply("proxy")),
                connected("front"));
    }

    /// The constraints of a guest, or of a group of guests.
    static List<ConfigurationPart> needsOf(String resource) {
        return List.of(
                order("storage-clone", resource),
                together(resource, "storage-clone"),
                connected(resource));
    }

    static ConfigurationPart promotable() {
        return resource(
                """
                <clone id="replica-clone">
                  <meta_attributes id="replica-clone-meta">
                    <nvpair id="replica-promotable" name="promotable" value="true"/>
                  </meta_attributes>
                  <primitive id="replica" class="ocf" provider="systole" type="Stateful"/>
                </clone>
                """,
                List.of());
    }

    /// Its stop kills whatever has a file open in `/vms`. Without `safe` it would kill all that uses `/shared`, too.
    private static ConfigurationPart storage() {
        return stationary(
                "storage",
                "ocf:systole:Filesystem",
                Map.of(
                        "device",
                        "/shared/disks",
                        "directory",
                        "/vms",
                        "fstype",
                        "none",
                        "options",
                        "bind",
                        "force_unmount",
                        "safe"));
    }

    private static ConfigurationPart ping() {
        return stationary(
                "ping",
                "ocf:pacemaker:ping",
                Map.of("host_list", "10.77.0.254", "attempts", "1", "dampen", "1s"));
    }

    /// The resource runs only on hosts that reach the gateway.
    private static ConfigurationPart connected(String resource) {
        return constraint(
                """
                <rsc_location id="%1$s-connected" rsc="%1$s">
                  <rule id="%1$s-connected-rule" score="-INFINITY" boolean-op="or">
                    <expression id="%1$s-connected-unknown" attribute="pingd" operation="not_defined"/>
                    <expression id="%1$s-connected-none" attribute="pingd" operation="lt" value="1"/>
                  </rule>
                </rsc_location>
                """
                        .formatted(resource));
    }
}

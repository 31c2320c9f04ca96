package io.systole.hosts.cluster;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A part of the configuration: a resource, a constraint or an option.
///
/// @param guests guests in it, which need a disk before they can start
public record ConfigurationPart(String section, String xml, List<String> guests) {

    /// A virtual machine under the standard Xen agent, which can migrate live.
    public static ConfigurationPart guest(String name) {
        return primitive(name, "Xen", Map.of("xmfile", "/shared/" + name + ".cfg"), List.of(name));
    }

    /// The same under the standard libvirt agent. libvirt has to run on the hosts (`start-libvirt`).
    public static ConfigurationPart domain(String name) {
        return primitive(
                name,
                "VirtualDomain",
                Map.of(
                        "config", "/shared/" + name + ".xml",
                        "hypervisor", "qemu:///system",
                        "migration_transport", "tcp",
                        // libvirt can't know that /shared is the same everywhere.
                        "migrate_options", "--unsafe"),
                List.of(name));
    }

    /// A resource that does nothing and can migrate live.
    public static ConfigurationPart dummy(String name) {
        return primitive(name, "Dummy", Map.of("fake", name), List.of());
    }

    /// A resource that does nothing, and has to be restarted to move.
    public static ConfigurationPart service(String name) {
        return stationary(name, "ocf:systole:Dummy", Map.of("fake", name));
    }

    /// A primitive that can't migrate. It is monitored seldom, so that an idle cluster costs little.
    ///
    /// @param agent as `ocf:pacemaker:ping` or `stonith:fence_ipmilan`
    static ConfigurationPart stationary(String name, String agent, Map<String, String> parameters) {
        List<String> words = List.of(agent.split(":"));
        return resource(
                """
                <primitive id="%1$s" class="%2$s" %3$s type="%4$s">
                  <instance_attributes id="%1$s-parameters">%5$s</instance_attributes>
                  <operations><op id="%1$s-monitor" name="monitor" interval="120s" timeout="60s"/></operations>
                </primitive>
                """
                        .formatted(
                                name,
                                words.getFirst(),
                                words.size() == 3 ? "provider='%s'".formatted(words.get(1)) : "",
                                words.getLast(),
                                pairs(name, parameters)),
                List.of());
    }

    private static String pairs(String name, Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(each ->
                        "<nvpair id=\"%1$s-%2$s\" name=\"%2$s\" value=\"%3$s\"/>"
                                .formatted(name, each.getKey(), each.getValue()))
                .collect(joining());
    }

    private static ConfigurationPart primitive(
            String name, String agent, Map<String, String> parameters, List<String> guests) {
        return resource(
                """
                <primitive id="%1$s" class="ocf" provider="systole" type="%2$s">
                  <instance_attributes id="%1$s-parameters">%3$s</instance_attributes>
                  <meta_attributes id="%1$s-meta">
                    <nvpair id="%1$s-allow-migrate" name="allow-migrate" value="true"/>
                  </meta_attributes>
                  <operations>
                    <op id="%1$s-monitor" name="monitor" interval="%4$s" timeout="30s"/>%5$s
                  </operations>
                </primitive>
                """
                        .formatted(
                                name,
                                agent,
                                pairs(name, parameters),
                                guests.isEmpty() ? "120s" : "10s",
                                agent.equals("VirtualDomain") ? libvirtTimeouts(name) : ""),
                guests);
    }

    /// On a busy machine libvirt needs more than the usual 20 s to start a QEMU.
    private static String libvirtTimeouts(String name) {
        return Stream.of("start", "migrate_to")
                .map(action ->
                        "<op id=\"%1$s-%2$s\" name=\"%2$s\" interval=\"0\" timeout=\"120s\"/>"
                                .formatted(name, action))
                .collect(joining());
    }

    /// The members run on one host and start in this order.
    public static ConfigurationPart group(String name, ConfigurationPart... members) {
        String xml = Stream.of(members).map(ConfigurationPart::xml).collect(joining());
        return resource(
                "<group id='%s'>%s</group>".formatted(name, xml),
                Stream.of(members).flatMap(member -> member.guests().stream()).toList());
    }

    /// The resource runs once on each host.
    public static ConfigurationPart everywhere(String name, ConfigurationPart resource) {
        return resource(
                "<clone id='%1$s'><meta_attributes id='%1$s-meta'><nvpair id='%1$s-interleave' name='interleave' value='true'/></meta_attributes>%2$s</clone>"
                        .formatted(name, resource.xml()),
                resource.guests());
    }

    /// `then` needs `first`: it starts after it and stops before it.
    public static ConfigurationPart order(String first, String then) {
        return constraint(
                "<rsc_order id='%1$s-then-%2$s' first='%1$s' then='%2$s' kind='Mandatory' symmetrical='true'/>"
                        .formatted(first, then));
    }

    /// `resource` runs only where `with` runs.
    public static ConfigurationPart together(String resource, String with) {
        return constraint(
                "<rsc_colocation id='%1$s-with-%2$s' rsc='%1$s' with-rsc='%2$s' score='INFINITY'/>"
                        .formatted(resource, with));
    }

    /// The XML of those parts that belong in this section.
    static String xml(String section, List<ConfigurationPart> parts) {
        return parts.stream()
                .filter(part -> part.section().equals(section))
                .map(ConfigurationPart::xml)
                .collect(joining());
    }

    /// The same primitive with one more meta-attribute.
    public ConfigurationPart withMeta(String name, String value) {
        return with("meta_attributes", pairs(id(), Map.of(name, value)));
    }

    /// The same primitive with one more parameter, or with another value of one.
    public ConfigurationPart withParameter(String name, String value) {
        String former = "<nvpair id=\"%s-%s\"[^>]*>".formatted(id(), name);
        return resource(xml.replaceFirst(former, ""), guests)
                .with("instance_attributes", pairs(id(), Map.of(name, value)));
    }

    public ConfigurationPart withMonitorEvery(String interval) {
        return resource(
                xml.replaceFirst("(name=\"monitor\" interval=\")[^\"]*", "$1" + interval), guests);
    }

    public ConfigurationPart withStopTimeout(String timeout) {
        return withTimeout("stop", timeout);
    }

    public ConfigurationPart withTimeout(String action, String timeout) {
        return with(
                "operations",
                "<op id=\"%1$s-%2$s\" name=\"%2$s\" interval=\"0\" timeout=\"%3$s\"/>"
                        .formatted(id(), action, timeout));
    }

    private ConfigurationPart with(String parent, String child) {
        String end = "</" + parent + ">";
        return resource(xml.replace(end, child + end), guests);
    }

    /// The id of its outermost element.
    String id() {
        return xml.replaceFirst("(?s).*? id=.([^'\"]+).*", "$1");
    }

    /// An option of the whole cluster.
    public static ConfigurationPart option(String name, String value) {
        return new ConfigurationPart(
                "crm_config",
                "<cluster_property_set id='more-options'><nvpair id='option-%1$s' name='%1$s' value='%2$s'/></cluster_property_set>"
                        .formatted(name, value),
                List.of());
    }

    static ConfigurationPart resource(String xml, List<String> guests) {
        return new ConfigurationPart("resources", xml, guests);
    }

    static ConfigurationPart constraint(String xml) {
        return new ConfigurationPart("constraints", xml, List.of());
    }
}

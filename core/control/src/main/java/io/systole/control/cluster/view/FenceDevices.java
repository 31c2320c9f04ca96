package io.systole.control.cluster.view;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.PacemakerVersion;
import io.systole.scheduler.Scheduler;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// Reads from the CIB's configuration which fence devices can reach which hosts.
public final class FenceDevices {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    private FenceDevices() {}

    /// Returns the ids of all configured devices.
    public static List<String> all(Element document) {
        return devices(document).stream().map(Element::id).toList();
    }

    /// Returns the usable devices for the host. A device without a host list counts for all hosts, because the cluster queries
    /// such a device at run time.
    public static List<String> reaching(Element document, NodeName host) {
        return devices(document).stream()
                .filter(device -> isConfiguredFor(device, host))
                .filter(device -> !isWatchdog(device) || hasWatchdog(document))
                .filter(device -> !TargetRole.isStopped(document, device.id()))
                .map(Element::id)
                .toList();
    }

    /// Returns the devices that are configured for the host, including those that can't be used.
    public static List<String> configuredFor(Element document, NodeName host) {
        return devices(document).stream()
                .filter(it -> isConfiguredFor(it, host))
                .map(Element::id)
                .toList();
    }

    /// Returns the devices without a host list. Only the devices themselves know which hosts they reach.
    public static List<String> withoutHostList(Element document) {
        return devices(document).stream()
                .filter(device -> !isWatchdog(device))
                .filter(device ->
                        parameter(device, "pcmk_host_list").isEmpty()
                                && parameter(device, "pcmk_host_map").isEmpty())
                .map(Element::id)
                .toList();
    }

    /// Returns a test of whether a device is banned from a host. A host does not use a device that is banned from it. Standby
    /// does not matter.
    public static BiPredicate<String, NodeName> bans(Snapshot cluster) {
        var bans = Scheduler.fenceDeviceBans(cluster.cib(), cluster.now());
        return (device, host) -> bans.getOrDefault(device, List.of()).contains(host);
    }

    /// Returns the levels of the fencing topology for the host. All devices of one level must work.
    public static List<List<String>> levels(Element document, NodeName host) {
        return section(document, "fencing-topology")
                .filter(level -> isFor(level, document, host))
                .map(level -> List.of(level.attribute("devices", "").split(",")))
                .toList();
    }

    /// Whether a level of the topology applies to the host: by its name, by a pattern, or by a node attribute.
    private static boolean isFor(Element level, Element document, NodeName host) {
        try {
            return host.isSame(level.attribute("target", ""))
                    || level.attribute("target-pattern")
                            .filter(it -> Pattern.compile(it).matcher(host.value()).find())
                            .isPresent()
                    || level.attribute("target-attribute")
                            .flatMap(name -> CibValues.attribute(document, host, name))
                            .filter(level.attribute("target-value", "")::equals)
                            .isPresent();
        } catch (PatternSyntaxException matchesNothing) {
            return false;
        }
    }

    /// Whether a lost host resets itself, by SBD's watchdog. That needs a watchdog timeout other than zero.
    public static boolean hasWatchdog(Element document) {
        return CibValues.option(document, "have-watchdog").filter(LenientParser::isTrue).isPresent()
                && option(document, "fencing-watchdog-timeout", "stonith-watchdog-timeout")
                        .filter(time -> time.matches(".*[1-9].*"))
                        .isPresent();
    }

    /// Whether the watchdog fences each host without a device. If a `fence_watchdog` device exists, the watchdog fences only the
    /// hosts of that device.
    public static boolean hasImplicitWatchdog(Element document) {
        return hasWatchdog(document)
                && devices(document).stream().noneMatch(FenceDevices::isWatchdog);
    }

    private static boolean isWatchdog(Element device) {
        return device.attribute("type", "").equals("fence_watchdog");
    }

    /// Returns the timeout for a device that has none of its own.
    public static Duration timeout(Element document) {
        return option(document, "fencing-timeout", "stonith-timeout")
                .flatMap(Interval::parse)
                .map(Interval::toDuration)
                .filter(Duration::isPositive)
                .orElse(DEFAULT_TIMEOUT);
    }

    /// Reads an option that Pacemaker has renamed. The new name counts only if the cluster's Pacemaker version knows it.
    private static Optional<String> option(Element document, String name, String oldName) {
        return CibValues.option(document, nameInUse(document, name))
                .or(() -> CibValues.option(document, oldName));
    }

    /// Returns the name under which this CIB sets the option that enables fencing: the new name or the old one.
    public static String enablingOption(Element document) {
        String name = nameInUse(document, "fencing-enabled");
        return CibValues.option(document, name).isPresent() ? name : "stonith-enabled";
    }

    /// Returns the name by which the DC's version of Pacemaker knows the option.
    private static String nameInUse(Element document, String name) {
        var version =
                CibValues.option(document, "dc-version")
                        .flatMap(PacemakerVersion::parse)
                        .orElse(PacemakerVersion.NEWEST);
        return version.nameInsteadOf(name).orElse(name);
    }

    private static List<Element> devices(Element document) {
        return ResourceSettings.all(document)
                .map(resource -> withTemplate(document, resource))
                .filter(resource -> resource.attribute("class", "").equals("stonith"))
                .toList();
    }

    /// Returns the resource with the agent and the settings of its template, if it has one. Its own settings come first.
    private static Element withTemplate(Element document, Element resource) {
        return resource.attribute("template")
                .flatMap(id ->
                        section(document, "resources").filter(it -> it.id().equals(id)).findFirst())
                .map(template ->
                        resource.with("class", template.attribute("class", ""))
                                .with("type", template.attribute("type", ""))
                                .withChildren(
                                        Stream.concat(
                                                        resource.children().stream(),
                                                        template.children().stream())
                                                .toList()))
                .orElse(resource);
    }

    private static Stream<Element> section(Element document, String name) {
        return document.children("configuration")
                .flatMap(it -> it.children(name))
                .flatMap(it -> it.children().stream());
    }

    /// Whether the device's host list or host map names the host, or the device has neither.
    private static boolean isConfiguredFor(Element device, NodeName host) {
        Optional<String> list = parameter(device, "pcmk_host_list");
        Optional<String> map = parameter(device, "pcmk_host_map");
        if (list.isEmpty() && map.isEmpty()) return true;
        // An entry of the map is HOST:PORT or HOST=PORT. Only the host is kept.
        String names = list.orElse("") + " " + map.orElse("").replaceAll("[:=][^;,\\s]*", " ");
        return Arrays.stream(names.split("[\\s,;]+")).anyMatch(host::isSame);
    }

    public static Optional<String> parameter(Element document, String device, String name) {
        return devices(document).stream()
                .filter(it -> it.id().equals(device))
                .findFirst()
                .flatMap(it -> parameter(it, name));
    }

    private static Optional<String> parameter(Element device, String name) {
        return device.children("instance_attributes")
                .flatMap(block -> block.children("nvpair"))
                .filter(pair -> pair.attribute("name", "").equals(name))
                .flatMap(pair -> pair.attribute("value").stream())
                .findFirst();
    }
}

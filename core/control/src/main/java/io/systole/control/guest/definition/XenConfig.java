package io.systole.control.guest.definition;

import io.systole.control.guest.definition.HostUse.Role;
import io.systole.control.guest.definition.ParseResult.Invalid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Parses a file for `xl create` into a [Definition]. Its settings are strings, numbers or lists, as in xl.cfg(5).
final class XenConfig {
    private static final String STRING = "\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'";
    private static final String ATOM = STRING + "|\\d[\\da-fx]*+";
    private static final String ITEMS = ATOM + "|[\\s,]|#.*+";

    /// What may separate two settings: white space, semicolons and comments.
    private static final Pattern GAP = Pattern.compile("(?:[\\s;]|#.*+)*+");

    /// `name = value` or `name += value`. The value is an atom, or a list that may contain lists.
    private static final Pattern SETTING =
            Pattern.compile(
                    "([a-z][\\w.]*+)[ \\t]*\\+?=[ \\t]*(%1$s|\\[(?:%2$s|\\[(?:%2$s)*+])*+])[ \\t\\r]*(?=[;#\\n]|\\z)"
                            .formatted(ATOM, ITEMS));

    private static final Pattern VALUE = Pattern.compile("#.*|" + ATOM);

    /// The path, after `target=` or a prefix such as `phy:`.
    private static final Pattern TARGET =
            Pattern.compile("(?:^|,)\\s*(?:target=)?(?:\\w+:)*(/[^,]*)");

    private static final Pattern READ_ONLY =
            Pattern.compile("(?:^|[,:])\\s*(?:(?:access=)?ro?|(?:devtype=)?cdrom)\\s*(?:,|$)");

    /// A disk that a script or the network provides, such as DRBD and iSCSI. The group is the script or the protocol.
    private static final Pattern REMOTE =
            Pattern.compile(
                    "script=(?:[\\w./-]*/)?([\\w.-]*)|(?:^|,)\\s*(?:target=)?(?:\\w+:)*?(drbd|iscsi|e?nbd|rbd|[\\w+]+(?=://)):");

    /// The device in the guest.
    private static final Pattern DEVICE =
            Pattern.compile(
                    "(?:^|,)\\s*(?:vdev=|ioemu:)?((?:xvd|hd|sd)[a-z]{1,2}\\d*)\\s*(?:[,:]|$)");

    private static final Pattern BRIDGE = Pattern.compile("(?:^|,)\\s*bridge\\s*=\\s*([\\w.:-]+)");
    private static final Pattern VLAN = Pattern.compile("(?:^|,)\\s*vlan\\s*=\\s*([\\w/-]+)");
    private static final Pattern NAME =
            Pattern.compile("(?m)^\\h*name\\h*=\\h*[\"']([^\"'%\\n]*)[\"']\\h*(?:[#;].*)?$");

    private static final List<String> HOST_DEVICES =
            List.of("pci", "usbdev", "dtdev", "irqs", "iomem", "ioports", "vtpm");

    private XenConfig() {}

    static ParseResult parse(String text) {
        var settings = new HashMap<String, List<String>>();
        Matcher next = GAP.matcher(text);
        while (next.usePattern(GAP).lookingAt() && next.end() < text.length()) {
            int start = next.end();
            if (!next.region(start, text.length()).usePattern(SETTING).lookingAt())
                return new Invalid(
                        Definition.lineAt(text, start),
                        "a setting such as name = \"web\", memory = 1024 or disk = [ \"…\" ] is expected");
            // `=` replaces an earlier value, and `+=` adds to it.
            if (!next.group().matches("(?s)[\\w.]+\\s*\\+=.*")) settings.remove(next.group(1));
            settings.computeIfAbsent(next.group(1), _ -> new ArrayList<>())
                    .addAll(values(next.group(2)));
            next.region(next.end(), text.length());
        }
        String memory = first(settings, "memory", "");
        String cpus = first(settings, "vcpus", "1");
        if (!memory.matches("\\d{1,12}") || !cpus.matches("\\d{1,6}"))
            return new Invalid(0, "memory must be a number of MiB, and vcpus a number");
        return new Definition(
                Definition.Kind.XEN,
                text,
                first(settings, "name", ""),
                first(settings, "uuid", ""),
                parameters(settings),
                Long.parseLong(memory),
                Integer.parseInt(cpus),
                uses(settings),
                settings.getOrDefault("vif", List.of()).stream()
                        .flatMap(XenConfig::networks)
                        .distinct()
                        .toList(),
                obstacles(settings),
                settings.getOrDefault("disk", List.of()).stream()
                        .flatMap(it -> describeRemote(it).stream())
                        .toList(),
                /* stateCopy= */ Optional.empty(),
                /* isTpmKept= */ true);
    }

    /// Returns the name under which `xl create` starts the guest, even from an invalid file; empty if there is none.
    static String name(String text) {
        Matcher name = NAME.matcher(text);
        return name.find() ? name.group(1) : "";
    }

    /// Returns the name as the agent `Xen` reads it. Unlike `xl`, the agent does not parse the file, but takes the rest of
    /// each `name` line. Returns empty if the result is not one plain word, for example because a comment follows the name.
    static String nameForAgent(String text) {
        String name =
                Stream.of(text.split("\n", -1))
                        .filter(it -> it.matches("(?s)[ \t]*name([= \t].*)?"))
                        .map(it -> it.replaceFirst("(?s).*=\\s*", "").replaceAll("[\\[\\]\"']", ""))
                        .collect(Collectors.joining(" "));
        return name.matches("[^%\\s]*") ? name : "";
    }

    /// Returns the parameters for the agent `Xen`. An HVM guest gets `shutdown_acpi`: without PV drivers it ignores `xl
    /// shutdown`, and the agent would destroy it.
    private static Map<String, String> parameters(Map<String, List<String>> settings) {
        var parameters = new TreeMap<>(Map.of("name", first(settings, "name", "")));
        boolean isHvm = first(settings, "type", first(settings, "builder", "")).equals("hvm");
        if (isHvm && !first(settings, "acpi", "1").equals("0"))
            parameters.put("shutdown_acpi", "true");
        return Collections.unmodifiableMap(parameters);
    }

    /// Names a remote disk by its device and its script or protocol. The rest of its specification may hold a password.
    private static Optional<String> describeRemote(String disk) {
        Matcher remote = REMOTE.matcher(disk);
        if (!remote.find()) return Optional.empty();
        Matcher device = DEVICE.matcher(disk);
        return Optional.of(
                "%s (%s)"
                        .formatted(
                                device.find() ? "disk " + device.group(1) : "a disk",
                                Objects.requireNonNullElse(remote.group(1), remote.group(2))));
    }

    private static List<String> values(String text) {
        return VALUE.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(it -> !it.startsWith("#"))
                .map(it -> it.replaceAll("^[\"']|[\"']$", ""))
                .toList();
    }

    private static String first(Map<String, List<String>> settings, String name, String fallback) {
        return settings.getOrDefault(name, List.of()).stream().findFirst().orElse(fallback);
    }

    private static List<HostUse> uses(Map<String, List<String>> settings) {
        var uses = new ArrayList<HostUse>();
        for (String disk : settings.getOrDefault("disk", List.of())) {
            Matcher target = TARGET.matcher(disk);
            if (!REMOTE.matcher(disk).find() && target.find())
                uses.add(
                        new HostUse(
                                READ_ONLY.matcher(disk).find() ? Role.READ_ONLY : Role.DISK,
                                target.group(1).strip()));
        }
        // With a bootloader these are paths inside the guest.
        if (first(settings, "bootloader", "").isEmpty())
            for (String name : List.of("kernel", "ramdisk"))
                if (first(settings, name, "").startsWith("/"))
                    uses.add(new HostUse(Role.READ_ONLY, first(settings, name, "")));
        for (String share : settings.getOrDefault("p9", List.of()))
            for (String part : share.split(",", -1))
                if (part.strip().startsWith("path=/"))
                    uses.add(new HostUse(Role.DIRECTORY, part.strip().substring("path=".length())));
        for (String vif : settings.getOrDefault("vif", List.of()))
            BRIDGE.matcher(vif)
                    .results()
                    .forEach(it -> uses.add(new HostUse(Role.BRIDGE, it.group(1))));
        return uses.stream().distinct().toList();
    }

    /// Of a range of VLANs, only the ends count.
    private static Stream<GuestNetwork> networks(String vif) {
        return BRIDGE.matcher(vif)
                .results()
                .flatMap(bridge ->
                        GuestNetwork.of(
                                GuestNetwork.Kind.BRIDGE,
                                bridge.group(1),
                                VLAN.matcher(vif)
                                        .results()
                                        .flatMap(it -> Stream.of(it.group(1).split("\\D+"))))
                                .stream());
    }

    private static List<MigrationObstacle> obstacles(Map<String, List<String>> settings) {
        var obstacles = new ArrayList<MigrationObstacle>();
        for (String name : HOST_DEVICES)
            if (!settings.getOrDefault(name, List.of()).isEmpty())
                obstacles.add(new MigrationObstacle(MigrationObstacle.Kind.HOST_DEVICE, name));
        if (settings.getOrDefault("usbdevice", List.of()).stream()
                .anyMatch(it -> it.startsWith("host:")))
            obstacles.add(new MigrationObstacle(MigrationObstacle.Kind.HOST_DEVICE, "usbdevice"));
        if (!first(settings, "nomigrate", "0").equals("0"))
            obstacles.add(
                    new MigrationObstacle(MigrationObstacle.Kind.SETTING, "the setting nomigrate"));
        if (!first(settings, "nestedhvm", "0").equals("0"))
            obstacles.add(
                    new MigrationObstacle(
                            MigrationObstacle.Kind.POSSIBLE, "the setting nestedhvm"));
        if (!settings.getOrDefault("p9", List.of()).isEmpty())
            obstacles.add(
                    new MigrationObstacle(
                            MigrationObstacle.Kind.POSSIBLE, "a shared directory (p9)"));
        return List.copyOf(obstacles);
    }
}

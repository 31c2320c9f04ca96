package io.systole.scheduler.facts.storage;

import io.systole.cib.status.DrbdReport;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The directories and devices that the cluster's storage resources provide, according to their parameters.
public final class StoragePaths {
    /// @param primitive the configured id of the resource that has the parameters
    /// @param resource the id by which constraints refer to it: its own, or its clone's
    public record Provider(String primitive, String resource) {}

    private record Mount(String directory, Provider provider) {}

    private record Devices(Pattern names, Provider provider) {}

    private final List<Mount> mounts = new ArrayList<>();
    private final List<Devices> devices = new ArrayList<>();

    /// @param host the host for which parameters are evaluated
    public StoragePaths(Inventory inventory, Optional<Node> host) {
        List<Primitive> storage =
                inventory.topLevel().stream()
                        .flatMap(it -> it.configuredPrimitives().stream())
                        .filter(it -> it.agent().isStorage())
                        .toList();
        var reports = new HashMap<String, DrbdReport>();
        for (Node node : inventory.nodes())
            node.attribute(DrbdReport.ATTRIBUTE).map(DrbdReport::parse).ifPresent(reports::putAll);
        // Only DRBD's own configuration has the numbers of its devices. On a host, links lead there
        // from the names.
        boolean ownsAllMinors =
                host.isEmpty() && storage.stream().filter(it -> it.agent().isDrbd()).count() == 1;
        for (Primitive it : storage) {
            var provider = new Provider(it.baseId(), it.constraintTarget().baseId());
            Map<String, String> parameters = inventory.parameters(it, host);
            UnaryOperator<String> value = name -> parameters.getOrDefault(name, "");
            String directory = directory(it.agent().type(), value);
            if (directory.matches("/+[^/].*")) mounts.add(new Mount(directory, provider));
            String names = devices(it.agent().type(), value);
            DrbdReport report = reports.get(value.apply("drbd_resource"));
            if (report != null && !report.minors().isEmpty())
                names +=
                        report.minors().stream()
                                .map(minor -> "|/dev/drbd" + Pattern.quote(minor))
                                .collect(Collectors.joining());
            else if (it.agent().isDrbd() && ownsAllMinors) names += "|/dev/drbd\\d+";
            if (!names.isEmpty()) devices.add(new Devices(Pattern.compile(names), provider));
        }
    }

    private static String directory(String agent, UnaryOperator<String> value) {
        if (agent.endsWith(".mount"))
            return "/"
                    + agent.replaceFirst("\\.mount$", "").replace('-', '/').replace("\\x2d", "-");
        return agent.equals("ZFS") ? "/" + value.apply("pool") : value.apply("directory");
    }

    /// Returns a pattern for the names of the agent's devices.
    private static String devices(String agent, UnaryOperator<String> value) {
        UnaryOperator<String> quoted = name -> Pattern.quote(value.apply(name));
        return switch (agent) {
            case "LVM-activate" -> volumes(value.apply("vgname"), value.apply("lvname"));
            case "LVM" -> volumes(value.apply("volgrpname"), "");
            case "drbd" ->
                    "/dev/drbd(/by-res/|_)%s(/\\d+)?".formatted(quoted.apply("drbd_resource"));
            case "iscsi" ->
                    "/dev/disk/by-path/.*-iscsi-%s-lun-.*".formatted(quoted.apply("target"));
            case "ZFS" -> "/dev/zvol/%s/.+".formatted(quoted.apply("pool"));
            case "rbd" ->
                    "/dev/rbd/%s/%s"
                            .formatted(
                                    value.apply("pool").isEmpty() ? "rbd" : quoted.apply("pool"),
                                    quoted.apply("name"));
            case "crypt" -> "/dev/mapper/" + quoted.apply("crypt_dev");
            case "Raid1" -> quoted.apply("raiddev");
            case "mdraid" -> quoted.apply("md_dev");
            default -> "";
        };
    }

    /// Returns a pattern for the device names of an LVM volume, or of all volumes of the group. The device mapper joins
    /// both names with a hyphen, and doubles the hyphens within them. So `vg--a-lv` is no volume of the group `vg`.
    private static String volumes(String group, String volume) {
        return "/dev/%s/%s|/dev/(mapper/|disk/by-id/dm-name-)%s-%s"
                .formatted(
                        Pattern.quote(group),
                        volume.isEmpty() ? ".+" : Pattern.quote(volume),
                        Pattern.quote(group.replace("-", "--")),
                        volume.isEmpty() ? "[^-].*" : Pattern.quote(volume.replace("-", "--")));
    }

    /// Returns the mount points, which may be symbolic links.
    public Stream<String> directories() {
        return mounts.stream().map(Mount::directory);
    }

    /// Returns the resources that provide a path; of nested file systems, the innermost.
    ///
    /// @param names gives all names of a path, first the one without links. A device is matched by any, but a link may lead out of a directory
    public List<Provider> providers(String path, Function<String, List<String>> names) {
        List<String> own = names.apply(path);
        var found = new ArrayList<Provider>();
        if (!devices.isEmpty() && own.stream().anyMatch(it -> it.startsWith("/dev/")))
            for (Devices it : devices)
                if (own.stream().anyMatch(it.names.asMatchPredicate())) found.add(it.provider);
        if (!found.isEmpty()) return found;
        String file = asDirectory(own.getFirst());
        int longest = 0;
        for (Mount it : mounts) {
            String directory = asDirectory(names.apply(it.directory).getFirst());
            if (directory.length() < longest || !file.startsWith(directory)) continue;
            if (directory.length() > longest) found.clear();
            longest = directory.length();
            found.add(it.provider);
        }
        return found;
    }

    /// Returns the path with one slash at its end, and no two in a row.
    public static String asDirectory(String path) {
        String directory = path + "/";
        return directory.contains("//") ? directory.replaceAll("/+", "/") : directory;
    }

    /// Whether a `Filesystem` with these parameters mounts what a server exports.
    public static boolean isNetworkMount(Map<String, String> parameters) {
        return parameters.getOrDefault("fstype", "").matches("nfs4?|cifs|smb.*|glusterfs|ceph");
    }
}

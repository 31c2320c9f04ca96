package io.systole.host.network;

import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.guest.definition.GuestNetwork;
import io.systole.control.guest.network.Uplink;
import io.systole.host.files.FileErrors;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the devices by which this host is attached to a guests' network. Their state is read each time, but their settings are
/// cached, because those take a program. Not thread-safe.
public final class NetworkDevices {
    /// A device on which test frames are sent and received.
    ///
    /// @param isPort whether it belongs to a bridge, which would not pass the frames on to this host
    record Outlet(int device, String address, int tag, boolean isPort) {}

    /// @param obstacle why no frames can be sent
    record Attachment(
            String label, Uplink uplink, List<Outlet> outlets, Optional<String> obstacle) {}

    private static final String FORWARDING = "3";
    private static final Pattern VID = Pattern.compile("VID: (\\d+)");
    private final Programs programs;
    private final Path root;
    private final Map<List<String>, List<String>> outputs = new HashMap<>();
    private final Map<GuestNetwork, Optional<GuestNetwork>> ofLibvirt = new HashMap<>();

    /// @param root the directory that holds `sys`, `proc` and `run`
    public NetworkDevices(Programs programs, Path root) {
        this.programs = programs;
        this.root = root;
    }

    /// Returns the network's name if all its uplinks are without a carrier.
    public Optional<String> withoutCarrier(GuestNetwork network) throws IOException {
        return find(network).filter(it -> it.uplink == Uplink.DOWN).map(Attachment::label);
    }

    /// Returns empty if the device is missing, or if libvirt routes or isolates the network.
    Optional<Attachment> find(GuestNetwork network) throws IOException {
        String name = network.name();
        if (network.kind() == GuestNetwork.Kind.NETWORK) {
            Optional<GuestNetwork> behind = resolve(network);
            return behind.isPresent() ? find(behind.get()) : Optional.empty();
        }
        if (!has(name, "ifindex")) {
            // Xen names a VLAN of Open vSwitch as `br0.100`.
            String[] parts = name.split("[.:]");
            return parts.length > 1
                            && parts[1].matches("\\d{1,4}")
                            && has(parts[0], "ifindex")
                            && !has(parts[0], "brif")
                            && network.kind() == GuestNetwork.Kind.BRIDGE
                    ? find(new GuestNetwork(network.kind(), parts[0], Integer.parseInt(parts[1])))
                    : Optional.empty();
        }
        if (network.kind() == GuestNetwork.Kind.INTERFACE)
            return Optional.of(
                    new Attachment(
                            label(network, List.of(name)),
                            uplink(List.of(name)),
                            List.of(outlet(name, name, 0)),
                            Optional.empty()));
        return Optional.of(has(name, "brif") ? linuxBridge(network) : openVSwitch(network));
    }

    private Optional<GuestNetwork> resolve(GuestNetwork network) throws IOException {
        Path file = root.resolve("run/libvirt/network", network.name() + ".xml");
        if (!ofLibvirt.containsKey(network) && FileErrors.exists(file)) {
            if (!(XmlTreeReader.parse(new StringReader(Files.readString(file)), "")
                    instanceof XmlTreeReader.Parsed.Tree(var status)))
                throw new IOException(file + " is not well-formed");
            ofLibvirt.put(network, network.resolvedBy(status.child("network").orElse(status)));
        }
        return ofLibvirt.getOrDefault(network, Optional.empty());
    }

    private Attachment linuxBridge(GuestNetwork network) throws IOException {
        String bridge = network.name();
        var ports = new ArrayList<String>();
        for (Path port : FileErrors.list(path(bridge, "brif")))
            if (isUplink(String.valueOf(port.getFileName())))
                ports.add(String.valueOf(port.getFileName()));
        var outlets = new ArrayList<Outlet>();
        if (!has(bridge, "bridge/vlan_filtering")
                || read(bridge, "bridge/vlan_filtering").equals("0"))
            outlets.add(outlet(bridge, bridge, network.vlan()));
        else {
            // The bridge itself is seldom a member of the guests' VLANs.
            int vlan =
                    network.vlan() > 0
                            ? network.vlan()
                            : Integer.parseInt(read(bridge, "bridge/default_pvid"));
            for (String port : List.copyOf(ports)) {
                Optional<String> membership =
                        output("bridge", "vlan", "show", "dev", port).stream()
                                .filter(it -> it.matches("\\S*\\s+" + vlan + "(\\s.*)?"))
                                .findFirst();
                if (membership.isEmpty()) ports.remove(port);
                else if (read(port, "brport/state").equals(FORWARDING))
                    outlets.add(
                            outlet(port, bridge, membership.get().contains("Untagged") ? 0 : vlan));
            }
        }
        return new Attachment(
                label(network, ports),
                ports.isEmpty() || isEnabled(bridge) ? uplink(ports) : Uplink.DOWN,
                outlets,
                Optional.empty());
    }

    /// Its internal, patch and tunnel ports have no carrier that would say anything.
    private Attachment openVSwitch(GuestNetwork network) throws IOException {
        String bridge = network.name();
        var ports = new ArrayList<String>();
        for (String port : output("ovs-vsctl", "--timeout=2", "list-ifaces", bridge))
            if (isUplink(port) && has(port, "master")) ports.add(port);
        return new Attachment(
                label(network, ports),
                ports.isEmpty() ? Uplink.UNKNOWN : uplink(ports),
                List.of(outlet(bridge, bridge, network.vlan())),
                isEnabled(bridge)
                        ? Optional.empty()
                        : Optional.of("test frames need `ip link set %s up`".formatted(bridge)));
    }

    /// The port of a guest may disappear at any time, so its presence is tested last.
    private boolean isUplink(String port) throws IOException {
        return !port.matches("vnet\\d+|vif\\d+\\.\\d+")
                && !has(port, "tun_flags")
                && has(port, "operstate");
    }

    /// A bond has a carrier while any of its links has, and a VLAN device while its parent has.
    private Uplink uplink(List<String> ports) throws IOException {
        for (String port : ports)
            if (read(port, "operstate").matches("up|unknown")) return Uplink.UP;
        return ports.isEmpty() ? Uplink.NONE : Uplink.DOWN;
    }

    private String label(GuestNetwork network, List<String> ports) throws IOException {
        for (String port : ports) {
            Path file = root.resolve("proc/net/vlan", port);
            Matcher id =
                    VID.matcher(
                            network.vlan() == 0 && FileErrors.exists(file)
                                    ? Files.readString(file)
                                    : "");
            if (id.find())
                return new GuestNetwork(
                                network.kind(), network.name(), Integer.parseInt(id.group(1)))
                        .describe();
        }
        return network.describe();
    }

    private Outlet outlet(String device, String owner, int tag) throws IOException {
        String address = read(owner, "address");
        if (address.length() != TestFrame.BROADCAST.length())
            throw new IOException(owner + " is no Ethernet device");
        return new Outlet(
                Integer.parseInt(read(device, "ifindex")), address, tag, !device.equals(owner));
    }

    /// The lowest flag is `IFF_UP`.
    private boolean isEnabled(String device) throws IOException {
        return (Long.decode(read(device, "flags")) & 1) != 0;
    }

    private Path path(String device, String file) {
        return root.resolve("sys/class/net", device, file);
    }

    private boolean has(String device, String file) throws IOException {
        return FileErrors.exists(path(device, file));
    }

    private String read(String device, String file) throws IOException {
        return Files.readString(path(device, file)).strip();
    }

    private List<String> output(String... words) throws IOException {
        List<String> command = List.of(words);
        try {
            if (!outputs.containsKey(command)) {
                Programs.Result result = programs.run(Duration.ofSeconds(3), command);
                if (result.exitCode() != 0)
                    throw new IOException("%s has failed: %s".formatted(words[0], result.errors()));
                outputs.put(command, result.output().lines().toList());
            }
            return outputs.getOrDefault(command, List.of());
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}

package io.systole.hosts.distribution;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.GuestNetwork;
import io.systole.host.network.NetworkDevices;
import io.systole.host.network.NetworkProber;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;

/// A program for a machine: `HOST PEER` keeps testing the networks of `/root/vm.xml`, and writes the results to `/run/HOST`.
public final class RepeatedNetworkProbe {
    private RepeatedNetworkProbe() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var networks = new LinkedHashMap<GuestNetwork, List<String>>();
        for (GuestNetwork it :
                ((Definition) Definition.ofGuest(Files.readString(Path.of("/root/vm.xml"))))
                        .networks()) networks.put(it, List.of("vm"));
        var prober = new NetworkProber();
        while (true)
            Files.write(
                    Path.of("/run", arguments[0]),
                    prober
                            .probe(
                                    new NodeName(arguments[0]),
                                    List.of(new NodeName(arguments[1])),
                                    networks,
                                    new NetworkDevices(Programs.ofThisHost(), Path.of("/")))
                            .stream()
                            .map(it ->
                                    "%s: %s %s%s"
                                            .formatted(
                                                    it.label(),
                                                    it.uplink(),
                                                    it.reached(),
                                                    it.error().orElse("")))
                            .toList());
    }
}

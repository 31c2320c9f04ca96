package io.systole.hosts.distribution;

import static java.util.stream.Collectors.joining;

import io.systole.hosts.ManualPage;
import io.systole.hosts.machine.Hosts;
import java.util.List;
import java.util.stream.Stream;

/// The commands of the manual's page "Set up a new cluster", for fewer hosts and with nobody at the keyboard.
final class NewClusterPage {
    private final List<String> absent;

    NewClusterPage(List<String> hosts) {
        absent = Stream.of("kvm1", "kvm2", "kvm3").filter(it -> !hosts.contains(it)).toList();
    }

    /// Returns the block that begins with these words.
    String block(String beginning) {
        String block =
                ManualPage.block("start/new-cluster.md", beginning)
                        .replace("passwd hacluster", "echo hacluster:secret | chpasswd")
                        .replace("-u hacluster", "-u hacluster -p secret --request-timeout=600")
                        // A busy machine may not answer for many seconds.
                        .replace("--start", "totem token=30000 --start")
                        .replace("--wait", "--wait=600")
                        // The simulated board does not answer ipmitool's question for its ciphers.
                        .replace("SECRET", "secret cipher=3")
                        .replace("10.0.0.11", Hosts.managementAddress(1))
                        .replace("10.0.0.12", Hosts.managementAddress(2));
        for (String host : absent)
            block =
                    block.lines()
                            .filter(line -> !line.contains("fence-" + host))
                            .map(line -> line.replaceAll(" " + host + "(\\(rw\\))?", ""))
                            .collect(joining("\n"));
        return block;
    }
}

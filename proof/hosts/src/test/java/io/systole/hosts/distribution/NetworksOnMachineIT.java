package io.systole.hosts.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Await;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// The network test with bonds, VLANs and Open vSwitch, which need a kernel with their drivers. Two network namespaces of one machine
/// are the hosts `a` and `b`, and no tested bridge has an address. This kernel has no firewall for libvirt's NAT.
@RealHosts
@EnabledIfSystemProperty(
        named = "it.test",
        matches = ".*Machine.*",
        disabledReason = "not requested: .ci/run machines runs it")
@ExtendWith(RealMachines.class)
class NetworksOnMachineIT {
    private static final String SETUP =
            """
            modprobe -a veth bridge bonding 8021q macvtap openvswitch
            ip netns attach a 1; ip netns add b; ip netns add switch
            for cable in 1 2 3 4 5 6 7; do
              [[ $cable == 3 ]] || { switch=s$cable; ip -n switch link add $switch up type bridge; }
              for host in a b; do ip -n switch link add $host$cable master $switch up type veth peer name e$cable netns $host; done
            done
            for host in a b; do ip -n $host -batch - <<END
            link add plain address 02:00:00:00:02:01 up type bridge
            link set e1 master plain up
            link add bonded up type bridge
            link add bond1 master bonded up type bond mode active-backup miimon 100
            link set e2 master bond1
            link set e3 master bond1
            link add tagged up type bridge
            link set e4 up
            link add link e4 name v4 master tagged up type vlan id 40
            link add aware up type bridge vlan_filtering 1
            link set e5 master aware up
            link set e6 up
            link add link e6 name macvtap6 up type macvtap mode bridge
            link add isolated up type bridge
            link set e7 up
            END
              bridge -n $host vlan add dev e5 vid 50-51
            done
            systemctl start openvswitch-switch; ovs-vsctl add-br ovs -- add-port ovs e7; ip link set ovs up
            ip -n b link add ovs up type bridge vlan_filtering 1; ip -n b link set e7 master ovs; bridge -n b vlan add dev e7 vid 70
            echo "<network><name>named</name><forward mode='bridge'/><bridge name='tagged'/></network>" >/root/named.xml
            echo "<network><name>routed</name><forward mode='open'/><dns enable='no'/><ip address='10.79.0.1' prefix='24'/></network>" >/root/routed.xml
            virsh net-create /root/named.xml; virsh net-create /root/routed.xml
            """;

    private static final String DOMAIN =
            """
            <domain><name>vm</name><memory>1024</memory><devices>
            <interface type='bridge'><source bridge='plain'/></interface>
            <interface type='bridge'><source bridge='bonded'/></interface>
            <interface type='network'><source network='named'/></interface>
            <interface type='network'><source network='routed'/></interface>
            <interface type='bridge'><source bridge='aware'/></interface>
            <interface type='bridge'><source bridge='aware'/><vlan trunk='yes'><tag id='50'/><tag id='51'/></vlan></interface>
            <interface type='direct'><source dev='e6' mode='bridge'/></interface>
            <interface type='bridge'><source bridge='isolated'/></interface>
            <interface type='bridge'><source bridge='ovs'/><virtualport type='openvswitch'/><vlan><tag id='70'/></vlan></interface>
            </devices></domain>
            """;

    private static final String RESULTS =
            """
            bridge plain: %s
            bridge bonded: %s
            bridge tagged (VLAN 40): %s
            bridge aware: %s
            bridge aware (VLAN 50): %s
            bridge aware (VLAN 51): %s
            interface e6: %s
            bridge isolated: NONE []
            bridge ovs (VLAN 70): %s\
            """;

    private static final String FINE = "UP [b]";
    private static final String SILENT = "UP []";
    private static final String DOWN = "DOWN []";

    @Test
    void eachKindOfNetworkPassesUntilItReallyFails() throws IOException {
        try (var cluster = MachineCluster.withoutPacemaker(NetworksOnMachineIT.class)) {
            Machine machine = cluster.host("kvm1");
            machine.install(Packages.systole());
            machine.run(SETUP);
            machine.write("/root/vm.xml", DOMAIN);
            String program = RepeatedNetworkProbe.class.getName();
            String file = program.replace('.', '/') + ".class";
            Files.createDirectories(cluster.shared().resolve(file).getParent());
            try (var code = getClass().getResourceAsStream("/" + file)) {
                Files.copy(code, cluster.shared().resolve(file));
            }
            for (String hosts : List.of("a b", "b a"))
                machine.run(
                        "systemd-run ip netns exec %c /usr/lib/systole/runtime/bin/java -Xint -XX:+UseSerialGC -Djdk.lang.Process.launchMechanism=FORK -cp /usr/lib/systole/lib/systole-operator.jar:/shared %s %s"
                                .formatted(hosts.charAt(0), program, hosts));
            expect(machine, RESULTS.replace("%s", FINE));

            // One link of the bond dies, the switch loses its VLANs, and this host loses one.
            machine.run(
                    "ip -n switch link set a2 down; bridge vlan del dev e5 vid 51; for it in s4 s5 s7; do ip -n switch link set $it type bridge vlan_filtering 1; done");
            expect(
                    machine,
                    RESULTS.formatted(FINE, FINE, SILENT, FINE, SILENT, "NONE []", FINE, SILENT));

            machine.run("for it in a{1..7}; do ip -n switch link set $it down; done");
            expect(machine, RESULTS.formatted(DOWN, DOWN, DOWN, DOWN, DOWN, "NONE []", DOWN, DOWN));
        }
    }

    private static void expect(Machine machine, String results) {
        if (!Await.atMost(
                Duration.ofMinutes(1),
                () -> machine.attempt("cat /run/a").output().strip().equals(results)))
            assertEquals(results, machine.run("cat /run/a"));
    }
}

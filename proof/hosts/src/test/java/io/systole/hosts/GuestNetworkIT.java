package io.systole.hosts;

import static io.systole.hosts.cluster.Await.pause;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Slow;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.database.BridgedCluster;
import io.systole.hosts.database.SwitchPort;
import io.systole.hosts.database.WebGuests;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Six web servers run on kvm1, while ports of the guests' switch fail. The judge is a client outside the hosts.
@Slow
@RealHosts({Software.GUESTS, Software.LIBVIRT, Software.SYSTEMD, Software.DPKG})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GuestNetworkIT {
    private static BridgedCluster hosts;
    private static Cluster cluster;
    private static WebGuests guests;

    @BeforeAll
    static void start() throws IOException {
        hosts =
                new BridgedCluster(
                        ClusterSetup.textbook("kvm1", "kvm2", "kvm3")
                                .withPackage(Packages.systole()));
        cluster = hosts.cluster();
        guests = new WebGuests(cluster, cluster.host("kvm1"), 6);
        check(guests.names().subList(0, 3));
    }

    @AfterAll
    static void end() throws IOException {
        if (hosts != null) hosts.close();
    }

    private static void check(List<String> vms) {
        vms.forEach(it -> cluster.host("kvm1").run(WebGuests.check(it) + " --restart"));
    }

    private static void port(SwitchPort state, String... names) throws Exception {
        for (String it : names) state.applyTo(cluster, cluster.host(it));
    }

    private static void expect(int exitCode, String arguments, String text) {
        Command result = cluster.host("kvm1").attempt("systole " + arguments);
        System.out.println("$ systole " + arguments + "\n" + result.output());
        assertEquals(exitCode, result.exitCode(), arguments);
        assertTrue(result.output().replaceAll("\\s+", " ").contains(text), text);
    }

    private static void assertAllOn(String host) {
        assertEquals("6", cluster.host(host).run("virsh list --name | grep -c web"));
    }

    @AfterEach
    void repair() throws Exception {
        for (Host it : cluster.hosts()) if (it.isOn()) port(SwitchPort.UP, it.name());
        assertEquals(List.of(), cluster.power().fencings());
    }

    @Order(1)
    @ParameterizedTest
    @CsvSource({
        "NO_CARRIER, its bridge lan has no uplink",
        "SILENT, test frames on its bridge lan get no answer"
    })
    void ofThreeHostsOnlyThoseWithTheNetworkGetVms(SwitchPort fault, String message)
            throws Exception {
        port(fault, "kvm2", "kvm3");
        expect(12, "drain kvm1", "to kvm3: " + message);
        expect(0, "status", "At risk");
        port(SwitchPort.UP, "kvm3");
        expect(0, "drain kvm1", "kvm1 is empty");
        assertAllOn("kvm3");
        port(SwitchPort.UP, "kvm2");
        refillAfter(fault, message);
    }

    private static void refillAfter(SwitchPort fault, String message) throws Exception {
        port(fault, "kvm1");
        expect(0, "undrain kvm1", "to kvm1: " + message);
        assertEquals("", cluster.host("kvm1").run("virsh list --name"));
        port(SwitchPort.UP, "kvm1");
        gather();
        assertEquals(Set.of(), guests.takeCutOff());
    }

    private static void gather() {
        String others = cluster.host("kvm3").isOn() ? "kvm2 kvm3" : "kvm2";
        cluster.host("kvm1").attempt("systole drain " + others);
        cluster.host("kvm1").run("systole undrain --stay " + others);
        assertAllOn("kvm1");
    }

    @Order(2)
    @Test
    void whenAllHostsLoseTheirUplinksNothingMoves() throws Exception {
        port(SwitchPort.NO_CARRIER, "kvm1", "kvm2", "kvm3");
        pause(Duration.ofSeconds(30));
        port(SwitchPort.UP, "kvm3", "kvm2", "kvm1");
        pause(Duration.ofSeconds(25));
        assertAllOn("kvm1");
        assertEquals(6, guests.takeCutOff().size());
    }

    @Order(3)
    @Test
    void whatAPortCutsOffMovesOn() throws Exception {
        check(guests.names().subList(3, 6));
        port(SwitchPort.HOST_ONLY, "kvm2");
        expect(14, "drain kvm1", "The migration to kvm2 has cut off");
        assertAllOn("kvm3");
        dismissAtMostTwo();
        expect(0, "undrain kvm1", "kvm1 is ready");
    }

    /// So many migrate at a time.
    private static void dismissAtMostTwo() {
        Set<String> cutOff = guests.takeCutOff();
        assertTrue(!cutOff.isEmpty() && cutOff.size() <= 2, cutOff::toString);
        cutOff.forEach(it -> cluster.host("kvm1").run("systole cleanup " + it));
        cluster.untilIdle();
    }

    @Order(4)
    @Test
    void withTwoHostsItComesBack() throws Exception {
        cluster.host("kvm3").run("systemctl stop pacemaker corosync");
        cluster.host("kvm3").cutPower();
        port(SwitchPort.HOST_ONLY, "kvm2");
        expect(12, "drain kvm1", "The migration to kvm2 has cut off");
        assertAllOn("kvm1");
        dismissAtMostTwo();
    }

    @Order(5)
    @ParameterizedTest
    @CsvSource({
        "NO_CARRIER, its bridge lan has no uplink",
        "SILENT, test frames on its bridge lan get no answer"
    })
    void ofTwoHostsNoneGetsVmsWithoutTheNetwork(SwitchPort fault, String message) throws Exception {
        port(fault, "kvm2");
        expect(12, "drain kvm1", "to kvm2: " + message);
        port(SwitchPort.UP, "kvm2");
        // The quorum needs it.
        expect(13, "drain kvm1", "kvm1 is empty");
        refillAfter(fault, message);
    }

    @Order(6)
    @Test
    void aGuestOfXlIsKeptFromAHostWithoutTheNetwork() throws Exception {
        cluster.add(ConfigurationPart.guest("domU"));
        cluster.host("kvm1").run("echo \"vif = [ 'bridge=lan' ]\" >>/shared/domU.cfg");
        String target = cluster.where("domU").equals("kvm1") ? "kvm2" : "kvm1";
        port(SwitchPort.SILENT, target);
        expect(12, "migrate domU " + target, "its bridge lan");
        port(SwitchPort.UP, target);
        expect(10, "migrate --plan domU " + target, "domU migrates live");
    }
}

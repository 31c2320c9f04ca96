package io.systole.hosts;

import static io.systole.hosts.cluster.Software.ANSIBLE;
import static io.systole.hosts.cluster.Software.DPKG;
import static io.systole.hosts.cluster.Software.GUESTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.cluster.Slow;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The Ansible role in the founding cluster. Ansible runs on one of its hosts.
@RealHosts({ANSIBLE, DPKG, GUESTS})
@Order(RealHosts.LONG)
class AnsibleRoleIT {
    /// The hosts' `ssh` has neither terminals nor sftp.
    private static final String SETTINGS =
            """
            [defaults]
            interpreter_python = /usr/bin/python3
            display_skipped_hosts = false
            timeout = 120
            [ssh_connection]
            ssh_args = -T
            usetty = false
            pipelining = true
            transfer_method = piped
            """;

    @Test
    void itInstallsAndSwitchesTheDcLast() throws IOException {
        playTwice(ClusterSetup.of("xen1", "xen2").scheduler(Scheduler.STOCK, "xen1", "xen2"));
    }

    @Test
    @Slow
    void itUpgradesAnEarlierVersion() throws IOException {
        playTwice(ClusterSetup.of("xen1", "xen2").withPackage(Packages.former()));
    }

    private static void playTwice(ClusterSetup setup) throws IOException {
        Path systole = Packages.systole();
        try (Cluster cluster = setup.withFencing().start()) {
            Host dc = cluster.coordinator();
            dc.run("crm_attribute --name scheduling-policy --delete");
            cluster.add(
                    ConfigurationPart.guest("domU1"),
                    ConfigurationPart.guest("domU2"),
                    ConfigurationPart.order("domU1", "domU2"));
            dc.receive(
                    Path.of(System.getProperty("systole.home"), "examples/ansible"),
                    "/opt/ansible");
            dc.receive(systole, "/opt/ansible/systole.deb");
            dc.write("/opt/ansible/ansible.cfg", SETTINGS);
            Host other = cluster.hosts().stream().filter(it -> it != dc).findFirst().orElseThrow();

            assertAFailureSparesTheDc(dc, other);

            String first = play(dc, other, "-e systole_policy=continuity", 0);
            assertTrue(
                    first.matches(
                            "(?s).*Install the Debian package[^\n]*\nchanged: .%s.*Install the Debian package[^\n]*\nchanged: .%s.*"
                                    .formatted(other, dc)),
                    first);
            cluster.untilIdle();
            String version = dc.run("dpkg-query --show --showformat '${Version}' systole");
            assertEquals("systole " + version, dc.run("systole --version"));
            String status = dc.run("systole scheduler status");
            assertTrue(status.contains("policy continuity"), status);
            assertEquals(2, status.lines().filter(it -> it.contains(version)).count(), status);

            List<String> before = state(cluster);
            String second = play(dc, other, "-e systole_policy=continuity", 0);
            assertEquals(
                    2, second.lines().filter(it -> it.contains(" changed=0 ")).count(), second);
            assertEquals(before, state(cluster));

            // The switch may have made the other host the DC.
            Host notDc = cluster.coordinator() == dc ? other : dc;
            play(dc, other, "-e systole_policy=pacemaker --limit " + notDc, 0);
            status = dc.run("systole scheduler status");
            assertTrue(status.contains("policy pacemaker"), status);
            assertEquals(List.of(1, 1), List.of(cluster.boots("domU1"), cluster.boots("domU2")));
            assertEquals(List.of(), cluster.power().fencings());
        }
    }

    private static void assertAFailureSparesTheDc(Host dc, Host other) throws IOException {
        String query = "dpkg-query --show systole || true";
        String before = dc.run(query);
        other.write("/etc/dpkg/dpkg.cfg.d/failure", "pre-invoke=/missing-hook\n");
        String output = play(dc, other, "", 2);
        assertTrue(output.contains("/missing-hook"), output);
        assertEquals(before, dc.run(query), output);
        other.run("rm /etc/dpkg/dpkg.cfg.d/failure");
    }

    /// The DC comes first in the inventory. On a busy machine this takes longer than `Host.run` would wait.
    private static String play(Host dc, Host other, String options, int exitCode)
            throws IOException {
        Process ansible =
                dc.start(
                        "bash",
                        "-c",
                        "cd /opt/ansible && LC_ALL=C.UTF-8 timeout 15m ansible-playbook -u root -i %s,%s install.yml -e systole_package=systole.deb %s </dev/null 2>&1"
                                .formatted(dc, other, options));
        String output = new String(ansible.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, ansible.onExit().join().exitValue(), output);
        return output;
    }

    private static List<String> state(Cluster cluster) {
        return cluster.hosts().stream()
                .map(it ->
                        it.run(
                                "pgrep -of '[s]ystole-schedulerd.jar'; cibadmin --query --scope configuration"))
                .toList();
    }
}

package io.systole.hosts;

import static io.systole.hosts.cluster.ConfigurationPart.dummy;
import static io.systole.hosts.cluster.ConfigurationPart.everywhere;
import static io.systole.hosts.cluster.Software.RPM;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Hosts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The RPM, with Debian's `rpm` and a stand-in for the package of Pacemaker.
@RealHosts({RPM, SYSTEMD})
class RpmIT {
    private static final String LIB = "/usr/lib/pacemaker";
    private static final String LIBEXEC = "/usr/libexec/pacemaker";
    private static final String OURS = "/usr/lib/systole/pacemaker-schedulerd";
    private static final String SWITCH = "/usr/lib/systole/switch-scheduler ";
    private static final String DAEMON = "pgrep -f '[s]ystole-schedulerd.jar'";

    @Test
    void systoleOutlastsUpgradesAndLeavesTheNewestSchedulerBehind() throws Exception {
        Path rpm = Packages.systoleRpm();
        try (var cluster =
                ClusterSetup.of("xen1", "xen2")
                        .scheduler(Scheduler.STOCK, "xen1", "xen2")
                        .withFencing()
                        .start()) {
            cluster.add(everywhere("storages", dummy("storage")));
            Host dc = cluster.coordinator();
            dc.run("crm_attribute --type crm_config --name scheduling-policy --delete");
            Host host = cluster.host(dc.name().equals("xen1") ? "xen2" : "xen1");
            var watch = cluster.watch();
            install(host, rpm);
            assertEquals("enabled", host.run("systemctl is-enabled systoled"));
            assertEquals(List.of("yes", "no"), signIns(host));
            // Fails unless the cache fits.
            host.run("SYSTOLE_JAVA_OPTS=-XX:AOTMode=on systole --version");
            host.run("systole scheduler use systole");
            String daemon = host.run(DAEMON);

            host.run("stand-in-rpm pacemaker 2 " + LIB);
            assertEquals(OURS, host.run("cat /tmp/restarted-with"));
            assertEquals(daemon, host.run(DAEMON));

            host.run("echo 'history-days = 7' >/etc/systole/systoled.toml");
            host.run("rpm --reinstall /tmp/systole.rpm");
            assertNotEquals(daemon, host.run("until " + DAEMON + "; do sleep 0.2; done"));
            assertEquals("history-days = 7", host.run("cat /etc/systole/systoled.toml"));
            assertEquals(List.of("yes", "no"), signIns(host));

            host.run("rpm --erase systole");
            assertEquals("version 2", host.run("tail -n1 " + LIB + "/pacemaker-schedulerd"));
            assertEquals("", host.run("rpm --verify pacemaker"));
            assertEquals("", host.attempt(DAEMON).output());
            cluster.untilIdle();
            assertEquals(List.of(), watch.operations("stop", "storage"));
            assertEquals(List.of(), watch.fencings());
        }
    }

    @Test
    void theChoiceOfTheSchedulerHoldsWhateverHappensToPacemakersPackage() throws Exception {
        Path rpm = Packages.systoleRpm();
        try (var hosts = Hosts.boot(List.of("alone"))) {
            Host host = hosts.named("alone");
            host.receive(
                    Path.of(RpmIT.class.getResource("/disk/usr/local/sbin").toURI()),
                    "/usr/local/sbin");
            host.run("chmod +x /usr/local/sbin/*");
            // As with Red Hat.
            host.run("cd /etc/pam.d; cat common-auth common-account >password-auth");
            install(host, rpm);
            assertTrue(host.run("cat /etc/pam.d/systole").contains("auth include password-auth"));
            assertEquals(List.of("yes", "no"), signIns(host));

            host.run("stand-in-rpm pacemaker 2 " + LIB);
            assertEquals("stock", host.run(SWITCH + "which"), "nobody has asked for Systole");

            host.run(SWITCH + "systole");
            host.run(
                    "rpm --reinstall --notriggers /tmp/stand-in.rpm; echo old >"
                            + LIB
                            + "/pacemaker-schedulerd.stock");
            host.run(SWITCH + "stock");
            assertEquals(
                    "", host.run("rpm --verify pacemaker"), "an outdated program is not put back");

            host.run(SWITCH + "systole");
            host.run("rpm --erase pacemaker; stand-in-rpm pacemaker 3 " + LIB);
            assertSystoleBeside("version 3", host, LIB);

            host.run("stand-in-rpm pacemaker 4 " + LIBEXEC);
            assertSystoleBeside("version 4", host, LIBEXEC);
            host.run("stand-in-rpm pacemaker 5 " + LIB);
            assertSystoleBeside("version 5", host, LIB);

            host.run("rpm --erase pacemaker; rpm --erase systole");
            assertEquals(
                    "",
                    host.run(
                            "ls -d /usr/lib*/pacemaker/*schedulerd* /usr/lib/systole /etc/systemd/system/*/systole* 2>/dev/null || true"));
        }
    }

    private static void install(Host host, Path rpm) {
        host.run("stand-in-rpm system && stand-in-rpm pacemaker 1 " + LIB);
        host.run("useradd --groups haclient anna && echo anna:secret | chpasswd");
        host.receive(rpm, "/tmp/systole.rpm");
        String reported = host.run("rpm --install /tmp/systole.rpm");
        assertTrue(reported.contains("Nothing has changed in the cluster"), reported);
        assertEquals("", host.run("rpm --verify systole"));
    }

    /// With the right password, and with a wrong one.
    private static List<String> signIns(Host host) {
        return host.run(
                        "for word in secret wrong; do printf 'anna\\n%s\\n' $word | /usr/lib/systole/check-password; done")
                .lines()
                .toList();
    }

    private static void assertSystoleBeside(String stock, Host host, String directory) {
        assertEquals(OURS, host.run("readlink -f " + directory + "/pacemaker-schedulerd"));
        assertEquals(stock, host.run("tail -n1 " + directory + "/pacemaker-schedulerd.stock"));
    }
}

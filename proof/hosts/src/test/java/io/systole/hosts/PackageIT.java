package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static io.systole.hosts.cluster.ConfigurationPart.service;
import static io.systole.hosts.cluster.Software.CURL;
import static io.systole.hosts.cluster.Software.DPKG;
import static io.systole.hosts.cluster.Software.GUESTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Needs;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.cluster.Slow;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Api;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Systole is installed in a running cluster of stock Pacemaker, and removed again.
@RealHosts(DPKG)
@Order(RealHosts.LONGEST)
class PackageIT {
    private static final String PROGRAM = "/usr/lib/pacemaker/pacemaker-schedulerd";
    private static final String DAEMON = "pgrep -f '[s]ystole-schedulerd.jar'";
    private static final String MODE = "crm_attribute --type crm_config --name maintenance-mode";
    private static final String OPTIONS = "cibadmin --query --scope crm_config";

    @TempDir Path directory = Path.of("");

    @Test
    @Needs({GUESTS, CURL})
    void fromInstallationToRemovalAgentsOnlyMonitor() throws Exception {
        Path systole = Packages.systole();
        try (var cluster =
                guests(
                        textbook()
                                .withDefaultSettings()
                                .scheduler(Scheduler.STOCK, "xen1", "xen2"))) {
            cluster.coordinator()
                    .run("crm_attribute --type crm_config --name scheduling-policy --delete");
            var watch = cluster.watch();
            int earlier = cluster.operations().size();
            for (Host host : cluster.hosts()) Packages.install(host, systole);
            assertEquals(List.of("stock", "stock"), schedulers(cluster));

            Host dc = cluster.coordinator();
            // As systemd does; these hosts have none.
            dc.run(
                    "install -d -o hacluster -g haclient -m 0750 /var/lib/systole; install -d -o hacluster /run/systole; setsid runuser -u hacluster /usr/lib/systole/systoled </dev/null >/var/log/systoled.log 2>&1 &");
            assertAnswer(12, "comes last", dc.attempt("systole scheduler use systole"));
            assertAnswer(
                    0,
                    "decides the same",
                    other(cluster, dc).attempt("systole scheduler use systole"));
            assertEquals(12, dc.attempt("systole scheduler policy continuity").exitCode());
            dc.attempt("systole scheduler use systole").expectSuccess();
            dc.run("systole scheduler policy continuity");
            assertEquals(List.of("systole", "systole"), schedulers(cluster));
            cluster.untilIdle();
            Api api = Api.ofThisHost(dc);
            until("the API answers", () -> api.call("GET", "/v1/session", "").succeeded());
            assertTrue(api.get("/v1/state").contains("\"policy\":\"continuity\""));
            String history = dc.run("systole history");
            assertTrue(history.startsWith("Nothing was moved"), history);

            allPartsNameOneVersion(dc, api);
            answersNeedNoJava(dc);
            aReportIsReadAndHasNoSecret(cluster, dc);
            restartOnAllHostsAtOnce(cluster);
            killExchanges(cluster);
            upgradeAndRemove(cluster, systole);
            assertUndisturbed(cluster, watch, earlier);
        }
    }

    /// The earlier version decides from the first boot on, for its own exchange may not have been harmless.
    @Test
    @Needs(GUESTS)
    @Slow
    void inAnUpgradeFromAnEarlierVersionAgentsOnlyMonitor() throws Exception {
        Path systole = Packages.systole();
        try (var cluster = guests(textbook().withPackage(Packages.former()))) {
            var watch = cluster.watch();
            int earlier = cluster.operations().size();
            upgradeAndRemove(cluster, systole);
            assertUndisturbed(cluster, watch, earlier);
        }
    }

    private static void allPartsNameOneVersion(Host host, Api api) {
        String version = host.run("dpkg-query --show --showformat '${Version}' systole");
        for (String text :
                List.of(
                        host.run("systole --version"),
                        host.run("systole scheduler status"),
                        api.get("/v1/session"),
                        api.get("/metrics"))) assertTrue(text.contains(version), text);
        until(
                "systoled publishes its version",
                () ->
                        host.attempt("attrd_updater --query --name systole-version")
                                .output()
                                .contains(version));
    }

    /// With an unknown option Java can't start, so the launcher must have answered. With the property Java does not ask the daemon.
    private static void answersNeedNoJava(Host host) {
        String withoutJava = "TZ=Asia/Tokyo JAVA_TOOL_OPTIONS=-XX:Unknown systole ";
        String withoutDaemon =
                "TZ=Asia/Tokyo SYSTOLE_JAVA_OPTS=-Dsystole.daemon.slow=true systole ";
        for (String question :
                List.of("status", "why vm1", "why vm1 -o json", "why-not vm1 xen2", "__names all"))
            // The reports of a new daemon may arrive between the two.
            until(
                    "both answer `%s` alike".formatted(question),
                    () -> {
                        Command quick = host.attempt(withoutJava + question);
                        return quick.succeeded()
                                && quick.output().equals(host.run(withoutDaemon + question));
                    });
        assertAnswer(66, "vm1", host.attempt("systole why vm"));
        assertAnswer(
                77,
                "haclient",
                host.attempt(
                        "setpriv --reuid nobody --regid nogroup --clear-groups systole status"));
        assertAnswer(74, "could not be written", host.attempt(withoutJava + "status >/dev/full"));
    }

    /// The device is disabled, so that no agent starts.
    private static void aReportIsReadAndHasNoSecret(Cluster cluster, Host dc) {
        String device =
                "<primitive id=\"spare\" class=\"stonith\" type=\"fence_ipmilan\">"
                        + "<instance_attributes id=\"login\"><nvpair id=\"password\" name=\"password\" value=\"planted-secret\"/></instance_attributes>"
                        + "<meta_attributes id=\"off\"><nvpair id=\"role\" name=\"target-role\" value=\"Stopped\"/></meta_attributes></primitive>";
        dc.run("cibadmin --create --scope resources --xml-text '%s'".formatted(device));
        cluster.untilIdle();
        dc.run("systole report /tmp/report.tar.gz");
        String files = dc.run("tar -tf /tmp/report.tar.gz");
        for (String part : List.of("cib.xml", "reports.json", "scheduler.log", "pengine/pe-"))
            assertTrue(files.contains(part), files);
        assertEquals("0", dc.run("zcat /tmp/report.tar.gz | grep -ac planted-secret || true"));
        assertAnswer(0, "spare", dc.attempt("systole simulate /tmp/report.tar.gz"));
        dc.run("systole review /tmp/report.tar.gz");
    }

    /// Each exchange notes when it asks for the state of a controller or changes a cluster option.
    private static void restartOnAllHostsAtOnce(Cluster cluster) {
        for (Host host : cluster.hosts()) {
            host.run("mkdir -p /opt/noting");
            host.write(
                    "/opt/noting/timeout",
                    """
                    #!/bin/sh
                    case $2 in crmadmin | crm_attribute) uname -n >>/shared/exchanges ;; esac
                    exec /usr/bin/timeout "$@"
                    """);
        }
        String restart =
                "chmod +x /opt/noting/timeout; PATH=/opt/noting:$PATH /usr/lib/systole/switch-scheduler restart";
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            cluster.hosts().stream()
                    .map(host -> CompletableFuture.runAsync(() -> host.run(restart), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        assertEquals(
                "xen1\nxen2",
                cluster.coordinator().run("uniq /shared/exchanges | sort"),
                "one after the other");
    }

    private static void killExchanges(Cluster cluster) {
        Host dc = cluster.coordinator();
        killExchange(dc, "maintenance-mode --update TRUE");
        dc.run(MODE + " --update true; systole scheduler finish");
        assertEquals("true", dc.run(MODE + " --query --quiet"), "an administrator's mode stays");
        dc.run(MODE + " --update false");

        killExchange(dc, "transient_attributes");
        dc.run("systole scheduler finish");
        assertEquals("false", dc.run(MODE + " --query --quiet"));
        dc.run(MODE + " --delete");

        String odd = "crm_attribute --lifetime reboot --name odd";
        dc.run(odd + " --update \"it's <a> & b\"");
        killExchange(dc, "attrd_updater --refresh");
        // As if the attribute daemon had forgotten it, too.
        dc.run("attrd_updater --name odd --delete");
        assertAnswer(
                11,
                "ssh %s systole scheduler finish".formatted(dc),
                other(cluster, dc).attempt("systole doctor"));
        assertAnswer(0, "is not finished", dc.attempt("systole scheduler use systole"));
        assertEquals("it's <a> & b", dc.run(odd + " --query --quiet"));

        // The upgrade finds this one.
        killExchange(cluster.coordinator(), "systole-exchange --delete");
    }

    /// Kills the command with all its children when it is about to call a tool with these words.
    private static void killExchange(Host dc, String words) {
        dc.run("mkdir -p /opt/killing");
        dc.write(
                "/opt/killing/timeout",
                """
                #!/bin/sh
                case "$*" in *"%s"*) kill -KILL 0 ;; esac
                exec /usr/bin/timeout "$@"
                """
                        .formatted(words));
        var killed =
                dc.attempt(
                        "chmod +x /opt/killing/timeout; PATH=/opt/killing:$PATH setsid --wait systole scheduler restart");
        assertTrue(dc.run(OPTIONS).contains("systole-exchange"), killed.output());
    }

    /// Upgrade and removal each meet the DC once.
    private static void upgradeAndRemove(Cluster cluster, Path systole) {
        cluster.untilIdle();
        Host dc = cluster.coordinator();
        for (Host host : List.of(other(cluster, dc), dc)) {
            String old = host.run(DAEMON);
            Packages.install(host, systole);
            assertNotEquals(old, host.run(DAEMON), "the new version runs");
        }
        until("both report", () -> schedulers(cluster).equals(List.of("systole", "systole")));

        dc = cluster.coordinator();
        assertEquals(12, dc.attempt("systole scheduler use stock").exitCode());
        dc.attempt("systole scheduler use stock --yes").expectSuccess();
        other(cluster, dc).attempt("dpkg --no-triggers --purge systole").expectSuccess();
        assertAnswer(
                0, "Pacemaker's own scheduler decides", dc.attempt("systole scheduler status"));
        dc.attempt("dpkg --no-triggers --purge systole").expectSuccess();
    }

    private static void assertUndisturbed(Cluster cluster, ServiceWatch watch, int earlier) {
        cluster.untilIdle();
        assertEquals(
                List.of(),
                cluster.operations().stream()
                        .skip(earlier)
                        .filter(it -> !List.of("monitor", "probe").contains(it.action()))
                        .toList());
        assertEquals(List.of(), watch.interruptions());
        assertEquals(List.of(), watch.fencings());
        String options = cluster.coordinator().run(OPTIONS);
        assertFalse(
                options.contains("maintenance-mode") || options.contains("systole-exchange"),
                options);
        for (Host host : cluster.hosts()) {
            assertEquals("", host.attempt(DAEMON).output());
            assertEquals(
                    "",
                    host.attempt("grep 'started Systole again' /var/log/pacemaker/pacemaker.log")
                            .output());
        }
    }

    private static void assertAnswer(int exitCode, String words, Command answer) {
        assertEquals(exitCode, answer.exitCode(), answer.output());
        assertTrue(answer.output().contains(words), answer.output());
    }

    private static ClusterSetup textbook() {
        return ClusterSetup.textbook("xen1", "xen2")
                .withGroupThatCannotMigrate()
                .withPromotableClone();
    }

    private static Cluster guests(ClusterSetup setup) {
        var cluster = setup.start();
        cluster.add(guest("vm1"), guest("vm2"), order("vm1", "vm2"));
        assertTrue(cluster.operations().stream().anyMatch(it -> it.action().equals("promote")));
        return cluster;
    }

    @Test
    void nothingIsEndedOrRemovedWhereThatWouldDoHarm() throws Exception {
        try (var cluster = ClusterSetup.of("xen1").withPackage(Packages.systole()).start()) {
            Host host = cluster.coordinator();
            cluster.add(service("web"));
            String daemon = host.run(DAEMON);

            // A stand-in has the setting: if this test failed, the real one would reset the
            // machine.
            assertAnswer(
                    0,
                    "PCMK_fail_fast",
                    host.attempt(
                            "cp /bin/sleep /opt/pacemakerd; PCMK_fail_fast=yes /opt/pacemakerd 300 & trap \"kill $!\" EXIT; systole scheduler restart"));

            host.run(
                    "crm_resource --resource web --meta --set-parameter on-drain --parameter-value stay");
            cluster.standby(host);
            cluster.untilIdle();
            assertAnswer(
                    1,
                    "web would be stopped on xen1",
                    host.attempt("dpkg --no-triggers --remove systole"));
            assertAnswer(12, "standby", host.attempt("systole scheduler policy pacemaker"));

            assertEquals(daemon, host.run(DAEMON));
            assertTrue(isSystole(host));
            assertEquals("xen1", cluster.where("web"));
        }
    }

    @Test
    void bothPackagesCanBeUpgradedAndRemovedInAnyOrder() throws Exception {
        Path systole = Packages.systole();
        Path pacemaker = Packages.pacemaker(directory);
        try (var cluster = stockCluster()) {
            Host host = other(cluster, cluster.coordinator());
            Packages.install(host, systole);
            host.attempt("systole scheduler use systole").expectSuccess();

            Packages.install(host, pacemaker);
            assertTrue(isSystole(host), "an upgrade of Pacemaker keeps Systole as the scheduler");

            host.run("dpkg --remove systole");
            assertFalse(isSystole(host), "Pacemaker's own scheduler is back");
            assertEquals("0", host.run("dpkg --verify pacemaker | grep -c schedulerd || true"));
            cluster.untilComplete();

            Packages.install(host, systole);
            host.attempt("systole scheduler use systole").expectSuccess();
            host.run("dpkg --remove --force-depends pacemaker");
            Packages.install(host, pacemaker);
            assertTrue(
                    isSystole(host),
                    "a new installation of Pacemaker keeps Systole as the scheduler");

            // With systemd, the removal of its package does this.
            host.run("pkill pacemakerd; while pidof pacemakerd; do sleep 0.2; done");
            host.run("dpkg --remove --force-depends pacemaker");
            host.run("dpkg --purge systole");
            assertEquals(
                    "", host.run("ls -d " + PROGRAM + "* /usr/lib/systole 2>/dev/null || true"));
        }
    }

    private static Cluster stockCluster() {
        return ClusterSetup.of("xen1", "xen2")
                .scheduler(Scheduler.STOCK, "xen1", "xen2")
                .withFencing()
                .start();
    }

    private static Host other(Cluster cluster, Host host) {
        return cluster.hosts().stream().filter(it -> it != host).findFirst().orElseThrow();
    }

    private static boolean isSystole(Host host) {
        return host.run("readlink -f " + PROGRAM).startsWith("/usr/lib/systole/");
    }

    /// The scheduler of each host, according to `systole scheduler status`.
    private static List<String> schedulers(Cluster cluster) {
        return cluster.hosts()
                .getFirst()
                .run(
                        "systole scheduler status -o json | sed -n 's/.*\"scheduler\": \"\\(.*\\)\".*/\\1/p'")
                .lines()
                .toList();
    }
}

package io.systole.hosts.distribution;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.CURL;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.IPMI;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Machine;
import io.systole.hosts.machine.PowerSwitch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// The founding story on real Xen, with the package and `systoled`: two guests, of which one depends on the other, answer a client
/// through the maintenance of both hosts and through migrations that go wrong, and come back after a host's loss. Each test begins where the
/// one before has ended. Each host needs a core.
@RealHosts({GUESTS, IPMI, CURL})
@EnabledIfSystemProperty(
        named = "it.test",
        matches = ".*\\bXenIT\\b.*",
        disabledReason = "not requested: .ci/run xen runs it")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class XenIT {
    private static final Pattern PROGRESS =
            Pattern.compile("domU1 .*migrating to xen2 .* [1-9]\\d? %");

    private static final Pattern UNHEALTHY = Pattern.compile("\\A.*domU1.* unhealthy");

    private static XenCluster cluster;
    private static Machine xen1;
    private static Machine xen2;
    private static XenGuest domU1;
    private static XenGuest domU2;
    private static List<String> lostHosts = List.of();

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(
                Machine.Image.XEN.isMade(), "Xen machines need an image: run .ci/run xen as root");
        Path systole = Packages.systole();
        cluster = new XenCluster();
        cluster.boot(systole, List.of("domU1", "domU2", "domU3", "domU4"));
        xen1 = cluster.host("xen1");
        xen2 = cluster.host("xen2");
        domU1 = XenGuest.startByXl(cluster, "domU1", xen1);
        // As in the manual, its file stays behind.
        domU2 = XenGuest.startByXl(cluster, "domU2", xen1);
        xen1.run("xl migrate domU2 xen2");
        cluster.startCluster();
    }

    @AfterAll
    static void end() throws IOException {
        if (cluster != null) cluster.close();
    }

    @AfterEach
    void onlyALostHostWasFenced() {
        cluster.endThrottle(xen2);
        assertEquals(
                lostHosts, cluster.fencings().stream().map(PowerSwitch.Fencing::host).toList());
    }

    @Test
    @Order(1)
    void runningGuestsAreAddedMadeDependentAndChecked() {
        cluster.systole(xen1, "add domU1 domU2");
        cluster.allowForEmulation();
        cluster.systole(xen2, "depend domU2 --on domU1");
        assertSays("passes on xen1", cluster.systole(xen1, "check domU1 " + domU1.url()));
        assertRun(Map.of(domU1, xen1, domU2, xen2));
    }

    @Test
    @Order(2)
    void theRegularCheckNoticesAGuestThatDoesNotAnswer() {
        String link = "ip link set vif$(xl domid domU1).0 ";
        xen1.run(link + "down");
        try {
            cluster.until("status names domU1", () -> UNHEALTHY.matcher(status(xen2)).find());
        } finally {
            xen1.run(link + "up");
        }
        cluster.until("the report has ended", () -> !UNHEALTHY.matcher(status(xen2)).find());
        domU1.untilAnswers();
        domU1.forgetSilence();
        assertRun(Map.of(domU1, xen1, domU2, xen2));
    }

    @Test
    @Order(3)
    void aMigrationShowsItsProgressAndIsCancelled() {
        cluster.throttle(xen1, xen2);
        cluster.systole(xen1, "drain xen1 --no-wait");
        untilDomU1IsReceived();
        try {
            until(
                    "status shows the progress",
                    Duration.ofSeconds(20),
                    Duration.ofMinutes(2),
                    () -> PROGRESS.matcher(cluster.systole(xen2, "status")).find());
        } finally {
            cluster.systole(xen2, "cancel domU1");
        }
        cluster.until("xen2 has only its own guest", () -> domains(xen2).equals(Set.of("domU2")));
        assertRun(Map.of(domU1, xen1, domU2, xen2));
    }

    @Test
    @Order(4)
    void aDrainWhoseReceiverIsKilledEndsByItself() {
        cluster.throttle(xen1, xen2);
        cluster.systole(xen1, "drain xen1 --no-wait");
        untilDomU1IsReceived();
        String removal = "Removed the domain domU1--incoming";
        long before = cluster.log(xen2).lines().filter(it -> it.contains(removal)).count();
        xen2.run("pkill -KILL --full 'bin/xl [m]igrate-receive'");
        cluster.endThrottle(xen2);

        cluster.until(
                "systoled has removed the leftover",
                () ->
                        cluster.log(xen2).lines().filter(it -> it.contains(removal)).count()
                                > before);
        cluster.until("xen1 is empty", () -> domains(xen1).isEmpty());
        cluster.systole(xen1, "wait");
        assertRun(Map.of(domU1, xen2, domU2, xen2));
    }

    @Test
    @Order(5)
    void theFirstHostIsRefilled() {
        cluster.systole(xen1, "undrain xen1");
        assertRun(Map.of(domU1, xen1, domU2, xen2));
    }

    @Test
    @Order(6)
    void theSecondHostIsDrainedAndRefilled() {
        cluster.systole(xen2, "drain xen2");
        assertRun(Map.of(domU1, xen1, domU2, xen1));
        cluster.systole(xen2, "undrain xen2");
        assertRun(Map.of(domU1, xen1, domU2, xen2));
    }

    @Test
    @Order(7)
    void guestsOfLibvirtOutlastADrain() {
        // They would migrate, too, which takes minutes.
        cluster.systole(xen1, "stop domU1 --yes");
        cluster.onEachHost(host -> host.run("systemctl start libvirtd"));
        XenGuest domU3 = XenGuest.startByLibvirt(cluster, "domU3", xen1);
        XenGuest domU4 = XenGuest.startByLibvirt(cluster, "domU4", xen2);
        cluster.systole(xen1, "add domU3 domU4");
        cluster.allowForEmulation();
        cluster.systole(xen2, "depend domU4 --on domU3");
        cluster.systole(xen1, "drain xen1");
        assertRun(Map.of(domU3, xen2, domU4, xen2));

        for (String vm : List.of("domU4", "domU3")) cluster.systole(xen1, "stop " + vm + " --yes");
        cluster.systole(xen1, "undrain xen1");
        cluster.systole(xen1, "start domU1");
        domU1.untilBooted();
        domU2.untilBooted();
    }

    @Test
    @Order(8)
    void aLostHostIsFencedAndTheDependantFollowsItsGuest() {
        Machine lost = domains(xen1).contains("domU1") ? xen1 : xen2;
        Machine other = lost == xen1 ? xen2 : xen1;
        lostHosts = List.of(lost.name());
        // Its guest still writes to the shared disk.
        lost.hardware().unplug();

        until(
                lost + " is fenced",
                Duration.ofSeconds(1),
                Duration.ofMinutes(20),
                () -> {
                    boolean isStarted = domU1.hasBootedAgain();
                    boolean isOn = lost.isOn();
                    assertFalse(isStarted && isOn, "domU1 runs twice");
                    return !isOn;
                });
        cluster.note(lost + " is fenced");
        domU1.untilBooted();
        assertFalse(domU2.hasBootedAgain(), "domU2 has not waited until domU1 answers");
        domU2.untilBooted();
        cluster.systole(other, "wait");
        assertRun(Map.of(domU1, other, domU2, other));
    }

    private static String status(Machine host) {
        String status = host.attempt("systole status").output();
        assertTrue(status.contains("xen1"), status);
        return status;
    }

    private static void untilDomU1IsReceived() {
        cluster.until("xen2 receives domU1", () -> domains(xen2).contains("domU1--incoming"));
    }

    /// By the account of the guests, of Xen and of Pacemaker. No other domain may exist.
    private static void assertRun(Map<XenGuest, Machine> places) {
        cluster.onEachHost(host ->
                assertEquals(
                        places.keySet().stream()
                                .filter(guest -> host.equals(places.get(guest)))
                                .map(XenGuest::toString)
                                .collect(toSet()),
                        domains(host),
                        "the domains on " + host));
        String status = places.values().iterator().next().run("crm_mon --one-shot");
        places.forEach((guest, host) -> {
            guest.assertUninterrupted();
            assertTrue(
                    Pattern.compile(guest + "\\s.*Started " + host).matcher(status).find(), status);
        });
        assertFalse(status.contains("FAILED"), status);
        cluster.note("no guest has rebooted: " + places);
    }

    private static Set<String> domains(Machine host) {
        return host.run("xl list")
                .lines()
                .skip(1)
                .map(line -> line.substring(0, line.indexOf(' ')))
                .filter(name -> !name.equals("Domain-0"))
                .collect(toSet());
    }

    private static void assertSays(String expected, String answer) {
        assertTrue(answer.contains(expected), answer);
    }
}

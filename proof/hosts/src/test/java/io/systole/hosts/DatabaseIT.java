package io.systole.hosts;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Slow;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.cluster.Wave;
import io.systole.hosts.database.BridgedCluster;
import io.systole.hosts.database.DatabaseClient;
import io.systole.hosts.database.DatabaseGuest;
import io.systole.hosts.database.RepeatedCheck;
import io.systole.hosts.database.SwitchPort;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.CommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A real database and its application, under the package with its default settings. The judge is a client outside the hosts.
/// With `-Dsystole.database.timed=true`, on an idle machine, the promised times are asserted, too.
@RealHosts({
    Software.GUESTS,
    Software.LIBVIRT,
    Software.SYSTEMD,
    Software.DPKG,
    Software.FUSE,
    Software.MARIADB
})
@Order(RealHosts.LONGEST)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings(
        "NullAway.Init") // The first test starts the cluster, so that each can be skipped.
class DatabaseIT {
    /// Longer than a restart would take to begin.
    private static final Duration SPELL = Duration.ofSeconds(85);

    private static BridgedCluster hosts;
    private static Cluster cluster;
    private static DatabaseGuest db;
    private static DatabaseClient client;

    @BeforeEach
    void start() throws IOException {
        DatabaseGuest.assumeMade();
        if (cluster != null) return;
        hosts =
                new BridgedCluster(
                        ClusterSetup.textbook("kvm1", "kvm2", "kvm3")
                                .withPackage(Packages.systole())
                                .withDefaultSettings());
        cluster = hosts.cluster();
        Host host = cluster.host("kvm2");
        db = new DatabaseGuest(cluster);
        db.startOn(host);
        client = new DatabaseClient(cluster);
        host.run("make-guest app && virsh define /shared/app.xml && virsh start app");
        cluster.ban("front", host);

        client.untilAnswered();
    }

    @AfterAll
    static void end() throws IOException {
        if (client != null) client.close();
        if (hosts != null) hosts.close();
    }

    private static String systole(String arguments) {
        return cluster.hosts().stream()
                .filter(Host::isOn)
                .findFirst()
                .orElseThrow()
                .run("systole " + arguments);
    }

    private static void untilStatus(String words) {
        for (Host host : cluster.hosts())
            try {
                until(
                        words,
                        Duration.ofSeconds(1),
                        () ->
                                host.attempt("systole status")
                                        .output()
                                        .split("\n", 2)[0]
                                        .contains(words));
            } catch (AssertionError e) {
                throw new AssertionError(
                        e.getMessage()
                                + "\n"
                                + systole("status; attrd_updater -QA -n systole-services"),
                        e);
            }
    }

    private static void measured(String what, long seconds, int promised) {
        System.out.printf("%s: %d s (promised: %d s)%n", what, seconds, promised);
        if (Boolean.getBoolean("systole.database.timed")) assertTrue(seconds <= promised, what);
    }

    private static long since(Instant time) {
        return Duration.between(time, Instant.now()).toSeconds();
    }

    private static void untilWell() throws IOException {
        client.untilAnswered();
        until(
                "two hosts see the service up",
                Duration.ofSeconds(1),
                () ->
                        cluster.host("kvm1")
                                        .attempt("attrd_updater -QA -n systole-services")
                                        .output()
                                        .split("pass db", -1)
                                        .length
                                > 2);
        untilStatus("Protected");
        assertEquals(List.of(), client.lostRows());
    }

    @Wave
    @Test
    @Order(1)
    void theStoryOfTheReadmeRunsAsItIsPrintedOverOneConnection() throws Exception {
        var watch = cluster.watch();
        String readme = Files.readString(Path.of(System.getProperty("systole.home"), "README.md"));
        int begin = readme.indexOf("systole add db app");
        for (String step :
                readme.substring(begin, readme.indexOf("```", begin)).split("(?m)^\\$ ")) {
            String output = cluster.host("kvm1").run(step.lines().findFirst().orElseThrow());
            for (String line : step.lines().skip(1).filter(it -> !it.contains("…")).toList())
                assertTrue(
                        output.contains(line.replaceFirst(" to kvm[13]$", "")),
                        line + " is not in:\n" + output);
        }
        assertEquals("", cluster.host("kvm2").run("virsh list --name"));
        systole("undrain kvm2");
        for (String vm : List.of("db", "app"))
            assertEquals("running", cluster.host("kvm2").run("virsh domstate " + vm));
        untilWell();
        assertEquals(1, client.connections());
        assertEquals(1, db.boots());
        assertEquals(List.of(), watch.interruptionsOfGuests());
        assertEquals(List.of(), watch.fencings());
        assertEquals(List.of(), cluster.failures());
    }

    @Test
    @Order(2)
    void aHostThatLosesItsUplinkIsLeftOverTheSameConnection() throws Exception {
        Host host = db.host();
        var watch = cluster.watch();
        // TCP doubles its pauses while it gets no answer.
        client.setPatience(Duration.ofMinutes(5));
        SwitchPort.NO_CARRIER.applyTo(cluster, host);
        Instant failed = Instant.now();
        try {
            until(
                    "it migrates",
                    Duration.ofMillis(500),
                    () ->
                            host.attempt("cibadmin -Q | grep -q db_migrate_to_0").succeeded()
                                    || db.host() != host);
            measured("the migration begins", since(failed), 20);
            client.untilAnswered();
            cluster.untilIdle();
            Command back = host.attempt("systole migrate db " + host);
            assertEquals(12, back.exitCode(), back.output());
            assertTrue(back.output().contains("its bridge lan has no uplink"), back.output());
        } finally {
            SwitchPort.UP.applyTo(cluster, host);
        }
        untilWell();
        client.setPatience(DatabaseClient.USUAL_PATIENCE);
        assertTrue(systole("history db").contains("its bridge lan has no uplink"));
        assertNotEquals(host, db.host());
        assertEquals(1, client.connections());
        assertEquals(List.of(), watch.interruptionsOfGuests());
    }

    @Test
    @Order(3)
    void aPanickedGuestIsRestartedAndItsApplicationWaitsForIt() throws Exception {
        // This application ignores a request to shut down, and on a busy machine the database boots
        // for minutes.
        cluster.host("kvm1").run("crm_resource --meta -r app -p on-change -v keep");
        cluster.setParameter("app", "force_stop", "true");
        systole("check db --timeout 10m");
        untilWell();
        Host host = db.host();
        String id = host.run("virsh domid db");
        // Once the guest agent has answered, libvirt waits for it without a limit.
        host.run("virsh domtime db");
        db.panic();
        Instant failed = Instant.now();
        untilStatus("db is unhealthy");
        measured("a panic is in the status of each host", since(failed), 60);
        until(
                "it has a new domain",
                Duration.ofSeconds(1),
                Duration.ofMinutes(8),
                () -> host.attempt("virsh domid db").output().matches("(?!" + id + "$)\\d+"));
        measured("the guest boots again", since(failed), 100);
        until(
                "the application boots",
                Duration.ofMillis(200),
                Duration.ofMinutes(10),
                () -> cluster.boots("app") == 2);
        assertEquals(List.of(), client.lostRows(), "the database answers by then");
        untilWell();
        assertEquals(2, db.boots());
        assertTrue(
                host.run("journalctl -u systoled")
                        .contains("db was powered off without a shutdown"));
        String history = systole("history db; systole history db --summary");
        System.out.println(history);
        Matcher reported =
                Pattern.compile("(?s).*the service of db was down for (\\d+) s.*").matcher(history);
        assertTrue(reported.matches(), history);
        measured(
                "the reported downtime differs from the client's",
                Math.abs(
                        Long.parseLong(reported.group(1))
                                - client.longestWaitAfter(failed).seconds()),
                20);
    }

    @Slow
    @Order(4)
    @ParameterizedTest
    @CsvSource({
        "killall -STOP mariadbd, killall -CONT mariadbd",
        "killall mariadbd, start-database"
    })
    void aFrozenOrStoppedServerIsReported(String fault, String repair) throws Exception {
        systole("check db --no-restart");
        db.run(fault);
        Instant failed = Instant.now();
        untilStatus("db is unhealthy");
        measured("`%s` is in the status of each host".formatted(fault), since(failed), 60);
        db.run(repair);
        untilWell();
        systole("check db --restart");
    }

    @Slow
    @Order(5)
    @ParameterizedTest
    @CsvSource({
        "suspend, resume, it is paused",
        "domfsfreeze, domfsthaw, its file systems are frozen"
    })
    void aGuestThatIsSuspendedOrFrozenIsNotRestarted(String begin, String end, String reason)
            throws Exception {
        int boots = db.boots();
        // Otherwise the server answers a login even without its disk.
        db.run("killall -STOP mariadbd");
        pause(Duration.ofSeconds(1));
        db.host().run("virsh %s db".formatted(begin));
        pause(SPELL);
        untilStatus("It is not restarted, because " + reason);
        assertTrue(
                db.host()
                        .run("journalctl -u systoled")
                        .contains("db is not restarted, because " + reason));
        db.host().run("virsh %s db".formatted(end));
        db.run("killall -CONT mariadbd");
        calmDown();
        assertEquals(boots, db.boots());
    }

    /// After so many failures the report would stay for five minutes.
    private static void calmDown() throws IOException {
        client.untilAnswered();
        systole("check db --pause 1h; sleep 2; systole check db --pause 0");
        untilWell();
    }

    @Slow
    @Order(6)
    @Test
    void aSlowRebootFromWithinIsLeftAloneAlsoByANewDaemon() throws Exception {
        int boots = db.boots();
        Host host = db.host();
        db.run(
                "echo 'rm /data/at-boot; until [ -e /run/go ]; do sleep 1; done' >/data/at-boot; sync; reboot -f");
        for (int round = 0; round < 2; round++) {
            if (round == 1) host.run("systemctl restart systoled");
            pause(SPELL);
            untilStatus("not known to have passed since its boot");
        }
        db.run("touch /run/go");
        calmDown();
        assertEquals(boots + 1, db.boots());
    }

    @Slow
    @Order(7)
    @Test
    void aHardRestartLosesNoAcknowledgedRow() throws Exception {
        int boots = db.boots();
        Host host = db.host();
        db.panic();
        Instant began = Instant.now();
        systole("restart db --hard --yes");
        assertTrue(
                host.run("journalctl -u systoled --since @" + began.getEpochSecond())
                        .contains("db was powered off"));
        untilWell();
        assertEquals(boots + 1, db.boots());
    }

    @Slow
    @Order(8)
    @Test
    void theLossOfEachOtherHostRestartsNothing() throws Exception {
        int boots = db.boots();
        Host own = db.host();
        for (Host host : cluster.hosts())
            if (host != own) {
                host.cutPower();
                until(host + " is back", host::isOn);
                cluster.untilComplete();
                untilWell();
            }
        assertEquals(boots, db.boots());
    }

    @Slow
    @Order(9)
    @Test
    void aGuestThatIsSilentDuringASlowMigrationIsNotRestarted() throws Exception {
        int boots = db.boots();
        Host source = db.host();
        db.run("killall -STOP mariadbd");
        source.run("virsh migrate-setspeed db 1");
        systole("drain %s --no-wait".formatted(source));
        pause(SPELL);
        untilStatus("It is not restarted, because it is migrating");
        db.run("killall -CONT mariadbd");
        source.run("virsh migrate-setspeed db 1000");
        cluster.untilIdle();
        systole("check db --pause 1h; systole undrain " + source);
        calmDown();
        assertEquals(boots, db.boots());
    }

    @Slow
    @Order(10)
    @Test
    void anApplicationIsNotRestartedWhileOnlyItsDatabaseIsDown() throws Exception {
        int boots = cluster.boots("app");
        systole("check db --no-restart; systole check app mysql://db.example --restart; sleep 15");
        db.run("killall mariadbd");
        pause(SPELL);
        untilStatus("app is unhealthy, too");
        db.run("start-database");
        calmDown();
        systole("check app --remove; systole check db --restart");
        assertEquals(boots, cluster.boots("app"));
    }

    @Slow
    @Order(11)
    @Test
    void aSilentGuestAgentIsReported() throws Exception {
        systole("check db agent --no-restart; sleep 15");
        db.run("killall -STOP qemu-ga");
        untilStatus("db is unhealthy");
        db.run("killall -CONT qemu-ga");
        untilStatus("Protected");
        systole("check db mysql://db.example --restart");
        untilWell();
    }

    /// Starts the guest anew, with its definition changed by `sed`.
    private static void startWith(String edit) throws IOException {
        cluster.host("kvm1")
                .run("sed '%s' $(crm_resource -r db -g config) >/root/db.xml".formatted(edit));
        systole("edit db --file /root/db.xml --yes && systole start db");
        untilWell();
    }

    @Slow
    @Order(12)
    @Test
    void aGuestOnHungStorageIsNotRestarted() throws Exception {
        systole("stop db --yes");
        for (Host host : cluster.hosts()) host.run("mount-nas");
        cluster.host("kvm1").run("install -o nobody -m 666 /vms/disk /shared/nas");
        startWith("s|/vms/disk|/nas/disk|");
        int boots = db.boots();
        Host host = db.host();
        db.run("killall -STOP mariadbd");
        host.run("kill -STOP $(cat /run/nas.pid)");
        try {
            pause(SPELL);
            untilStatus("It is not restarted, because its storage does not answer");
        } finally {
            host.run("kill -CONT $(cat /run/nas.pid)");
        }
        db.run("killall -CONT mariadbd");
        calmDown();
        assertEquals(boots, db.boots());
    }

    @Slow
    @Order(13)
    @Test
    void aServiceThatFailsAfterEachBootIsRestartedThreeTimes() throws Exception {
        // A new check, for which the earlier restarts don't count.
        systole(
                "check db --remove; systole check db mysql://db.example --restart-after 20s --timeout 10m");
        int boots = db.boots();
        for (int round = 1; round <= 4; round++) {
            client.untilAnswered();
            pause(Duration.ofSeconds(20));
            db.run("killall mariadbd");
            int expected = boots + Math.min(round, 3);
            until("it boots", () -> db.boots() == expected);
        }
        untilStatus("it was restarted 3 times within an hour");
        pause(Duration.ofSeconds(40));
        assertEquals(boots + 3, db.boots());
        db.run("start-database");
        client.untilAnswered();
        systole("check db --remove; systole check db mysql://db.example --timeout 10m");
        untilWell();
    }

    @Slow
    @Order(14)
    @Test
    void withThePanicDeviceThatDoctorSuggestsAPanicIsRecoveredInSeconds() throws Exception {
        assertTrue(systole("doctor || true").contains("pvpanic"));
        systole("stop db --yes");
        startWith("s|</devices>|<panic model=\"isa\"/>&|");
        assertFalse(systole("doctor || true").contains("pvpanic"));
        int boots = db.boots();
        db.panic();
        Instant failed = Instant.now();
        until("it boots", () -> db.boots() == boots + 1);
        measured("the kernel runs again", since(failed), 40);
        untilWell();
    }

    /// MariaDB counts no errors of its own machine, so this takes a guest.
    @Slow
    @Order(15)
    @Test
    void aThousandChecksDoNotGetAHostBlockedButPlainConnectionsDo() {
        var repeat = CommandLine.of(RepeatedCheck.class, cluster.host("kvm1"));
        assertEquals("{PASSED=1000}", repeat.type("1000 mysql://db.example").output());
        repeat.type("150 tcp://db.example:3306");
        assertEquals("{DEGRADED=1}", repeat.type("1 mysql://db.example").output());
    }
}

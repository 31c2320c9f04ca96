package io.systole.hosts.distribution;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.distribution.MachineCluster.POLL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.ManualPage;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.machine.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// Follows the manual's page "Two hosts with DRBD", with LINBIT's agent and a guest that counts on its disk. `DrbdReaderTest` and
/// `ReplicatedStorageTest` have doubles with the states and scores that are asserted here.
@RealHosts({Software.GUESTS, Software.IPMI})
@EnabledIfSystemProperty(
        named = "it.test",
        matches = ".*Machine.*",
        disabledReason = "not requested: .ci/run machines runs it")
@ExtendWith(RealMachines.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DrbdOnMachinesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final String NOT_CONNECTED =
            "kvm1 has the only current data of db-disk, because kvm2 is not connected";

    private static MachineCluster cluster;
    private static Machine kvm1;
    private static Machine kvm2;
    private static MachineGuest db;

    @BeforeAll
    static void start() throws IOException {
        cluster = MachineCluster.withoutStorage(DrbdOnMachinesIT.class);
        kvm1 = cluster.host("kvm1");
        kvm2 = cluster.host("kvm2");
        kvm1.run(cluster.page().block("pcs stonith update"));
        Path systole = Packages.systole();
        cluster.onEachHost(host -> {
            host.install(systole);
            host.run(
                    "modprobe brd rd_nr=1 rd_size=8192; ip address add 10.0.1.${HOSTNAME#kvm}/24 dev vec0");
            host.run(block("apt install"));
        });
        boolean isFirstDc = kvm1.run("crmadmin --dc_lookup").contains("kvm1");
        for (Machine host : isFirstDc ? List.of(kvm2, kvm1) : List.of(kvm1, kvm2))
            host.run("systole scheduler use systole");
        kvm1.run("systole scheduler policy continuity");
        kvm1.run(block("drbdadm wait-connect"));
        cluster.extendTimeouts();
        untilBothArePrimary();
        db = MachineGuest.startOnDevice(cluster, "writer-db", kvm1, "/dev/drbd0");
        kvm1.run(block("systole add").replace(" db", " " + db + " --param force_stop=true"));
        cluster.extendTimeouts();
    }

    /// A busy machine may not answer for many seconds.
    private static String block(String beginning) {
        return ManualPage.block("start/drbd.md", beginning)
                .replace("/dev/vg/db", "/dev/ram0")
                .replace("db.pid", "writer-db.pid")
                .replace("protocol C;", "protocol C; ping-timeout 100;")
                .replace("--wait", "--wait=600");
    }

    @AfterAll
    static void end() throws IOException {
        if (cluster != null) cluster.close();
    }

    @Test
    @Order(1)
    void bothHostsAreDrainedInTurnAndTheRunWaitsForTheResync() {
        cluster.untilProtected();
        kvm1.write(
                "/root/work",
                "[ $1 = kvm2 ] || ssh kvm2 'virsh domstate %s && drbdadm pause-sync db'"
                        .formatted(db));
        kvm1.run(
                "systemd-run sh -c \"COLUMNS=500 systole maintenance run kvm1 kvm2 --yes --work 'sh /root/work {}' >/shared/run.log 2>&1; echo ended \\$? >>/shared/run.log\"");
        until(
                "the run waits",
                POLL,
                PATIENCE,
                () -> log().matches("(?s).*(until kvm1 has caught up|ended ).*"));
        untilScores("10", "10000");
        pause(Duration.ofSeconds(20));
        assertFalse(kvm2.run("crm_mon --one-shot").contains("standby"), log());
        db.assertRuns(kvm2, 1);
        keepState("resync");
        kvm2.run("drbdadm resume-sync db");
        until("the run ends", POLL, PATIENCE, () -> log().contains("ended "));
        assertTrue(log().endsWith("ended 0"), log());
        db.assertRuns(kvm1, 1);
        untilBothArePrimary();
    }

    @Test
    @Order(2)
    void aCutLinkIsReportedAndTheGuestGoesOn() {
        cutLinkAndTryToDrain();
        until(
                "kvm2 is demoted",
                POLL,
                PATIENCE,
                () -> kvm2.run("drbdadm role db").startsWith("Secondary"));
        db.assertRuns(kvm1, 1);
        keepState("fenced");
        kvm2.run("ip route del blackhole 10.0.1.1");
        untilBothArePrimary();
    }

    @Test
    @Order(3)
    void withoutFencingNoScoreShowsItAndThePageEndsTheSplitBrain() {
        setFencing("dont-care");
        cutLinkAndTryToDrain();
        untilScores("10000", "10000");
        assertTrue(report(kvm1).endsWith(" ahead"), report(kvm1));
        assertFalse(report(kvm2).endsWith(" ahead"), report(kvm2));
        keepState("cut");
        assertTrue(
                kvm1.attempt("systole doctor")
                        .output()
                        .contains("DRBD's fencing is not set up for db-disk"));
        kvm2.run("ip route del blackhole 10.0.1.1");
        cluster.untilSays("status", it -> it.contains("split brain"));
        keepState("split");
        kvm2.run(block("pcs resource ban"));
        untilBothArePrimary();
        setFencing("resource-and-stonith");
        db.assertRuns(kvm1, 1);
        assertEquals(List.of(), cluster.fencings());
    }

    @Test
    @Order(4)
    void theLossOfItsHostCostsNoWrite() {
        cluster.saveLogs();
        kvm1.hardware().cutPower();
        until("the guest runs again", POLL, PATIENCE, () -> db.host() == kvm2);
        db.assertRuns(kvm2, 2);
    }

    private static void cutLinkAndTryToDrain() {
        kvm2.run("ip route add blackhole 10.0.1.1");
        until(
                "status reports it",
                POLL,
                Duration.ofMinutes(1),
                () -> kvm1.attempt("systole status").output().contains(NOT_CONNECTED));
        var drain = kvm1.attempt("systole drain kvm1 --yes --force");
        assertEquals(12, drain.exitCode(), drain.output());
        assertTrue(drain.output().contains(NOT_CONNECTED), drain.output());
    }

    private static String report(Machine host) {
        return host.run(
                        "crm_attribute --quiet --type status --node $HOSTNAME --name '#systole-drbd' --query")
                .strip();
    }

    private static void setFencing(String policy) {
        cluster.onEachHost(it ->
                it.run(
                        "sed -i 's/fencing [a-z-]*/fencing %s/' /etc/drbd.d/db.res; drbdadm adjust db"
                                .formatted(policy)));
    }

    private static void untilBothArePrimary() {
        until(
                "both are current primaries",
                POLL,
                () ->
                        kvm1.run("cat /proc/drbd")
                                .contains("cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate"));
        untilScores("10000", "10000");
    }

    /// Saves what the doubles imitate with the test's records.
    private static void keepState(String name) {
        cluster.onEachHost(it ->
                it.run(
                        "{ drbdsetup events2 --now --statistics all; drbdsetup show all; drbdadm dump-xml all; } >/shared/drbd-%s-$HOSTNAME"
                                .formatted(name)));
    }

    private static String log() {
        return kvm1.hardware().attempt("cat /shared/run.log").output();
    }

    private static void untilScores(String first, String second) {
        until(
                "the scores are %s and %s".formatted(first, second),
                POLL,
                () -> {
                    String scores =
                            kvm1.attempt("attrd_updater --name master-db-disk --query --all")
                                    .output();
                    return scores.contains("\"kvm1\" value=\"%s\"".formatted(first))
                            && scores.contains("\"kvm2\" value=\"%s\"".formatted(second));
                });
    }
}

package io.systole.host.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.systole.cib.status.FailedCheck;
import io.systole.host.StandIns;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The package's script as it checks a service for the agents. The operations have so little time that it makes one attempt.
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ServiceCheckTest {
    private static final String META = "OCF_RESKEY_CRM_meta_";
    private static final Map<String, String> START = Map.of(META + "name", "start");
    private static final Map<String, String> SHORT_START =
            Map.of(META + "name", "start", META + "service_wait", "background");
    private static final Map<String, String> ARRIVAL = Map.of(META + "migrate_source", "kvm1");
    private static final Map<String, String> MONITOR = Map.of(META + "interval", "10000");
    private static final List<String> PASSES = List.of("0");

    @TempDir private Path directory;
    private final Map<String, String> parameters = new HashMap<>();
    private int port;
    private HelperStandIn helper;

    @AfterEach
    void end() throws IOException {
        if (helper != null) helper.close();
    }

    @BeforeEach
    void setUpHost() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/bin/ps")), "the script needs ps: apt install procps");
        var host = new StandIns(directory);
        host.program("agent", "exec setsid --wait sh \"$@\"");
        host.program("logger", "echo \"$*\" >%s/syslog".formatted(directory));
        host.program(
                "cibadmin",
                """
                cd %s
                case $* in *migrate_from*) cat arrival || exit 105; exit ;; *systole-starting-db*) cat starting; exit ;; esac
                echo '<primitive id="db"><meta_attributes>'
                for name in service-check service-check-interval service-check-timeout service-check-paused-until systole-unhealthy; do
                    [ ! -e $name ] || printf '<nvpair id="x" name="%%s" value="%%s"/>\\n' $name "$(sed 's/&/\\&amp;/g; s/"/\\&quot;/g' $name)"
                done
                echo '</meta_attributes></primitive>'
                """
                        .formatted(directory));
        host.program(
                "crm_resource",
                "cd %s; case $4 in --set*) printf %%s \"$7\" >$5 ;; --delete*) rm $5 ;; *) cat $5 ;; esac"
                        .formatted(directory));
        host.program(
                "attrd_updater",
                "cd %s; case $3 in --update) echo $4 >starting ;; --delete) rm -f starting ;; esac"
                        .formatted(directory));
        helper = new HelperStandIn(directory);
        guest(7, "");
        parameters.put(
                "OCF_RESKEY_config",
                host.file("db.xml", "<domain>\n<name>db</name>\n</domain>\n").toString());
        try (var free = listen()) {
            port = free.getLocalPort();
        }
        file("service-check", "tcp://127.0.0.1:" + port);
    }

    private ServerSocket listen() throws IOException {
        return new ServerSocket(port, 5, InetAddress.getLoopbackAddress());
    }

    private void guest(int id, String answers) throws IOException {
        new StandIns(directory)
                .program(
                        "virsh",
                        "case $* in *domid*) echo %d; echo ;; %s esac".formatted(id, answers));
    }

    private void file(String name, String text) throws IOException {
        new StandIns(directory).file(name, text);
    }

    private List<String> call(Map<String, String> operation) throws Exception {
        var environment = new HashMap<>(parameters);
        environment.putAll(
                Map.of(
                        "OCF_RESOURCE_INSTANCE",
                        "db",
                        "HA_RSCTMP",
                        directory.toString(),
                        META + "on_node",
                        "kvm2",
                        META + "timeout",
                        "9000"));
        environment.putAll(operation);
        return new StandIns(directory).run(directory + "/agent", "check-guest", "", environment);
    }

    /// Empty text if the VM is not reported.
    private String report() throws IOException {
        Path note = directory.resolve("systole-unhealthy");
        return Files.exists(note)
                ? FailedCheck.parse("db", Files.readString(note))
                        .orElseThrow()
                        .because()
                        .replace(":" + port, ":PORT")
                : "";
    }

    /// Within an agent, Pacemaker 2.1.5 answers `--all` with the value of the agent's own host.
    @Test
    void anArrivalWaitsUntilItsSourceHasReachedTheService() throws Exception {
        file("service-check-interval", "10s");
        new StandIns(directory)
                .program(
                        "attrd_updater",
                        """
                        cd %s; echo >>queries
                        [ $(wc -l <queries) -lt 3 ] && stage=HELD || stage=REACHED
                        case $* in
                            *'--node kvm1'*) echo "name=\\"x\\" host=\\"kvm1\\" value=\\"beat 0|watch db %d $stage false\\"" ;;
                            *) echo 'name="x" host="kvm2" value="beat 0"' ;;
                        esac
                        """
                                .formatted(directory, Instant.now().getEpochSecond() + 120));
        try (var _ = listen()) {
            assertEquals(
                    PASSES,
                    call(Map.of(META + "migrate_source", "kvm1", META + "timeout", "120000")));
        }
        assertEquals(3, Files.readAllLines(directory.resolve("queries")).size());
    }

    @Test
    void aFailureFailsNoOperationAndIsReportedUntilTheCheckPasses() throws Exception {
        assertEquals(PASSES, call(Map.of()));
        assertEquals("", report(), "a probe checks nothing");
        assertEquals(PASSES, call(START));
        assertEquals(
                "its check has failed after its start on kvm2 (tcp://127.0.0.1:PORT: Connection refused)",
                report());
        assertEquals(PASSES, call(ARRIVAL));
        assertEquals(PASSES, call(MONITOR));
        assertTrue(
                report().startsWith("its check has failed after its start"),
                "no migration is blamed for it");
        try (var _ = listen()) {
            assertEquals(PASSES, call(MONITOR));
        }
        assertEquals("", report());
        assertEquals(PASSES, call(MONITOR));
        assertEquals("", report(), "an ordinary monitor checks nothing");
    }

    private boolean isAwaited() {
        return Files.exists(directory.resolve("starting"));
    }

    private void untilTheWaitEnds() throws InterruptedException {
        for (int i = 0; i < 600 && isAwaited(); i++) Thread.sleep(100);
        assertFalse(isAwaited());
    }

    @Test
    void aStartEndsAtOnceAndItsServiceIsAwaitedInTheBackground() throws Exception {
        assertEquals(PASSES, call(SHORT_START));
        assertEquals(PASSES, call(MONITOR));
        assertTrue(isAwaited());
        assertEquals("", report(), "it is too early for a report");
        try (var _ = listen()) {
            untilTheWaitEnds();
        }
        assertEquals(PASSES, call(MONITOR));
        assertEquals("", report());
    }

    @Test
    void aServiceThatDoesNotAnswerInTimeIsReportedBeforeTheWaitEnds() throws Exception {
        file("service-check-timeout", "2s");
        call(SHORT_START);
        untilTheWaitEnds();
        assertTrue(report().startsWith("its check has failed after its start"), report());
    }

    @Test
    void theWaitEndsWithoutAReportIfTheGuestIsStopped() throws Exception {
        call(SHORT_START);
        new StandIns(directory).program("virsh", "echo -");
        untilTheWaitEnds();
        assertEquals("", report());
    }

    @Test
    void aMonitorEndsTheWaitOfAScriptThatWasKilled() throws Exception {
        file("systole-check-db", "7 starting 1000");
        file("starting", "1005");
        assertEquals(PASSES, call(MONITOR));
        assertFalse(isAwaited());
        assertTrue(report().startsWith("its check has failed after its start"), report());
    }

    @Test
    void theStartItselfWaitsIfTheAttributeCanNotBeSet() throws Exception {
        new StandIns(directory).program("attrd_updater", "exit 1");
        assertEquals(PASSES, call(SHORT_START));
        assertTrue(report().startsWith("its check has failed after its start"), report());
    }

    @Test
    void aRestartNeedsItsOptionAndAFailureAfterAMigration() throws Exception {
        file("on-migration-check-fail", "restart");
        call(START);
        assertEquals(PASSES, call(MONITOR));
        Files.delete(directory.resolve("systole-unhealthy"));
        assertEquals(PASSES, call(ARRIVAL));
        assertEquals("1", call(MONITOR).getLast());
        Files.delete(directory.resolve("systole-unhealthy"));
        assertEquals(PASSES, call(MONITOR));
        assertEquals("", report(), "a dismissed report stays away");
    }

    @Test
    void aCheckOnRequestKeepsAnEarlierFailureAndEndsItIfItPasses() throws Exception {
        file("config", directory + "/db.xml");
        call(ARRIVAL);
        var host = new StandIns(directory);
        host.program("agent", "exec sh \"$1\" now db");
        host.program(
                "crm_resource",
                "cd %s; case $3$4 in *--delete*) rm $5 ;; --get*) cat $4 ;; *) exit 1 ;; esac"
                        .formatted(directory));
        assertEquals("failed", call(Map.of()).getFirst());
        assertTrue(report().contains("after its migration"), report());
        try (var _ = listen()) {
            assertEquals("passed", call(Map.of()).getFirst());
        }
        assertEquals("", report());
    }

    @Test
    void underXenByLibvirtTheGuestAgentIsNotAsked() throws Exception {
        parameters.put("OCF_RESKEY_hypervisor", "xen:///system");
        guest(7, "*) exit 1 ;;");
        file("service-check", "agent");
        call(START);
        assertTrue(report().contains("a Xen guest has no QEMU guest agent"), report());
    }

    @Test
    void theCheckAfterAMigrationByXlDoesNotStartLibvirt() throws Exception {
        var host = new StandIns(directory);
        parameters.put("OCF_RESKEY_xmfile", host.file("db.cfg", "name = \"db\"\n").toString());
        host.program("virsh", "touch %s/started; exit 1".formatted(directory));
        assertEquals(
                List.of("not checked: a Xen guest has no QEMU guest agent", "0"),
                call(Map.of("OCF_CHECK_LEVEL", "20")));
        assertFalse(Files.exists(directory.resolve("started")));
    }

    @Test
    void aXenGuestIsCheckedByItsFirstMonitor() throws Exception {
        parameters.clear();
        parameters.put(
                "OCF_RESKEY_xmfile",
                new StandIns(directory).file("db.cfg", "name = \"pg\"\n").toString());
        new StandIns(directory)
                .program("xl", "[ \"$*\" = 'list pg' ] && printf 'Name ID Mem\\npg 4 512\\n'");
        file("arrival", "<lrm_rsc_op operation=\"migrate_from\" last-rc-change=\"99999999999\"/>");
        assertEquals(PASSES, call(MONITOR));
        assertTrue(report().startsWith("its check has failed after its migration"), report());
    }

    private void hasMigratedAMinuteAgo() throws IOException {
        file("on-migration-check-fail", "restart");
        file(
                "arrival",
                "<lrm_rsc_op operation=\"migrate_from\" last-rc-change=\"%d\"/>"
                        .formatted(Instant.now().getEpochSecond() - 60));
    }

    @Test
    void aGuestThatRebootsSoonAfterItsMigrationIsNotRestarted() throws Exception {
        hasMigratedAMinuteAgo();
        try (var _ = listen()) {
            call(MONITOR);
        }
        guest(8, "");
        assertEquals(PASSES, call(MONITOR));
        assertTrue(report().startsWith("its check has failed on kvm2"), report());
    }

    @Test
    void aCheckThatIsSetSoonAfterAMigrationRestartsNothing() throws Exception {
        hasMigratedAMinuteAgo();
        call(Map.of(META + "change_check", "1"));
        assertEquals(PASSES, call(MONITOR));
        assertTrue(report().startsWith("its check has failed on kvm2"), report());
    }

    @Test
    void aGuestThatReturnsToAHostIsCheckedAsAnArrival() throws Exception {
        hasMigratedAMinuteAgo();
        file("systole-check-db", "3 passed");
        Files.setLastModifiedTime(
                directory.resolve("systole-check-db"),
                FileTime.from(Instant.now().minusSeconds(90)));
        assertEquals("1", call(MONITOR).getLast());
    }

    @Test
    void onlyA2xxPasses() throws Exception {

        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext(
                "/",
                it -> {
                    it.sendResponseHeaders(
                            it.getRequestURI().getQuery().equals("a=[1]&b=$(id)") ? 204 : 302, -1);
                    it.close();
                });
        server.start();
        try {
            file("service-check", "http://127.0.0.1:%d/?a".formatted(port));
            call(ARRIVAL);
            assertTrue(report().endsWith("(http://127.0.0.1:PORT/: HTTP status 302)"), report());
            file("service-check", "http://127.0.0.1:%d/?a=[1]&b=$(id)".formatted(port));
            call(ARRIVAL);
            assertEquals("", report());
        } finally {
            server.stop(0);
        }
    }

    @Test
    void theOutputOfAProgramInTheGuestStaysText() throws Exception {
        String output =
                Base64.getEncoder()
                        .encodeToString(
                                "no \"db\"\n\033[2J$(id)\n".getBytes(StandardCharsets.UTF_8));
        guest(
                7,
                "*guest-exec-status*) echo '{\"return\":{\"exitcode\":3,\"err-data\":\"%s\",\"exited\":true}}' ;; *guest-exec*) echo '{\"return\":{\"pid\":7}}' ;;"
                        .formatted(output));
        file("service-check", "agent:/bin/up");
        call(ARRIVAL);
        assertTrue(
                report().endsWith(
                                "(/bin/up in the guest has failed with exit code 3: no \"db\" ?[2J$(id))"),
                report());
    }

    @Test
    void aCheckThatCannotRunIsNoPassAndRestartsNothing() throws Exception {
        guest(7, "*guest-exec*) echo 'error: Command guest-exec has been disabled'; exit 1 ;;");
        file("service-check", "agent:/bin/up");
        file("on-migration-check-fail", "restart");
        assertEquals(PASSES, call(ARRIVAL));
        assertEquals(PASSES, call(MONITOR));
        assertEquals(
                "its check could not run after its migration to kvm2 (guest-exec is disabled)",
                report());
    }

    @Test
    void aClusterThatDoesNotAnswerFailsNoOperationAndTheCheckIsRepeated() throws Exception {
        String answering = Files.readString(directory.resolve("cibadmin"));
        new StandIns(directory).program("cibadmin", "exec sleep 600");
        assertEquals(PASSES, call(Map.of(META + "interval", "10000", META + "timeout", "1999")));
        assertTrue(Files.readString(directory.resolve("syslog")).contains("was not completed"));
        file("cibadmin", answering);
        call(MONITOR);
        assertFalse(report().isEmpty());
    }

    @Test
    void aFaultOfTheHelperFailsNoOperationAndTheCheckIsRepeated() throws Exception {
        var host = new StandIns(directory);
        host.program("helper", "exit 1");
        assertEquals(PASSES, call(START));
        assertEquals("", report());
        helper.install();
        assertEquals(PASSES, call(MONITOR));
        assertFalse(report().isEmpty());
    }

    @Test
    void aXenGuestWithoutANameIsNamedLikeItsResource() throws Exception {
        var host = new StandIns(directory);
        parameters.clear();
        parameters.put("OCF_RESKEY_xmfile", host.file("db.cfg", "").toString());
        host.program("xl", "[ \"$*\" = 'list db' ] && printf 'Name ID Mem\\ndb 4 512\\n'");
        call(START);
        assertFalse(report().isEmpty());
    }

    @Test
    void theQueryOfAUrlIsInNoReport() throws Exception {
        file("service-check", "http://127.0.0.1:%d/health?token=hidden".formatted(port));
        call(ARRIVAL);
        assertTrue(
                report().endsWith("(http://127.0.0.1:PORT/health: Connection refused)"), report());
    }

    @Test
    void theMonitorOfAGuestThatHasPassedStartsNoJava() throws Exception {
        try (var _ = listen()) {
            call(START);
        }
        new StandIns(directory).program("helper", "echo started");
        assertEquals(PASSES, call(MONITOR));
        guest(8, "");
        assertEquals(List.of("started", "0"), call(MONITOR));
    }

    @Test
    void aPausedCheckNeitherReportsNorRestarts() throws Exception {
        file("service-check-paused-until", "99999999999");
        file("on-migration-check-fail", "restart");
        call(ARRIVAL);
        assertEquals(PASSES, call(MONITOR));
        assertEquals("", report());
    }
}

package io.systole.host.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.host.StandIns;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The package's script for the check after a migration.
@EnabledOnOs(OS.LINUX)
class CheckGuestTest {
    private static final String ON_FAIL = "OCF_RESKEY_CRM_meta_on_migration_check_fail";
    private static final Map<String, String> ALERT = Map.of(ON_FAIL, "alert");
    private static final String DISABLED =
            execFails("Command guest-exec has been disabled: the command is not allowed");

    @TempDir private Path directory;

    private String name = "www";

    private static String execFails(String error) {
        return "*guest-exec*) echo \"error: internal error: unable to execute QEMU agent command 'guest-exec': %s\" >&2; exit 1 ;;"
                .formatted(error);
    }

    private static String cannotExecute(String cause) {
        return execFails(
                "Failed to execute child process /etc/systole/after-migration (%s)"
                        .formatted(cause));
    }

    private List<String> checkGuest(Map<String, String> operation, String virsh) throws Exception {
        var host = new StandIns(directory);
        host.program(
                "virsh",
                "case \"$*\" in *'--domain www') ;; *) exit 1 ;; esac\ncase \"$*\" in "
                        + virsh
                        + " esac");
        host.program("logger", "echo \"$*\" >%s/syslog".formatted(directory));
        host.program("agent", "exec setsid --wait sh \"$@\"");
        Path config =
                host.file("web.xml", "<domain>\n<name>%s</name>\n</domain>\n".formatted(name));
        var environment =
                new HashMap<>(
                        Map.of("OCF_CHECK_LEVEL", "20", "OCF_RESKEY_config", config.toString()));
        environment.put("HA_RSCTMP", directory.toString());
        environment.putAll(operation);
        try (var _ = new HelperStandIn(directory)) {
            return host.run(directory + "/agent", "check-guest", "", environment);
        }
    }

    @Test
    void aSilentGuestAgentFailsOnlyTheCheckAfterAMigration() throws Exception {
        String silent = "*) echo 'error: not connected' >&2; exit 1 ;;";
        assertEquals(List.of("0"), checkGuest(Map.of("OCF_CHECK_LEVEL", "0"), silent));
        assertEquals(
                List.of("the guest agent does not answer: error: not connected", "1"),
                checkGuest(ALERT, silent));
    }

    @Test
    void theGuestsOwnCheckCountsIfThereIsOne() throws Exception {
        assertEquals(List.of("0"), checkGuest(ALERT, cannotExecute("No such file or directory")));
        String exits =
                "*guest-exec-status*'\"pid\":7'*) echo '{\"return\":{\"exitcode\":%d,\"exited\":true}}' ;; *guest-exec*) echo '{\"return\":{\"pid\":7}}' ;;";
        assertEquals(List.of("0"), checkGuest(ALERT, exits.formatted(0)));
        assertEquals(
                List.of(
                        "/etc/systole/after-migration in the guest has failed with exit code 3",
                        "1"),
                checkGuest(ALERT, exits.formatted(3)));
    }

    @Test
    void aCheckThatCouldNotRunIsReportedWithItsCause() throws Exception {
        assertEquals(
                List.of("not checked: guest-exec is disabled", "1"), checkGuest(ALERT, DISABLED));
        assertEquals(
                List.of("not checked: script is not executable", "1"),
                checkGuest(ALERT, cannotExecute("Permission denied")));
        assertEquals(
                List.of("not checked: out of memory", "1"),
                checkGuest(ALERT, execFails("out of memory")));
        assertEquals(
                List.of("not checked: no guest agent channel", "1"),
                checkGuest(
                        ALERT,
                        "*) echo 'error: argument unsupported: QEMU guest agent is not configured'; exit 1 ;;"));
    }

    @Test
    void aCheckThatCouldNotRunRestartsNoGuest() throws Exception {
        for (Map<String, String> operation :
                List.of(
                        Map.of(ON_FAIL, "restart"),
                        Map.of(ON_FAIL, "alert", "OCF_RESKEY_CRM_meta_interval", "10000"),
                        Map.of(ON_FAIL, "alert", "OCF_RESKEY_CRM_meta_name", "start"),
                        Map.<String, String>of())) {
            assertEquals("0", checkGuest(operation, DISABLED).getLast(), operation::toString);
            Path syslog = directory.resolve("syslog");
            assertTrue(
                    Files.readString(syslog)
                            .contains("www was not checked: guest-exec is disabled"));
            Files.delete(syslog);
        }
    }

    /// What virsh is asked besides questions to the guest agent.
    private String asked(Map<String, String> operation, String answers) throws Exception {
        Path asked = new StandIns(directory).file("asked", "");
        assertEquals(
                List.of("0"),
                checkGuest(
                        operation,
                        answers
                                + cannotExecute("No such file or directory")
                                + "*) echo \"$*\" >>%s ;;".formatted(asked)));
        return Files.readString(asked);
    }

    @Test
    void withoutTheParameterHypervisorVirshChoosesAsForTheAgent() throws Exception {
        assertFalse(asked(ALERT, "").contains("--connect"));
        assertTrue(
                asked(Map.of("OCF_RESKEY_hypervisor", "qemu:///session"), "")
                        .contains("--connect qemu:///session"));
    }

    @Test
    void theClockIsSetOnlyIfItIsSecondsBehind() throws Exception {
        String clock =
                "*guest-get-time*) echo \"{\\\"return\\\":$(($(date +%%s) - %d))000000000}\" ;;";
        assertTrue(asked(ALERT, clock.formatted(60)).contains("guest-set-time"));
        for (int behind : List.of(0, -60))
            assertFalse(asked(ALERT, clock.formatted(behind)).contains("guest-set-time"));
        assertFalse(
                asked(ALERT, "*guest-get-time*) echo 'error: 5'; exit 1 ;;")
                        .contains("guest-set-time"));
    }

    @Test
    void theNameOfTheDomainIsThatOfThePresentDefinition() throws Exception {
        String answering = cannotExecute("No such file or directory");
        name = "former";
        assertEquals("1", checkGuest(ALERT, answering).getLast());
        name = "www";
        assertEquals(List.of("0"), checkGuest(ALERT, answering));
    }

    @Test
    void anUnknownNameFailsNoOperationAndAFailureIsNotKept() throws Exception {
        String silent = "*) exit 1 ;;";
        name = "";
        assertEquals("0", checkGuest(ALERT, silent).getLast());
        assertTrue(Files.readString(directory.resolve("syslog")).contains("name of its domain"));
        name = "www";
        assertEquals("1", checkGuest(ALERT, silent).getLast());
        name = "";
        assertEquals("0", checkGuest(ALERT, silent).getLast());
    }

    @Test
    void aProgramInTheGuestThatNeverEndsFailsBeforeTheMonitorTimesOut() throws Exception {
        String runs =
                "*guest-exec-status*) [ $(date +%%s) -lt %d ] && echo '{\"exited\":false}' ;; *guest-exec*) echo '{\"pid\":7}' ;;"
                        .formatted(Instant.now().getEpochSecond() + 20);
        assertEquals(
                List.of("agent: no answer in 1 s", "1"),
                checkGuest(Map.of(ON_FAIL, "alert", "OCF_RESKEY_CRM_meta_timeout", "7000"), runs));
    }
}

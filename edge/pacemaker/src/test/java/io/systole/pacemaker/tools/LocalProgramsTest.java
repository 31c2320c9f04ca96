package io.systole.pacemaker.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.pacemaker.tools.ToolException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalProgramsTest {
    @TempDir private Path directory;

    private static Programs.Result run(String... command) throws ToolException {
        return new LocalPrograms().run(Duration.ofMinutes(1), List.of(command));
    }

    @Test
    void aProgramAnswersInEnglish() throws ToolException {
        assertEquals("C none", run("sh", "-c", "echo $LC_ALL ${LANGUAGE-none}").output());
    }

    @Test
    void pacemakersToolsAcceptTextThatIsNotAscii() throws ToolException {
        assumeTrue(
                Files.exists(Path.of("/usr/sbin/crm_attribute")),
                "it needs Pacemaker's tools: apt install pacemaker-cli-utils");
        // The shell makes the bytes, because Java's encoding of arguments depends on its locale.
        String script =
                """
                PATH=$PATH:/usr/sbin; cibadmin --empty >"$0"; export CIB_file="$0"
                crm_attribute --type crm_config --name note --update "$(printf 'gr\\303\\274n')"
                crm_attribute --type crm_config --name note --query --quiet
                """;
        assertEquals("grün", run("sh", "-c", script, directory + "/cib.xml").output());
    }

    @Test
    void aProgramThatCannotBeStartedIsNotMissing() throws IOException {
        String program = Files.createFile(directory.resolve("virsh")).toString();
        assertEquals(Reason.FAILED, assertThrows(ToolException.class, () -> run(program)).reason());
        assertEquals(
                Reason.NOT_INSTALLED,
                assertThrows(ToolException.class, () -> run(directory + "/gone")).reason());
        assertEquals(
                Reason.NOT_INSTALLED,
                assertThrows(ToolException.class, () -> run("systole-no-such-tool")).reason());
    }

    private static String lateMessage(int factor) {
        var programs = new LocalPrograms(() -> new HostSlowness(factor));
        var command = List.of("/bin/sleep", "600");
        return assertThrows(
                        ToolException.class,
                        () -> programs.runPatiently(Duration.ofMillis(20), command))
                .getMessage();
    }

    @Test
    void aLateProgramIsNamedWithoutItsArgumentsAndWithTheOverload() {
        assertEquals("`sleep` did not end within 0 s.", lateMessage(1));
        assertEquals("`sleep` did not end in time; this host is overloaded.", lateMessage(3));
    }

    @Test
    void onlyAPatientLimitGrowsWithTheOverload() throws ToolException {
        var programs = new LocalPrograms(() -> new HostSlowness(Integer.MAX_VALUE));
        var limit = Duration.ofMillis(10);
        assertEquals(0, programs.runPatiently(limit, List.of("sleep", "0.3")).exitCode());
        assertThrows(ToolException.class, () -> programs.run(limit, List.of("sleep", "600")));
    }

    @Test
    void aRunningProgramIsListedAsAWait() throws Exception {
        var listed = new ArrayList<String>();
        var programs =
                new LocalPrograms(() -> {
                    listed.addAll(Wait.lasting(Duration.ZERO));
                    return new HostSlowness(1);
                });
        assertThrows(
                ToolException.class,
                () -> programs.run(Duration.ZERO, List.of("tail", "-f", "/dev/null")));
        assertTrue(listed.contains("`tail`"), listed::toString);
        assertFalse(Wait.lasting(Duration.ZERO).contains("`tail`"));
    }
}

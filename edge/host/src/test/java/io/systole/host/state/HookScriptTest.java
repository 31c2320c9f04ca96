package io.systole.host.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the script `libvirt-hook` as libvirt does, which waits for the end of its output.
@EnabledOnOs(OS.LINUX)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HookScriptTest {
    private static final String OURS =
            "<domain>\n  <s:state xmlns:s='urn:systole:state'/> \\n\n</domain>";

    @TempDir private Path directory;

    private void helper(String shell) throws IOException {
        Path helper = Files.writeString(directory.resolve("helper"), "#!/bin/sh\n" + shell);
        assertTrue(helper.toFile().setExecutable(true));
    }

    /// @return the exit code and the output
    private String hook(String event, String xml, String path, int seconds) throws Exception {
        String script =
                Files.readString(
                                Path.of(
                                        System.getProperty("systole.home"),
                                        "app/packages/src/main/systole/libvirt-hook"))
                        .replace("/usr/lib/systole/helper", directory + "/helper")
                        .replace("KILL 20", "KILL " + seconds)
                        .replace("timeout 21", "timeout " + (seconds + 1));
        var builder =
                new ProcessBuilder("/bin/sh", "-c", script, "hook", "db", event)
                        .redirectErrorStream(true)
                        .redirectInput(Files.writeString(directory.resolve("xml"), xml).toFile());
        builder.environment().put("PATH", path);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return (process.waitFor() + " " + output).strip();
    }

    private String hook(String event, int seconds) throws Exception {
        return hook(event, OURS, "/usr/bin:/bin", seconds);
    }

    @Test
    void otherDomainsAndEventsNeedNoProgram() throws Exception {
        for (String event : List.of("prepare", "start", "reconnect", "migrate", "release"))
            assertEquals("0", hook(event, "<domain/>", "/nowhere", 60));
        assertEquals("0", hook("reconnect", OURS, "/nowhere", 60));
    }

    @Test
    void aVmWithStateStartsOnlyIfTheHelperSucceeds() throws Exception {
        assertTrue(hook("prepare", 60).startsWith("1 "), "there is no helper");
        helper("echo 'a warning' >&2; cat >\"$0.input\"");
        assertEquals("0", hook("prepare", 60));
        assertEquals(OURS + "\n", Files.readString(directory.resolve("helper.input")));
        assertTrue(!hook("prepare", OURS, "/nowhere", 60).startsWith("0"), "there is no timeout");
        helper("echo 'It is lost.' >&2; exit 1");
        assertEquals("1 Systole's helper says: It is lost.", hook("prepare", 60));
    }

    @Test
    void aHelperThatHangsRefusesTheStart() throws Exception {
        helper("sleep 600");
        assertTrue(hook("prepare", 1).startsWith("1 Systole's helper has not"));
    }

    /// The helper ends only when the test lets it, after the hook.
    @Test
    void aStopDoesNotWaitForASlowSave() throws Exception {
        helper("echo 'It is slow.' >&2; while [ -e \"$0\" ]; do sleep 0.1; done");
        assertEquals("1 Systole's helper says: It is slow.", hook("release", 600));
    }
}

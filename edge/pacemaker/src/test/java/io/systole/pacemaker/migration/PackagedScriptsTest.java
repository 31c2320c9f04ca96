package io.systole.pacemaker.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The package's scripts for migrations, with stand-ins for the programs that they call. Real hosts test them with libvirt.
@EnabledOnOs(OS.LINUX)
class PackagedScriptsTest {
    private static final Path SCRIPTS =
            Path.of(System.getProperty("systole.home"), "app/packages/src/main/systole");

    @TempDir private Path folder;

    private void program(String name, String shell) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + shell);
        assertTrue(file.toFile().setExecutable(true));
    }

    /// @return the output, then the exit code
    private List<String> run(String script, String input, Map<String, String> environment)
            throws Exception {
        var builder =
                new ProcessBuilder("sh", SCRIPTS.resolve(script).toString())
                        .redirectErrorStream(true)
                        .redirectInput(
                                Files.writeString(folder.resolve("input"), input + "\n").toFile());
        builder.environment().putAll(environment);
        builder.environment().merge("PATH", folder.toString(), (path, first) -> first + ":" + path);
        Process process = builder.start();
        var lines =
                new ArrayList<>(
                        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                                .lines()
                                .toList());
        lines.add(Integer.toString(process.waitFor()));
        return lines;
    }

    @Test
    void theDisksAndBridgesOfAXenGuestAreChecked() throws Exception {
        Path file =
                Files.writeString(
                        folder.resolve("web.cfg"),
                        """
                        name = "www"
                        # disk = [ 'phy:/gone/old,xvda,w' ]
                        disk = [ 'phy:/gone/a,xvda,w', "/gone/b,raw,xvdb,rw", 'phy:/dev/null,xvdc,w',
                                 'vdev=xvdd, target=/gone/c', 'drbd:r0,xvde,w', 'vdev=xvdf,script=block-iscsi,target=/x', ',hdc:cdrom,r' ]
                        vif = [ 'mac=00:16:3e:00:00:01,bridge=gonebr0' ]
                        """);
        program(
                "cibadmin",
                "echo '<nvpair id=\"p\" value=\"%s\" name=\"xmfile\"/>'".formatted(file));
        assertEquals(
                List.of(
                        "defines www",
                        "bridge-missing gonebr0",
                        "file-missing /gone/a",
                        "file-missing /gone/b",
                        "file-missing /gone/c",
                        "ok",
                        "0"),
                run("migration-helper", "check /etc/hostname " + file, Map.of()).stream()
                        .map(it ->
                                it.replace(file + " ", "").replaceFirst("defines \\d+", "defines"))
                        .toList());
    }

    private List<String> checkGuest(String level, String virsh) throws Exception {
        program(
                "virsh",
                "case \"$*\" in *'--domain www') ;; *) exit 1 ;; esac\ncase \"$*\" in "
                        + virsh
                        + " esac");
        Path config =
                Files.writeString(
                        folder.resolve("web.xml"), "<domain>\n  <name>www</name>\n</domain>\n");
        return run(
                "check-guest",
                "",
                Map.of("OCF_CHECK_LEVEL", level, "OCF_RESKEY_config", config.toString()));
    }

    @Test
    void aSilentGuestAgentFailsOnlyTheCheckAfterAMigration() throws Exception {
        String silent = "*) echo 'error: not connected' >&2; exit 1 ;;";
        assertEquals(List.of("0"), checkGuest("0", silent));
        assertEquals(
                List.of("the guest agent does not answer: error: not connected", "1"),
                checkGuest("20", silent));
    }

    @Test
    void theGuestsOwnCheckCountsIfThereIsOne() throws Exception {
        assertEquals(List.of("0"), checkGuest("20", "*guest-ping*) ;; *) exit 1 ;;"));
        String exits =
                "*guest-exec-status*'\"pid\":7'*) echo '{\"return\":{\"exitcode\":%d,\"exited\":true}}' ;; *guest-exec*) echo '{\"return\":{\"pid\":7}}' ;;";
        assertEquals(List.of("0"), checkGuest("20", exits.formatted(0)));
        assertEquals(
                List.of(
                        "/etc/systole/after-migration in the guest has failed with exit code 3",
                        "1"),
                checkGuest("20", exits.formatted(3)));
    }
}

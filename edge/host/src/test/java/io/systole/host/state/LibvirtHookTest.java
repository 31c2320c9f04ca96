package io.systole.host.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.StateCopy;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The stand-in for libvirt sees a hook only after a reload, and refuses a link as AppArmor does.
@EnabledOnOs(OS.LINUX)
class LibvirtHookTest {
    @TempDir private Path root;
    private Path file;
    private Path script;
    private boolean isForbidden;
    private boolean isLibvirtDown;
    private boolean isQemuSlow;
    private boolean isHelperBroken;
    private boolean hasFoundHook;
    private int starts;

    @BeforeEach
    void install() throws IOException {
        file = root.resolve(StateCopy.HOOK.substring(1));
        script = Files.writeString(root.resolve("libvirt-hook"), "#!/bin/sh\n");
        assertTrue(script.toFile().setExecutable(true));
    }

    /// Each call stands for a new process.
    private LibvirtHook hook() {
        return new LibvirtHook(this::run, root, script);
    }

    private Programs.Result run(Duration limit, List<String> command) throws ToolException {
        if (command.contains("xendomains")) return new Programs.Result(3, "", "");
        if (isLibvirtDown) return new Programs.Result(1, "", "error: failed to connect");
        if (command.contains("-HUP")) hasFoundHook = Files.exists(file);
        if (command.contains("create")) {
            starts++;
            if (!hasFoundHook) return new Programs.Result(0, "", "");
            if (isForbidden || Files.isSymbolicLink(file))
                return new Programs.Result(
                        1,
                        "",
                        "error: Hook script execution failed: Child process (%s trial prepare begin -) unexpected exit status 126: Permission denied"
                                .formatted(StateCopy.HOOK));
            if (isHelperBroken)
                return new Programs.Result(
                        1,
                        "",
                        "error: Hook script execution failed: Child process (%s trial prepare begin -) unexpected exit status 1: Systole's helper says: Out of memory"
                                .formatted(StateCopy.HOOK));
            try {
                new HookTrial(this::run, root)
                        .notice(
                                (Definition)
                                        Definition.ofGuest(
                                                Files.readString(Path.of(command.getLast()))));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            if (isQemuSlow) throw new ToolException(ToolException.Reason.TIMEOUT, "no end");
        }
        return new Programs.Result(0, "", "");
    }

    @Test
    void aTestLeavesNoHook() throws IOException {
        hook().test();
        assertEquals(1, starts);
        assertFalse(Files.exists(file));
    }

    @Test
    void theHookStaysForAVmThatIsBeingAddedAndGoesWithTheLast() throws IOException {
        hook().install();
        hook().withdraw();
        assertEquals(Optional.empty(), hook().absence());
        hook().require();
        hook().withdraw();
        assertFalse(Files.exists(file));
    }

    /// A rebuilt cluster is empty until its configuration is restored, which starts the VMs at once.
    @Test
    void aHookFromABackupStaysUntilAVmHasNeededIt() throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.copy(script, file);
        hook().test();
        hook().withdraw();
        assertTrue(Files.exists(file));
        hook().require();
        hook().withdraw();
        assertFalse(Files.exists(file));
    }

    @Test
    void aForbiddenHookGoesAtOnceAndOnlyAnOperatorTriesItAgain() throws IOException {
        isForbidden = true;
        hook().require();
        hook().require();
        assertEquals(1, starts);
        assertFalse(Files.exists(file));
        assertTrue(hook().absence().orElseThrow().endsWith("exit status 126: Permission denied"));
        isForbidden = false;
        hook().test();
        hook().require();
        assertEquals(Optional.empty(), hook().absence());
    }

    @Test
    void withoutLibvirtNoHookIsInstalledAndNoneIsLost() throws IOException {
        isLibvirtDown = true;
        assertThrows(IOException.class, hook()::install);
        assertFalse(Files.exists(file));
        isLibvirtDown = false;
        hook().require();
        isLibvirtDown = true;
        assertThrows(IOException.class, hook()::test);
        assertEquals(Optional.empty(), hook().absence());
    }

    @Test
    void aFailureOfTheHelperIsReportedAndRemovesNoHook() throws IOException {
        LibvirtHook service = hook();
        service.install();
        isHelperBroken = true;
        assertThrows(IOException.class, service::test);
        assertTrue(Files.exists(file));
        assertTrue(service.absence().orElseThrow().endsWith("fails: Out of memory"));

        isHelperBroken = false;
        hook().test();
        service.require();
        assertEquals(Optional.empty(), service.absence());
    }

    @Test
    void aFirstHookIsTriedAgainAfterAFailureOfTheHelper() throws IOException {
        isHelperBroken = true;
        hook().require();
        assertFalse(Files.exists(file));
        isHelperBroken = false;
        hook().require();
        assertEquals(Optional.empty(), hook().absence());
    }

    @Test
    void aSlowQemuDoesNotFailTheTrial() throws IOException {
        isQemuSlow = true;
        hook().install();
        assertEquals(Optional.empty(), hook().absence());
    }

    @Test
    void aLinkIsReplacedByAFile() throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.createSymbolicLink(file, script);
        hook().install();
        assertFalse(Files.isSymbolicLink(file));
        assertEquals(Optional.empty(), hook().absence());
    }
}

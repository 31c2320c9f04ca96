package io.systole.host.helper;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DomainEditor;
import io.systole.control.guest.definition.StateCopy;
import io.systole.host.files.MountGuard;
import io.systole.host.state.StateKeeper;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The UEFI variables stand for both kinds of state files.
@EnabledOnOs(OS.LINUX)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StateCommandsTest {
    private static final String OS_XML =
            "<os><loader type='pflash'>/CODE.fd</loader><nvram>%s</nvram></os>";

    /// What may be found in place of a state file.
    enum Damage {
        MISSING,
        EMPTY,
        LINK,
        FIFO,
        HUGE
    }

    @TempDir private Path directory;
    private Path local;
    private Path saved;
    private Path secret;
    private Definition domain;
    private StateCommands helper;

    @BeforeEach
    void define() throws IOException {
        local = directory.resolve("host/nvram/db.fd");
        saved = privateDirectory("shared").resolve("4711/nvram");
        secret = Files.writeString(directory.resolve("secret"), "root's secret");
        domain = domain("4711", "4711", OS_XML);
        Files.createDirectories(directory.resolve("proc/self"));
        Files.writeString(directory.resolve("proc/self/mounts"), "none / ext4 rw 0 0");
        helper = new StateCommands(Programs.ofThisHost(), directory, directory);
        helper.save(domain);
    }

    private Path privateDirectory(String name) throws IOException {
        return Files.createDirectory(
                directory.resolve(name),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /// @param added the UUID of the domain that was added to the cluster
    private Definition domain(String uuid, String added, String xml) {
        return DomainEditor.keepingState(
                (Definition)
                        Definition.ofGuest(
                                "<domain><name>db</name><uuid>%s</uuid><memory>1</memory>%s</domain>"
                                        .formatted(uuid, xml.replace("%s", local.toString()))),
                Optional.of(new StateCopy(directory + "/shared", true, added)));
    }

    private void write(String text, long second) throws IOException {
        Files.createDirectories(local.resolveSibling(""));
        Files.setLastModifiedTime(
                Files.writeString(local, text), FileTime.from(Instant.ofEpochSecond(second)));
    }

    private void stop() throws IOException {
        helper.release(domain, _ -> {});
    }

    /// The guest starts, changes its state, and stops.
    private void run(String text, long second) throws IOException {
        helper.prepare(domain);
        write(text, second);
        stop();
    }

    private void assertNoStart(String cause) {
        String message = assertThrows(IOException.class, () -> helper.prepare(domain)).getMessage();
        assertTrue(message != null && message.contains(cause), message);
    }

    private boolean saveRunning(int process) throws IOException {
        Path running = Files.createDirectories(directory.resolve("run/libvirt/qemu"));
        Files.writeString(running.resolve("db.pid"), "" + process);
        return new StateKeeper(directory, new MountGuard(directory))
                .saveRunning(domain, domain.stateCopy().orElseThrow());
    }

    private void damage(Path file, Damage damage) throws IOException, InterruptedException {
        Files.delete(file);
        switch (damage) {
            case MISSING -> {}
            case EMPTY -> Files.createFile(file);
            case LINK -> Files.createSymbolicLink(file, secret);
            case FIFO ->
                    assertEquals(
                            0, new ProcessBuilder("mkfifo", file.toString()).start().waitFor());
            case HUGE -> {
                try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
                    sparse.setLength(300 << 20);
                }
            }
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    private void loseDirectory() throws IOException {
        Files.move(saved.resolveSibling(""), directory.resolve("lost"));
    }

    @Test
    void aHostThatNeverHadTheGuestGetsItsLastState() throws IOException {
        for (int i = 1; i <= 3; i++) run("state " + i, i);
        Files.delete(local);
        Files.delete(local.resolveSibling(""));
        helper.prepare(domain);
        assertEquals("state 3", Files.readString(local));
        assertEquals("state 2", Files.readString(saved.resolveSibling("nvram.previous")));
        assertEquals("state 1", Files.readString(saved.resolveSibling("nvram.first")));
    }

    @Test
    void theSourceOfAMigrationDoesNotOverwriteWhatTheTargetHasSaved() throws IOException {
        run("of the target", 2);
        run("of the source", 1);
        assertEquals("of the target", Files.readString(saved));
    }

    @Test
    void aNewerFileOfTheHostIsSetAside() throws IOException {
        run("saved", 1);
        write("blank", 2);
        helper.prepare(domain);
        assertEquals("saved", Files.readString(local));
        assertEquals("blank", Files.readString(saved.resolveSibling("nvram.unsaved")));
    }

    @Test
    void whatAStopCouldNotSaveIsSavedAtTheNextStart() throws IOException {
        run("saved", 1);
        helper.prepare(domain);
        write("last", 2);
        Files.move(directory.resolve("shared"), directory.resolve("away"));
        assertThrows(IOException.class, this::stop);
        assertNoStart("shared is missing");
        Files.move(directory.resolve("away"), directory.resolve("shared"));
        helper.prepare(domain);
        assertEquals("last", Files.readString(local));
        assertEquals("last", Files.readString(saved));
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedCopyRefusesTheStartAndIsNotReplacedByALocalFile(Damage damage) throws Exception {
        run("first", 1);
        run("good", 2);
        write("blank", 3);
        damage(saved, damage);
        assertNoStart(saved.toString());
        stop();
        assertNoStart(saved.toString());
        assertEquals("blank", Files.readString(local));
        assertEquals("first", Files.readString(saved.resolveSibling("nvram.previous")));
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedLocalFileLeavesTheCopyIntact(Damage damage) throws Exception {
        run("good", 1);
        helper.prepare(domain);
        damage(local, damage);
        assertThrows(IOException.class, () -> saveRunning(1));
        assertEquals("good", Files.readString(saved));
    }

    @Test
    void aLostDirectoryRefusesTheStartButACloneHasNone() throws IOException {
        run("good", 1);
        loseDirectory();
        assertNoStart("4711 is missing");
        privateDirectory("shared/4711");
        assertNoStart("4711 is empty");
        helper.prepare(domain("815", "4711", OS_XML));
    }

    @Test
    void theCopiesOfAnEarlierReleaseAreRestoredAndTheirLossIsSeen() throws IOException {
        domain = domain("4711", "", OS_XML);
        run("good", 1);
        Files.delete(saved.resolveSibling("manifest"));
        Files.delete(local);
        helper.prepare(domain);
        assertEquals("good", Files.readString(local));
        Files.delete(saved);
        assertNoStart("nvram is missing");
    }

    @Test
    void aLinkedDirectoryIsNeitherReadNorWritten() throws IOException {
        run("good", 1);
        helper.prepare(domain);
        write("newer", 2);
        loseDirectory();
        Path elsewhere = privateDirectory("elsewhere");
        Files.createSymbolicLink(saved.resolveSibling(""), elsewhere);
        assertThrows(IOException.class, this::stop);
        assertNoStart("4711 is a link");
        assertEquals(List.of(), list(elsewhere));
    }

    @Test
    void aDirectoryThatOthersCanWriteToIsRefused() throws IOException {
        run("good", 1);
        Files.setPosixFilePermissions(
                directory.resolve("shared"), PosixFilePermissions.fromString("rwxrwx---"));
        assertNoStart("chmod 700");
    }

    private static void giveToNobody(Path file) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
        Files.getFileAttributeView(file, FileOwnerAttributeView.class, NOFOLLOW_LINKS)
                .setOwner(
                        file.getFileSystem()
                                .getUserPrincipalLookupService()
                                .lookupPrincipalByName("nobody"));
    }

    @Test
    void aDirectoryOfAnotherUserIsRefused() throws IOException {
        run("good", 1);
        giveToNobody(saved.resolveSibling(""));
        assertNoStart("belongs to nobody");
    }

    @Test
    void onTheHostOnlyRootsLinksAreFollowed() throws IOException {
        run("good", 1);
        Files.delete(local);
        Files.delete(local.resolveSibling(""));
        Path elsewhere = privateDirectory("elsewhere");
        Path link = Files.createSymbolicLink(local.resolveSibling(""), elsewhere);
        helper.prepare(domain);
        Files.delete(elsewhere.resolve("db.fd"));
        giveToNobody(link);
        assertNoStart("nvram is a link");
        assertEquals(List.of(), list(elsewhere));
    }

    @Test
    void aRestoredFileHasTheOwnerAndModeOfTheOriginal() throws IOException {
        helper.prepare(domain);
        write("good", 2);
        giveToNobody(local);
        Files.setPosixFilePermissions(local, PosixFilePermissions.fromString("rw-r-----"));
        stop();
        write("older", 1);
        for (int start = 0; start < 2; start++) {
            helper.prepare(domain);
            assertEquals("good", Files.readString(local));
            assertEquals("nobody", Files.getOwner(local).getName());
            assertEquals(
                    "rw-r-----",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(local)));
            Files.delete(local);
        }
    }

    @Test
    void aCopyOfAnotherFormatIsNotRestoredUntilItIsReset() throws IOException {
        run("raw variables", 1);
        String otherCode = OS_XML.replace("/CODE", "/OTHER");
        domain =
                domain(
                        "4711",
                        "4711",
                        otherCode.replace("<nvram>", "<nvram template='%s'>".formatted(secret)));
        helper.prepare(domain);
        Files.writeString(secret, "a template of another size");
        assertNoStart("--reset-nvram");
        domain = domain("4711", "4711", OS_XML.replace("<nvram>", "<nvram format='qcow2'>"));
        assertNoStart("needs qcow2 variables");
        helper.reset(domain, "nvram");
        helper.prepare(domain);
        assertFalse(Files.exists(local), "libvirt makes a new file only if there is none");
        assertEquals("raw variables", Files.readString(saved.resolveSibling("nvram.before-reset")));
    }

    @Test
    void aGuestThatStartedWithoutTheHookDoesNotReplaceTheCopy() throws IOException {
        run("good", 1);
        assertTrue(saveRunning(1), "its files are the saved ones");
        write("changed", 2);
        assertTrue(saveRunning(1));
        write("blank", 3);
        assertFalse(saveRunning(2));
        stop();
        assertEquals("changed", Files.readString(saved));
        assertEquals("changed", Files.readString(saved.resolveSibling("nvram.kept")));
    }

    @Test
    void theTrialOfADirectoryLeavesNothingBehind() throws IOException {
        Path disks = privateDirectory("disks");
        assertEquals(
                System.getProperty("user.name"),
                helper.tryDirectory(disks.resolve("systole-state")));
        assertEquals(List.of(), list(disks));
    }
}

package io.systole.host.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Outcome;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With a real shell in place of ssh.
class SshHostsTest {
    @TempDir Path directory;

    private List<Reply> ask(String shell, Call... calls) {
        return new SshHosts(_ -> List.of("sh", "-c", "cd \"$0\" && " + shell, directory.toString()))
                .execute(new NodeName("kvm1"), List.of(calls));
    }

    private static Call write(Object file, String text, Optional<DefinitionCopy> former) {
        return DefinitionCopy.next(text, former.stream().flatMap(it -> it.versions().stream()))
                .write(file.toString(), former);
    }

    private Optional<DefinitionCopy> read(Path file) {
        return DefinitionCopy.of(ask("sh", new Call(Verb.READ_COPY, file.toString())).getFirst());
    }

    @Test
    void aFileThatHasChangedSinceItWasReadIsNotOverwritten() throws IOException {
        Path file = directory.resolve("db.xml");
        ask("sh", write(file, "first", Optional.empty()));
        Optional<DefinitionCopy> first = read(file);
        assertEquals(1, first.orElseThrow().version().orElseThrow().number());
        Files.writeString(file, "by hand");
        assertEquals(Optional.empty(), read(file).orElseThrow().version());
        for (Call late :
                List.of(write(file, "second", first), write(file, "second", Optional.empty())))
            assertEquals(Outcome.FAILED, ask("sh", late).getFirst().outcome());
        assertEquals("by hand", Files.readString(file));
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private void program(String name, String script) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script),
                PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void namesAndTextsAreNeverCode() throws IOException {
        String odd = "a b'\"$(touch hit);`touch hit`*";
        String text = odd + "\nEND\n}\nü\n\n";
        String file = directory + "/new/" + odd;
        var replies =
                ask(
                        "echo banner; sh",
                        new Call(Verb.READ, file),
                        write(file, text, Optional.empty()),
                        new Call(Verb.READ, file));
        assertEquals(
                List.of(
                        new Reply(Outcome.ABSENT, ""),
                        new Reply(Outcome.OK, ""),
                        new Reply(Outcome.OK, text)),
                replies);
        assertFalse(Files.exists(directory.resolve("hit")));
        assertEquals("rw-------", mode(Path.of(file)));
    }

    @Test
    void aReplacedFileKeepsItsModeItsLinkAndItsFormerContent() throws IOException {
        Path file = Files.writeString(directory.resolve("db.xml"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), file);
        var write = write(link, "new", read(link));
        ask("sh", write, write);
        assertEquals("new", Files.readString(file));
        assertEquals("rw-r-----", mode(file));
        assertEquals("old", Files.readString(directory.resolve("db.xml.previous")));
        try (var files = Files.list(directory)) {
            assertEquals(4, files.count(), "also the list of versions");
        }
    }

    @Test
    void anErrorIsNotAnAbsentFile() throws IOException {
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
        for (Verb verb : List.of(Verb.READ, Verb.READ_COPY))
            for (String path : List.of(loop + "/db.xml", "/dev/zero"))
                assertEquals(Outcome.FAILED, ask("sh", new Call(verb, path)).getFirst().outcome());
    }

    @Test
    void aLinkInPlaceOfTheFormerContentIsNotFollowed() throws IOException {
        Path file = Files.writeString(directory.resolve("db.xml"), "old");
        Path other = Files.writeString(directory.resolve("other"), "other");
        Files.createSymbolicLink(directory.resolve("db.xml.previous"), other);
        ask("sh", write(file, "new", read(file)));
        assertEquals("other", Files.readString(other));
    }

    @Test
    void anInputThatIsCutOffWritesNothing() throws IOException {
        var write = write(directory + "/db.xml", "x".repeat(300), Optional.empty());
        int length = SshHosts.input(List.of(write), 61).length();
        for (int missing : new int[] {2, 6, 47, 207})
            assertEquals(
                    Outcome.UNREACHABLE,
                    ask("head -c %d | sh".formatted(length - missing), write).getFirst().outcome());
        assertFalse(Files.exists(directory.resolve("db.xml")));
    }

    @Test
    void aFileThatLibvirtHasLeftOfATransientDomainIsSetAside() throws IOException {
        Path left = Files.writeString(directory.resolve("db.xml"), "left");
        program("virsh", "case \"$*\" in *undefine*) exit 1 ;; esac");
        assertTrue(
                ask("PATH=$0:$PATH LIBVIRT_CONFIG_DIR=$0 sh", new Call(Verb.UNDEFINE, "db"))
                        .getFirst()
                        .isOk());
        assertFalse(Files.exists(left));
        assertEquals("left", Files.readString(directory.resolve("db.xml.before-systole")));
    }

    @Test
    void theErrorOfSshIsReported() {
        assertEquals(
                List.of(new Reply(Outcome.UNREACHABLE, "Permission denied")),
                ask("echo Permission denied >&2; exit 255", new Call(Verb.READ, "/x")));
    }

    @Test
    void aHypervisorThatFailsIsNotOneWithoutGuests() throws IOException {
        String shell = "PATH=$0:$PATH XEN_CONFIG_DIR=$0 sh";
        program("virsh", "echo failed to connect >&2; exit 1");
        program("xl", "exit 1");
        assertEquals(Outcome.FAILED, ask(shell, new Call(Verb.LIST, "")).getFirst().outcome());
        program("xl", "printf 'Name ID\\nDomain-0 0\\nmail 7\\n'");
        assertEquals(
                new Reply(Outcome.OK, "XEN_RUNNING\tmail\n"),
                ask(shell, new Call(Verb.LIST, "")).getFirst());
    }

    @Test
    void libvirtIsNotStartedWhileXendomainsIsActive() throws IOException {
        String shell = "PATH=$0:$PATH XEN_CONFIG_DIR=$0 XEN_CAPABILITIES=$0/xen sh";
        Files.writeString(directory.resolve("xen"), "control_d\n");
        program("virsh", "touch started");
        program("xl", "printf 'Name ID\\nmail 7\\n'");
        program("systemctl", "case $* in *xendomains) ;; *) exit 3 ;; esac");
        assertEquals(
                List.of(Outcome.OK, Outcome.FAILED, Outcome.FAILED),
                ask(
                                shell,
                                new Call(Verb.LIST, ""),
                                new Call(Verb.DUMP, "mail"),
                                new Call(Verb.LOCATE, "pool/disk"))
                        .stream()
                        .map(Reply::outcome)
                        .toList());
        assertFalse(Files.exists(directory.resolve("started")));
        program("systemctl", "exit 0");
        ask(shell, new Call(Verb.LIST, ""));
        assertTrue(Files.exists(directory.resolve("started")), "a libvirt that runs is asked");
    }

    @Test
    void theImagesThatXendomainsHasSavedAreListed() throws IOException {
        Path image =
                Files.writeString(
                        Files.createDirectory(directory.resolve("save")).resolve("mail"), "");
        program("virsh", "exit 1");
        program("xl", "echo Name ID");
        assertEquals(
                "SAVED\tmail\t" + image + "\n",
                ask(
                                "PATH=$0:$PATH XEN_CONFIG_DIR=$0 XENDOMAINS_SAVE=$0/save sh",
                                new Call(Verb.LIST, ""))
                        .getFirst()
                        .text());
    }

    @Test
    void aDefinitionInXensAutostartDirectoryIsMovedAndNotDeleted() throws IOException {
        Path auto =
                Files.writeString(
                        Files.createDirectory(directory.resolve("auto")).resolve("mail"),
                        "name = 'mail'");
        assertTrue(
                ask("XEN_CONFIG_DIR=$0 sh", new Call(Verb.DISABLE_AUTOSTART, auto.toString()))
                        .getFirst()
                        .isOk());
        assertFalse(Files.exists(auto));
        assertEquals("name = 'mail'", Files.readString(directory.resolve("mail.was-auto")));
    }
}

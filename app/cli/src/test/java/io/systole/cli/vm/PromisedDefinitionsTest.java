package io.systole.cli.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.cli.Promised;
import io.systole.cli.dev.Documents;
import io.systole.cli.dev.Example;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DefinitionChecksum;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.migration.PrecheckFormat;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.host.files.MountGuard;
import io.systole.host.state.StateKeeper;
import io.systole.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// What earlier releases have stored or reported about a VM's definition and state is still understood.
class PromisedDefinitionsTest {
    private static final String DIGEST =
            "f058aae074c12ba9edfcf4660cb70313a7846192ddac9d2d7b831b5e2b719d11";
    private static final NodeName XEN2 = new NodeName("xen2");

    private static String stored(String name) throws IOException {
        return Files.readString(Promised.sample("d72b7cfa", name));
    }

    @Test
    void aDefinitionKeepsItsVersionAndChecksum() throws IOException {
        String text = stored("db.xml");
        assertEquals("/etc/vms/.db.xml.versions", DefinitionCopy.versionsFile("/etc/vms/db.xml"));
        var versions = DefinitionCopy.parseVersions(stored("db.xml.versions"));
        assertEquals(List.of(2L, 1L), versions.stream().map(DefinitionVersion::number).toList());
        assertEquals(
                Optional.of(new DefinitionVersion(2, DIGEST)),
                DefinitionCopy.next(text, versions.stream()).version());
        assertEquals("913429573", DefinitionChecksum.of(text));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theStateOfAGuestIsFoundWhereItWasSaved(@TempDir Path root) throws IOException {
        String text = stored("db.xml").replace("/srv/systole-state", root + "/systole-state");
        var domain = (Definition) Definition.parse(Definition.Kind.LIBVIRT, text);
        StateCopy copy = domain.stateCopy().orElseThrow();
        Path directory =
                Files.createDirectories(
                        root.resolve("systole-state/0b7d1c52-6f0e-4c8a-9d55-3e1f2a4b5c6d"),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
        var keeper = new StateKeeper(root, new MountGuard(Path.of("/")));
        for (String name : List.of("nvram", "tpm")) {
            Path file = Files.createFile(directory.resolve(name));
            var failure = assertThrows(IOException.class, () -> keeper.verify(domain, copy));
            assertTrue(failure.toString().contains(file + " is empty"), failure.toString());
            Files.writeString(file, "state");
            keeper.verify(domain, copy);
        }

        Path manifest = Files.writeString(directory.resolve("manifest"), "tpm.format=TPM 1.2\n");
        assertThrows(IOException.class, () -> keeper.verify(domain, copy));
        Files.delete(directory.resolve("tpm"));
        Files.writeString(manifest, "tpm.status=saved\n");
        assertThrows(IOException.class, () -> keeper.verify(domain, copy));
        Files.writeString(directory.resolve("tpm.first"), "state");
        Files.writeString(manifest, "tpm.status=reset\n");
        keeper.verify(domain, copy);
    }

    @Test
    void notesInTheConfigurationKeepTheirMeaning() {
        Element document = Documents.read(Example.FOUNDING).root();
        for (String note :
                List.of(
                        "systole-definition=2 " + DIGEST,
                        "systole-outdated-hosts=xen2 xen3",
                        "systole-outdated-disks=vda /a%20b%7C%25 /c|vdb /d /e",
                        "systole-pending-edits=disk:vda@0123abcd",
                        "disks-followed=vdb is /e instead of /d")) {
            String[] pair = note.split("=", 2);
            document = ResourceSettings.with(document, "domU1", pair[0], pair[1]);
        }
        var second = new OutdatedDisk("vdb", "/d", "/e");
        assertEquals(
                new DefinitionNotes(
                        Optional.of(new DefinitionVersion(2, DIGEST)),
                        List.of(XEN2, new NodeName("xen3")),
                        List.of(new OutdatedDisk("vda", "/a b|%", "/c"), second),
                        List.of(new DefinitionNotes.PendingEdit("disk:vda", "0123abcd"))),
                DefinitionNotes.of(document, "domU1"));
        assertTrue(FollowedDisks.isLatest(document, "domU1", second));
    }

    @Test
    void resultsOfPrechecksKeepTheirMeaning() {
        assertEquals(
                List.of(
                        new PrecheckResult.Defined("a", "123", "guest"),
                        new PrecheckResult.Lacks(
                                "b", MigrationProblem.Kind.DEFINITION_OUTDATED, "/b.xml"),
                        new PrecheckResult.Autostarts("c", "/etc/xen/auto/c"),
                        new PrecheckResult.Found("d", VmFinding.Kind.LOCAL_DISK, "/d 1.img"),
                        new PrecheckResult.Unreachable("e", XEN2, "no route"),
                        new PrecheckResult.Unchecked(
                                "f", MissedPrecheck.Reason.CONNECTION, Optional.of(XEN2), "no ssh"),
                        PrecheckResult.Unchecked.of("*", MissedPrecheck.Reason.TRUNCATED, "")),
                Stream.of(
                                "a defines 123 guest",
                                "b definition-outdated /b.xml",
                                "c autostart /etc/xen/auto/c",
                                "d found local-disk /d 1.img",
                                "e unreachable xen2 no route",
                                "f unchecked connection xen2 no ssh",
                                "* unchecked truncated -")
                        .map(it -> PrecheckFormat.parse(it).orElseThrow())
                        .toList());
    }
}

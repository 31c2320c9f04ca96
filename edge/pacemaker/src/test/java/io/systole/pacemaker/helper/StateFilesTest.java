package io.systole.pacemaker.helper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.control.definition.Definition;
import io.systole.control.definition.DomainEditor;
import io.systole.control.definition.StateCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The UEFI variables stand for both kinds of state files.
@EnabledOnOs(OS.LINUX)
class StateFilesTest {
    @TempDir private Path directory;
    private Path local;
    private Path saved;
    private Definition domain;

    @BeforeEach
    void define() throws IOException {
        local = directory.resolve("host/nvram/db.fd");
        saved = Files.createDirectory(directory.resolve("shared")).resolve("4711/nvram");
        String xml =
                "<domain><name>db</name><uuid>4711</uuid><memory>1</memory><os><nvram>%s</nvram></os></domain>"
                        .formatted(local);
        domain =
                DomainEditor.keepingState(
                        (Definition) Definition.ofGuest(xml),
                        Optional.of(new StateCopy(directory + "/shared", true)));
    }

    private void write(String text, long second) throws IOException {
        Files.createDirectories(local.resolveSibling(""));
        Files.setLastModifiedTime(
                Files.writeString(local, text), FileTime.from(Instant.ofEpochSecond(second)));
    }

    private void on(String event) throws IOException {
        StateFiles.onEvent(event, domain);
    }

    @Test
    void aHostThatNeverHadTheGuestGetsItsLastState() throws IOException {
        on("prepare");
        for (int i = 1; i <= 3; i++) {
            write("state " + i, i);
            on("release");
        }
        Files.delete(local);
        Files.delete(local.resolveSibling(""));
        on("prepare");
        assertEquals("state 3", Files.readString(local));
        assertEquals("state 2", Files.readString(saved.resolveSibling("nvram.previous")));
        assertEquals("state 1", Files.readString(saved.resolveSibling("nvram.first")));
    }

    @Test
    void theSourceOfAMigrationDoesNotOverwriteWhatTheTargetHasSaved() throws IOException {
        write("of the target", 2);
        on("release");
        write("of the source", 1);
        on("release");
        assertEquals("of the target", Files.readString(saved));
    }

    @Test
    void aNewerFileOfTheHostIsSetAside() throws IOException {
        write("saved", 1);
        on("release");
        write("blank", 2);
        on("prepare");
        assertEquals("saved", Files.readString(local));
        assertEquals("blank", Files.readString(saved.resolveSibling("nvram.unsaved")));
    }

    @Test
    void withoutTheStorageNothingStarts() throws IOException {
        Files.delete(directory.resolve("shared"));
        assertThrows(IOException.class, () -> on("prepare"));
    }
}

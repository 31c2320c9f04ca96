package io.systole.host.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrackedGuestsTest {
    @Test
    void aLockIsDeletedOnlyIfItsGuestIsGoneAndNobodyHasTakenItLately(@TempDir Path root)
            throws IOException {
        var directories = new HelperDirectories(root);
        Path guests = Files.createDirectories(directories.untilReboot("guests"));
        for (String name : List.of("gone.lock", "returning.lock", "running", "running.lock"))
            Files.setLastModifiedTime(
                    Files.createFile(guests.resolve(name)), FileTime.from(Instant.EPOCH));
        directories.exclusively("guests/returning", () -> true);

        new TrackedGuests(root).deleteUnusedLocks();

        try (var files = Files.list(guests)) {
            assertEquals(
                    List.of("returning.lock", "running", "running.lock"),
                    files.map(it -> guests.relativize(it).toString()).sorted().toList());
        }
    }
}

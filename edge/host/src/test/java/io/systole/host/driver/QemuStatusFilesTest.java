package io.systole.host.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.cib.status.DiskJob;
import io.systole.host.protocol.ListedDomain.Migration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The excerpts of status files are as libvirt 9.0 writes them.
class QemuStatusFilesTest {
    private static final String BLOCK_JOB =
            "<blockjobs active='yes'><blockjob name='j' type='copy' state='ready'><disk dst='vdb'/></blockjob></blockjobs>";

    @TempDir Path root;

    @Test
    void aJobIsSeenWhileItRuns() throws IOException {
        var jobs = new QemuStatusFiles(root);
        assertEquals(Optional.empty(), jobs.diskJob("db"));
        write("<job type='none' async='backup'/>" + BLOCK_JOB);
        assertEquals(
                Optional.of("virsh domjobabort db"), jobs.diskJob("db").map(DiskJob::abortCommand));
        write(BLOCK_JOB);
        assertEquals(
                Optional.of("virsh blockjob db vdb --abort"),
                jobs.diskJob("db").map(DiskJob::abortCommand));
        write("<blockjobs active='no'/>");
        assertEquals(Optional.empty(), jobs.diskJob("db"));
    }

    @Test
    void aMigrationThatCopiesDisksDoesNotWaitForItself() throws IOException {
        write("<job type='none' async='migration out' phase='perform3'/>" + BLOCK_JOB);
        assertEquals(Optional.empty(), new QemuStatusFiles(root).diskJob("db"));
    }

    @Test
    void aBrokenFileIsAnError() throws IOException {
        write("<job");
        assertThrows(IOException.class, () -> new QemuStatusFiles(root).diskJob("db"));
        assertEquals(Migration.UNKNOWN, new QemuStatusFiles(root).migration("db"));
    }

    @ParameterizedTest
    @CsvSource({
        "running, booted, none, NONE",
        "paused, user, none, NONE",
        "paused, ioerror, none, NONE",
        "running, booted, migration out, OUTGOING",
        "paused, migration, migration out, OUTGOING",
        "paused, migration, migration in, INCOMPLETE",
        "paused, post-copy failed, migration out, INCOMPLETE",
        "running, post-copy, migration in, NONE",
        "running, post-copy failed, migration in, INCOMPLETE"
    })
    void onlyADomainThatAMigrationHasLeftPausedIsIncomplete(
            String state, String reason, String job, Migration expected) throws IOException {
        write(state, reason, "<job type='none' async='%s'/>".formatted(job));
        assertEquals(expected, new QemuStatusFiles(root).migration("db"));
    }

    @Test
    void onlyPlainNamesBecomePartOfACommand() {
        assertEquals(Optional.empty(), DiskJob.parse("db; reboot"));
        assertEquals(Optional.empty(), DiskJob.parse("--all"));
    }

    private void write(String content) throws IOException {
        write("running", "booted", content);
    }

    private void write(String state, String reason, String content) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("run/libvirt/qemu")).resolve("db.xml"),
                "<domstatus state='%s' reason='%s'>%s<domain/></domstatus>"
                        .formatted(state, reason, content));
    }
}

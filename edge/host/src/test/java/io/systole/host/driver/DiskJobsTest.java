package io.systole.host.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.cib.status.DiskJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The excerpts of status files are as libvirt 9.0 writes them.
class DiskJobsTest {
    private static final String BLOCK_JOB =
            "<blockjobs active='yes'><blockjob name='j' type='copy' state='ready'><disk dst='vdb'/></blockjob></blockjobs>";

    @TempDir Path root;

    @Test
    void aJobIsSeenWhileItRuns() throws IOException {
        var jobs = new DiskJobs();
        assertEquals(Optional.empty(), jobs.of(root, "db"));
        write("<job type='none' async='backup'/>" + BLOCK_JOB);
        assertEquals(
                Optional.of("virsh domjobabort db"),
                jobs.of(root, "db").map(DiskJob::abortCommand));
        write(BLOCK_JOB);
        assertEquals(
                Optional.of("virsh blockjob db vdb --abort"),
                jobs.of(root, "db").map(DiskJob::abortCommand));
        write("<blockjobs active='no'/>");
        assertEquals(Optional.empty(), jobs.of(root, "db"));
    }

    @Test
    void aMigrationThatCopiesDisksDoesNotWaitForItself() throws IOException {
        write("<job type='none' async='migration out' phase='perform3'/>" + BLOCK_JOB);
        assertEquals(Optional.empty(), new DiskJobs().of(root, "db"));
    }

    @Test
    void aBrokenFileIsAnError() throws IOException {
        write("<job");
        assertThrows(IOException.class, () -> new DiskJobs().of(root, "db"));
    }

    @Test
    void onlyPlainNamesBecomePartOfACommand() {
        assertEquals(Optional.empty(), DiskJob.parse("db; reboot"));
        assertEquals(Optional.empty(), DiskJob.parse("--all"));
    }

    private void write(String content) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("run/libvirt/qemu")).resolve("db.xml"),
                "<domstatus state='running'>%s<domain/></domstatus>".formatted(content));
    }
}

package io.systole.host.migration;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.systole.control.migration.Hypervisor;
import io.systole.pacemaker.tools.Programs;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibvirtTest {
    @TempDir private Path directory;

    @Test
    void anAnswerInAnUnknownFormDoesNotMeanThatNoMigrationRuns() throws Exception {
        Path config = new StandIns(directory).file("web.xml", "<name>www</name>\n");
        var guest = new Hypervisor.Guest("web", Map.of("config", config.toString()));
        assertInstanceOf(Hypervisor.Idle.class, answering("Job type: 0").job(guest));
        assertInstanceOf(Hypervisor.Unknown.class, answering("Auftragstyp: 2").job(guest));
    }

    private static Libvirt answering(String output) {
        return new Libvirt((_, _) -> new Programs.Result(0, output, ""));
    }
}

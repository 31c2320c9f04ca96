package io.systole.hosts;

import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.comparison.Story;
import io.systole.hosts.comparison.StoryPicture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Checks what the picture in the README shows. This also draws it again:
/// `mvn -Dquick -pl proof/hosts -am verify -Dit.test=OneFailedMigrationIT -Drewrite`.
@RealHosts({GUESTS, LIBVIRT})
@EnabledIfSystemProperty(named = "it.test", matches = ".*OneFailedMigrationIT.*")
class OneFailedMigrationIT {

    @Test
    void noGuestRebootsUnderSystole() throws IOException {
        Story stock = Story.of(Scheduler.STOCK);
        Story systole = Story.of(Scheduler.SYSTOLE);
        assertEquals(0, systole.reboots());
        assertEquals(2, stock.reboots());
        if (Boolean.getBoolean("systole.rewrite"))
            Files.writeString(
                    Path.of(System.getProperty("systole.home"), "docs/one-failed-migration.svg"),
                    StoryPicture.of(stock, systole));
    }
}

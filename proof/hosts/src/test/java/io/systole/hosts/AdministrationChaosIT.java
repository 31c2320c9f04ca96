package io.systole.hosts;

import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.GUEST_STATE;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.chaos.AdministrationChaos;
import io.systole.hosts.cluster.RealHosts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// Random snapshots, commits, pivots, edits and reboots, mixed with host failures. A build plays one round; `-Dminutes=60`
/// plays as long as you like.
///
/// It fails if a write, a TPM or a UEFI variable is lost, or a VM stays down. `AdministrationChaos` excuses only a host's loss just
/// after a change of a disk. The round of a normal build waits for Systole, and excuses nothing.
@RealHosts({GUESTS, LIBVIRT, GUEST_STATE, SYSTEMD})
@Order(RealHosts.LONG)
class AdministrationChaosIT {
    /// Its round has a snapshot, a commit, both kinds of copy, edits, a restart and an emptied directory.
    private static final long SEED = 10;

    @Test
    void noAcknowledgedWriteAndNoTpmIsLost() throws IOException {
        long minutes = Long.getLong("systole.chaos.minutes", 0);
        Long seed = Long.getLong("systole.chaos.seed");
        assertEquals(
                List.of(),
                minutes == 0 && seed == null
                        ? AdministrationChaos.playPatiently(SEED)
                        : AdministrationChaos.play(
                                seed == null ? System.currentTimeMillis() : seed,
                                Duration.ofMinutes(minutes)));
    }
}

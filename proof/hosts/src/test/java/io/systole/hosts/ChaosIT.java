package io.systole.hosts;

import static io.systole.hosts.cluster.Software.CURL;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.chaos.Chaos;
import io.systole.hosts.cluster.RealHosts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// Random failures, several at a time. A build plays one round; `-Dminutes=60` plays as long as you like.
///
/// It fails if a guest is interrupted without need, if storage stops under a guest, or if the plan check has to leave out a step. It
/// also takes Systole at its word: it shuts down a host that "may be shut down", cuts the power of one after "Protected", and compares status,
/// news and history with the guests' ticks and the agents' log.
@RealHosts({GUESTS, SYSTEMD, CURL})
@Order(RealHosts.LONG)
class ChaosIT {
    private static final long SEED = 1;

    @Test
    void noGuestIsInterruptedWithoutNeed() throws IOException {
        long minutes = Long.getLong("systole.chaos.minutes", 0);
        long seed =
                Long.getLong(
                        "systole.chaos.seed", minutes == 0 ? SEED : System.currentTimeMillis());
        assertEquals(List.of(), Chaos.play(seed, Duration.ofMinutes(minutes)));
    }
}

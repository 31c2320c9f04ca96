package io.systole.schedulerd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When `turn.sh` lets xen1 begin an exchange. Time is simulated, and the claim of each host is a file.
class ExchangeTurnTest {
    private static final Path SCRIPTS =
            Path.of(
                    System.getProperty("systole.home", "../.."),
                    "app/schedulerd/src/main/scheduler");

    /// `$1` is what xen2 does in each second.
    private static final String SCRIPT =
            """
            set -eu
            . "$0/exchange.sh"
            . "$0/turn.sh"
            fail() { echo "refused with $1"; exit; }
            other=$1 now=0
            touch xen1 xen2
            date() { echo $now; }
            sleep() {
                [ "$1" != 10 ] || return 1 # no renewal
                now=$((now + 5)) && eval "$other"
            }
            ask() {
                [ ! -e silent ] || return 124
                if [ "$2" != --query ]; then printf %s "$6" >"${8:-xen1}" && return; fi
                for host in xen1 xen2; do
                    read -r value <$host || true
                    echo "name=\\"turn\\" host=\\"$host\\" value=\\"$value\\""
                done
            }
            eval "$other"
            take_turn
            echo "in minute $((now / 60))"
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            textBlock =
                    """
                    no other exchange            @ in minute 0     @ true
                    a crashed one on this host   @ in minute 0     @ [ $now != 0 ] || echo a >xen1
                    a crashed one on another     @ in minute 1     @ [ $now != 0 ] || echo a >xen2
                    one of three minutes         @ in minute 3     @ if [ $now -lt 180 ]; then echo $now; fi >xen2
                    one that claims just as soon @ in minute 2     @ if [ $now != 0 ] && [ $now -lt 120 ]; then echo $now; fi >xen2
                    one that never ends          @ refused with 75 @ echo $now >xen2
                    no answer from Pacemaker     @ refused with 75 @ touch silent
                    """)
    void anExchangeWaitsForOthersButNotForACrashedOne(
            String situation, String expected, String other, @TempDir Path directory)
            throws Exception {
        Process shell =
                new ProcessBuilder("sh", "-c", SCRIPT, SCRIPTS.toAbsolutePath().toString(), other)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        assertEquals(
                expected,
                new String(shell.getInputStream().readAllBytes(), UTF_8).strip(),
                situation);
    }
}

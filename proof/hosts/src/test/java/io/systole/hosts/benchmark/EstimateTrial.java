package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.domain.DomainCluster;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Compares the estimate for a drain with its real time, after one drain of other guests. The guests have filled their memory.
@RealHosts({GUESTS, LIBVIRT})
class EstimateTrial {
    private static final Pattern ESTIMATE = Pattern.compile("take about (\\d+) s");

    @Test
    void theSecondDrainIsEstimatedWithinAThird() throws IOException {
        try (var domains = DomainCluster.start("xen1", "xen2", "xen3")) {
            var homes =
                    new TreeMap<>(
                            Map.of(
                                    "filled64",
                                    "xen1",
                                    "filled384",
                                    "xen1",
                                    "filled128",
                                    "xen2",
                                    "filled512",
                                    "xen2",
                                    "filled1024",
                                    "xen2"));
            homes.forEach((guest, host) -> domains.define(guest, domains.host(host)));
            for (String guest : homes.keySet())
                until(guest + " has booted", () -> domains.cluster().boots(guest) == 1);
            domains.systole(
                            "add %s %s --param migration_speed=20"
                                    .formatted(
                                            String.join(" ", homes.keySet()),
                                            DomainCluster.PARAMETERS))
                    .expectSuccess();
            domains.untilAnswers("drain xen1 --plan", "has an estimate", ESTIMATE.asPredicate());
            drain(domains, "xen1");
            domains.systole("undrain xen1 --stay --yes").expectSuccess();

            assertEquals(1, drain(domains, "xen2"), 1 / 3.0);
        }
    }

    /// Returns the estimate, divided by the time that the whole command has taken.
    private static double drain(DomainCluster domains, String host) {
        long began = System.nanoTime();
        String output = domains.systole("drain %s --yes".formatted(host)).expectSuccess();
        double seconds = (System.nanoTime() - began) / 1e9;
        int estimate =
                Integer.parseInt(
                        ESTIMATE.matcher(output).results().findFirst().orElseThrow().group(1));
        System.out.printf(
                "The drain of %s was estimated at %d s, and took %.0f s.%n",
                host, estimate, seconds);
        return estimate / seconds;
    }
}

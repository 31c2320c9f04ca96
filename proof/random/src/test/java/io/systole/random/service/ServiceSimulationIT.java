package io.systole.random.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Runs many a [ServiceWalk]. `systole.services.transitions` is the total number of transitions, `systole.simulation.seed` the first seed.
class ServiceSimulationIT {
    @Test
    void eachFailureIsReportedInTimeAndNoHealthyGuestIsRestarted() {
        var counts = new TreeMap<String, Integer>();
        var findings = new ArrayList<String>();
        long seed = Long.getLong("systole.simulation.seed", 1);
        System.out.println("services: walks from seed %d on".formatted(seed));
        int done = 0;
        while (done < Integer.getInteger("systole.services.transitions", 1000)
                && findings.size() < 5)
            try {
                done += new ServiceWalk(seed++, counts).run();
            } catch (AssertionError finding) {
                System.out.println(finding.getMessage());
                findings.add(finding.toString().lines().limit(2).collect(Collectors.joining(", ")));
            }
        System.out.println(done + " transitions carried out: " + counts);
        assertEquals(List.of(), findings);
        assertTrue(
                counts.containsKey(
                        ServiceWalk.ONLY_PORTS ? "VMs cut off by a migration" : "restarts"),
                counts::toString);
    }
}

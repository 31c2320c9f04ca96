package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.SizedGuests;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Hosts that are so full that a lost host's guest fits only if others migrate.
@RealHosts({GUESTS, LIBVIRT})
class RoomIT {
    @Test
    void twoGuestsMigrateToMakeRoomForALostOne() throws IOException {
        try (var domains = DomainCluster.start("xen1", "xen2", "xen3")) {
            Cluster cluster = domains.cluster();
            var guests = new SizedGuests(domains);
            guests.define("db", "xen1", SizedGuests.memory(1200));
            guests.define("web", "xen2", SizedGuests.memory(400));
            guests.define("mail", "xen2", SizedGuests.memory(400));
            guests.define("wiki", "xen2", SizedGuests.memory(600));
            guests.define("files", "xen3", SizedGuests.memory(1000));
            guests.add("db web mail wiki files");
            domains.untilAnswers(
                    "drain xen1 --plan", "knows all sizes", it -> !it.contains("no report"));
            domains.systole("declare-capacity --yes").expectSuccess();
            // Otherwise the host would return, with room of its own.
            domains.anyHost().run("crm_attribute --name stonith-action --update off");
            cluster.untilIdle();

            domains.lose(domains.host("xen1"));
            until("db has booted again", () -> cluster.boots("db") == 2);

            assertEquals(List.of("db", "wiki"), guests.on("xen2"));
            assertEquals(List.of("files", "mail", "web"), guests.on("xen3"));
            for (String guest : List.of("web", "mail", "wiki", "files"))
                assertEquals(1, cluster.boots(guest), guest);
        }
    }
}

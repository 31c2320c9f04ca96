package io.systole.hosts;

import static io.systole.hosts.cluster.ConfigurationPart.order;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.CommandLine;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `add`, `edit` and `remove` on guests that were started by hand: db by libvirt, mail by Xen. A restart would change the id of a
/// domain.
@RealHosts({GUESTS, LIBVIRT})
class VmLifecycleIT {
    private static final String XML = "/etc/libvirt/cluster/db.xml";
    private static final String IDS = "virsh domid db; xl list mail | awk '{ print $1, $2 }'";

    @Test
    void runningGuestsAreAddedEditedAndRemovedWithoutARestart() throws Exception {
        try (var cluster = ClusterSetup.textbook("xen1", "xen2").start()) {
            Host here = cluster.host("xen1");
            Host there = cluster.host("xen2");
            here.run("start-libvirt");
            there.run(
                    """
                    start-libvirt; make-guest db; make-guest mail
                    virsh define /shared/db.xml; virsh start db; virsh autostart db
                    mkdir -p /etc/xen/auto; cp /shared/mail.cfg /etc/xen; ln -s ../mail.cfg /etc/xen/auto
                    xl create /etc/xen/mail.cfg
                    """);
            String ids = there.run(IDS);
            var systole = CommandLine.on(here);

            String added = systole.type("add db mail").expectSuccess();
            assertTrue(added.contains("db runs on xen2.\nmail runs on xen2."), added);
            assertTrue(added.contains("mail starts after storage-clone"), added);
            assertEquals("", there.run("virsh list --autostart --name; ls /etc/xen/auto").strip());
            assertEquals(there.run("cat /etc/xen/mail.cfg"), here.run("cat /etc/xen/mail.cfg"));
            cluster.add(order("db", "mail"));
            assertEquals(List.of(), cluster.stockActions());

            here.run("sed 's|</uuid>|&<title>edited</title>|' " + XML + " >/run/db.xml");
            here.run("sed s/title/titel/g /run/db.xml >/run/invalid.xml");
            assertEquals(78, systole.type("edit db --file /run/invalid.xml").exitCode());
            systole.type("edit db --file /run/db.xml").expectSuccess();
            assertEquals(here.run("cat /run/db.xml"), there.run("cat " + XML));
            assertEquals("600", there.run("stat -c %a " + XML).strip());

            systole.type("remove db").expectSuccess();
            cluster.untilIdle();
            assertEquals(List.of(), cluster.stockActions());
            assertEquals(ids, there.run(IDS));
            String cib = here.run("cibadmin --query");
            assertFalse(cib.contains("\"db\"") || cib.contains("stop-orphan"), cib);
        }
    }
}

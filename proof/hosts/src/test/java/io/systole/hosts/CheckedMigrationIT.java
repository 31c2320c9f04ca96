package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// `busy` rewrites 4 MiB of its memory all the time, and is copied at 2 MiB/s: unaided it never arrives. Each host has its own copy
/// of the definition.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
@Order(RealHosts.LONG)
class CheckedMigrationIT {
    private static final String XML = "/etc/busy.xml";

    private static Cluster cluster;
    private static List<Systoled> daemons;

    private Host source;
    private Host target;
    private ServiceWatch watch;

    @BeforeAll
    static void start() {
        cluster = ClusterSetup.of("xen1", "xen2").start();
        cluster.coordinator()
                .run(
                        "crm_attribute --type op_defaults --name timeout --update 60s; make-guest busy");
        for (Host host : cluster.hosts()) host.run("start-libvirt; cp /shared/busy.xml " + XML);
        cluster.add(
                domain("busy")
                        .withParameter("config", XML)
                        .withParameter("force_stop", "true")
                        .withParameter("migration_speed", "2")
                        .withMeta("migration-throttle", "false")
                        .withMeta("migration-backoff", "5s"));
        daemons = cluster.hosts().stream().map(Systoled::on).toList();
        until(
                "both hosts have checked",
                Duration.ofSeconds(1),
                () ->
                        cluster.coordinator()
                                .attempt("attrd_updater -Q -A -n systole-checks | grep -c defines")
                                .output()
                                .strip()
                                .equals("2"));
    }

    @AfterAll
    static void end() throws IOException {
        daemons.forEach(Systoled::close);
        cluster.close();
    }

    @BeforeEach
    void findTheGuest() {
        source = cluster.host(cluster.where("busy"));
        target = cluster.hosts().stream().filter(it -> it != source).findFirst().orElseThrow();
        watch = cluster.watch();
    }

    /// The guest reboots if its memory is not as it has left it.
    @AfterEach
    void theGuestIsUnharmed() {
        for (Host host : cluster.hosts()) host.run("cp /shared/busy.xml " + XML);
        cluster.untilIdle();
        assertEquals(List.of(), watch.interruptionsOfGuests());
    }

    @Test
    void aBusyGuestArrivesOnlyIfItsPauseIsAllowed() {
        Command refused = systole("migrate busy " + target);
        assertEquals(12, refused.exitCode(), refused.output());
        assertSays(refused, "the guest is too busy: it needs a pause of ");
        assertEquals(source.name(), cluster.where("busy"));

        source.run(
                "crm_resource --resource busy --meta --set-parameter migration-max-pause --parameter-value 10s");
        untilFailuresAreForgotten();
        assertSays(systole("migrate busy " + target), "busy runs on " + target);
        assertEquals("running", target.run("virsh domstate busy").strip());
        untilSays("history busy", ", paused for ");
    }

    @Test
    void aMissingDefinitionIsNamedBeforeTheDrain() {
        target.run("rm " + XML);
        untilSays(
                "drain %s --plan".formatted(source),
                "its definition %s is missing there".formatted(XML));
        target.run("sed 's/<name>busy/<name>other/' /shared/busy.xml >" + XML);
        untilSays("drain %s --plan".formatted(source), "names another domain, other");
    }

    @Test
    void aDefinitionThatHasChangedOnTheSourceIsNamedEvenIfTheTargetIsLate() {
        String plan = "migrate busy %s --plan".formatted(target);
        String differs = "its definition there differs from that on " + source;
        source.run("sed -i 's|<devices>|<title>new</title>&|' " + XML);
        untilSays(plan, differs);

        Systoled late = daemons.get(cluster.hosts().indexOf(target));
        late.signal("STOP");
        try {
            Command answer = daemons.get(cluster.hosts().indexOf(source)).attempt(plan);
            String text = answer.output().replaceAll("\\s+", " ");
            assertEquals(10, answer.exitCode(), text);
            assertTrue(text.contains(differs) && text.contains("are late"), text);
        } finally {
            late.signal("CONT");
        }
    }

    @Test
    void missingDisksAndBridgesAreNamedBeforeTheDrain() {
        String devices =
                "<disk device='cdrom'><source file='/opt/a b.iso'/></disk><!-- <disk><source file='/old'/></disk> -->"
                        + "<interface><source bridge='br1'/></interface><interface><source bridge='br2'/></interface>";
        for (Host host : cluster.hosts())
            host.run(
                    "sed -i \"s|<devices>|&%s|\" %s; ip link add br2 type bridge"
                            .formatted(devices, XML));
        source.run(
                "touch '/opt/a b.iso'; ip link add br1 type bridge; ip link add port master br2 type veth; ip link set br2 up");

        // A host publishes its defects before its report, and only that has the warning.
        Command plan =
                untilSays("drain %s --plan".formatted(source), "its bridge br2 is down there");
        assertEquals(12, plan.exitCode());
        assertSays(plan, "its disk /opt/a b.iso is missing there");
        assertSays(plan, "its bridge br1 is missing there");
        assertFalse(plan.output().contains("/old"), plan.output());
    }

    @Test
    void aTargetThatRefusesConnectionsIsNamedBeforeAndAfterTheAttempt() {
        assertFalse(
                systole("doctor").output().contains(target + ": its"),
                "a healthy cluster has no finding");
        source.run(
                "ip route add prohibit 10.77.0.99; cp /etc/hosts /run/hosts; sed 's/.* %1$s$/10.77.0.99 %1$s/' /run/hosts >/etc/hosts"
                        .formatted(target));
        try {
            untilSays("doctor", "the connection for migrations fails (unable to connect to server");
            assertEquals(12, systole("migrate busy " + target).exitCode());
            untilSays(
                    "history busy",
                    "could not migrate from %s to %s: unable to connect to server"
                            .formatted(source, target));
        } finally {
            source.run("cat /run/hosts >/etc/hosts");
        }
        untilFailuresAreForgotten();
    }

    private static void untilFailuresAreForgotten() {
        until("the backoff has ended", Duration.ofSeconds(1), () -> cluster.failures().isEmpty());
        cluster.untilIdle();
    }

    private static Command systole(String arguments) {
        Command command = daemons.getFirst().attempt(arguments);
        System.out.println(command.output());
        return command;
    }

    /// On a busy machine a host may miss the five seconds that a command waits for its checks.
    private static Command untilSays(String arguments, String part) {
        var answers = new ArrayList<Command>();
        until(
                "`%s` says: %s".formatted(arguments, part),
                Duration.ofSeconds(2),
                () -> {
                    answers.add(systole(arguments));
                    return answers.getLast().output().replaceAll("\\s+", " ").contains(part);
                });
        return answers.getLast();
    }

    private static void assertSays(Command command, String part) {
        assertTrue(command.output().contains(part), command.output());
    }
}

package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Operator;
import io.systole.hosts.operator.Systoled;
import io.systole.pacemaker.journal.JournalGap;
import io.systole.pacemaker.journal.JournalReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The operator's daemon runs on each of three hosts, and is killed again and again.
@RealHosts({GUESTS, SYSTEMD})
@Order(RealHosts.LONG)
class SystoledIT {
    private static final List<String> RUN = List.of("xen2", "xen3", "xen1");

    /// What happened. When and why is not known exactly where the daemon did not run at that moment.
    private static final Pattern MOVEMENT = Pattern.compile("vm\\d [a-z ]+ xen\\d to xen\\d");

    private static final Random RANDOM =
            new Random(Long.getLong("systole.random.seed", System.nanoTime()));

    private static Cluster cluster;
    private static List<Systoled> daemons;
    private static Operator operator;

    @BeforeAll
    static void start() {
        cluster = ClusterSetup.of("xen1", "xen2", "xen3").withFencing().start();

        // Not yet: a controller that is killed on a busy machine may come back too late.
        cluster.host("xen1").run("crm_attribute --name stonith-enabled --update false");
        Systoled first = Systoled.on(cluster.host("xen1"));
        until("it listens", first::isConnected);
        // The others have to ask for what happened before their start.
        cluster.add(guest("vm1"), guest("vm2"), order("vm1", "vm2"));
        daemons =
                List.of(
                        first,
                        Systoled.on(cluster.host("xen2")),
                        Systoled.on(cluster.host("xen3")));
        operator = Operator.on(cluster.host("xen1"));
    }

    @AfterAll
    static void end() throws Exception {
        operator.close();
        daemons.forEach(Systoled::close);
        cluster.close();
    }

    @Test
    void aMaintenanceRunWorksOnEachHostOnceAndEachHostReportsTheSameHistory() throws IOException {
        var watch = cluster.watch();
        wish("maintain " + String.join(" ", RUN));
        for (String host : RUN) {
            whileDaemonsDie(host + "=working");
            assertEquals("Empty[]", operator.ask("state " + host));
            if (host.equals("xen3")) cluster.coordinator().kill("pacemaker-controld");
            wish("worked " + host);
        }
        whileDaemonsDie("{xen2=done, xen3=done, xen1=done}");
        until("all are back where they ran", () -> !document().contains("ran="));
        assertEquals(List.of(), watch.interruptions());
        for (Host host : cluster.hosts()) noStateOfTheRunCameTwice(host);

        Host target = cluster.host(cluster.where("vm1").equals("xen3") ? "xen2" : "xen3");
        daemons.forEach(daemon -> until("it listens again", daemon::isConnected));
        wish("migrate vm1 " + target);
        cluster.untilOn("vm1", target);
        until("the wish has left nothing behind", () -> !document().contains("cli-prefer"));
        until(
                "the daemons have told each other what they missed",
                Duration.ofSeconds(2),
                SystoledIT::isAllShared);
        eachHostReportsTheSameHistory(target);
        theLossOfAHostIsReportedWithItsRealTime(target);
    }

    private static JournalReader journal(Host host) {
        return new JournalReader(host.disk().resolve("var/lib/systole/journal"));
    }

    private static boolean isAllShared() {
        try {
            for (Host host : cluster.hosts())
                for (JournalGap gap : journal(host).unknownSince(Instant.EPOCH))
                    for (Host other : cluster.hosts())
                        if (other != host && !gap.knownTo(journal(other)).isEmpty()) return false;
            return true;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void wish(String wish) {
        until(
                "no other change comes between",
                () -> {
                    operator.ask("see");
                    return operator.ask(wish).equals("done");
                });
    }

    private static String document() {
        return cluster.host("xen1").run("cibadmin --query --local");
    }

    private static void whileDaemonsDie(String run) {
        // On a busy machine a daemon that is killed again and again would never get to its first
        // step.
        var kills = new AtomicInteger(3);
        until(
                run,
                () -> {
                    Systoled daemon = daemons.get(RANDOM.nextInt(daemons.size()));
                    // Each lives for 15 s on average; its start alone may take some on a busy
                    // machine.
                    if (RANDOM.nextInt(20) == 0
                            && daemon.isConnected()
                            && kills.getAndDecrement() > 0) daemon.kill();
                    return operator.ask("run").contains(run);
                });
    }

    private static void noStateOfTheRunCameTwice(Host host) throws IOException {
        var steps = new ArrayList<String>();
        journal(host)
                .between(
                        Instant.EPOCH,
                        Instant.now(),
                        entry ->
                                MaintenanceRun.of(entry.update().document())
                                        .forEach((worked, state) -> {
                                            String step = worked + " " + state;
                                            String latest = latest(steps, worked + " ");
                                            if (!step.equals(latest)) steps.add(step);
                                        }));
        assertTrue(steps.size() >= RUN.size(), steps::toString);
        assertEquals(new HashSet<>(steps).size(), steps.size(), steps::toString);
    }

    private static String latest(List<String> steps, String host) {
        return steps.stream().filter(step -> step.startsWith(host)).reduce("", (_, later) -> later);
    }

    private static void eachHostReportsTheSameHistory(Host target) {
        var histories = daemons.stream().map(daemon -> daemon.systole("history")).toList();
        String last = histories.getFirst().lines().toList().getLast();
        assertTrue(last.contains("vm1 migrated live"), last);
        for (String history : histories) {
            assertTrue(history.contains("vm1 started on"), history);
            assertEquals(movements(histories.getFirst()), movements(history));
            assertEquals(last, history.lines().toList().getLast());
        }
        String decision = daemons.getLast().systole("history show " + last.split(" ")[0]);
        assertTrue(decision.contains("because vm1 was asked to move to " + target), decision);
        String changes = daemons.getLast().systole("config history --all");
        assertTrue(changes.contains("hacluster on "), changes);
        assertTrue(changes.contains("node xen1: systole-run = 3:done"), changes);
    }

    private static void theLossOfAHostIsReportedWithItsRealTime(Host lost) {
        Host witness = cluster.host("xen1");
        witness.run("crm_attribute --name stonith-enabled --update true");
        cluster.untilIdle();
        Instant cut = Instant.now();
        lost.cutPower();

        until(
                "the recovery is told",
                Duration.ofSeconds(5),
                () ->
                        daemons.getFirst()
                                .systole("history vm1")
                                .contains("vm1 went down with " + lost + " and started"));
        String history = daemons.getFirst().systole("history vm1");
        assertTrue(history.contains(lost + " was fenced by xen"), history);
        String loss =
                history.lines()
                        .filter(line -> line.contains(lost + " was lost"))
                        .findFirst()
                        .orElseThrow();
        String[] words = loss.split(" +", 4);
        long reported =
                Long.parseLong(
                        witness.run("date +%%s --date '%s %s'".formatted(words[1], words[2]))
                                .strip());
        // Corosync takes 8 s to notice it.
        assertEquals((double) cut.getEpochSecond(), (double) reported, 6, loss);
    }

    private static List<String> movements(String history) {
        return MOVEMENT.matcher(history).results().map(MatchResult::group).toList();
    }
}

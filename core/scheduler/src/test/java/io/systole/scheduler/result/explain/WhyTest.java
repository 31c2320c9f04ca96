package io.systole.scheduler.result.explain;

import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.group;
import static io.systole.clusters.SmallCluster.vm;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The founding estate, asked "why?".
class WhyTest {
    private static final String[] MIGRATES = {"allow-migrate", "true"};

    /// domU1 runs on xen1, and domU2, which needs it, on xen2.
    private static SmallCluster estate(String... metaOfDomU1) {
        return new SmallCluster("xen1", "xen2")
                .resource(vm("domU1", metaOfDomU1))
                .resource(vm("domU2", MIGRATES))
                .constraint("<rsc_order id='someid' first='domU1' then='domU2'/>")
                .running("domU1", "xen1")
                .running("domU2", "xen2");
    }

    private record Told(String what, List<String> because) {}

    private static List<Told> reported(List<Why> whys) {
        return whys.stream().map(it -> new Told(it.what(), it.because())).toList();
    }

    private static Explanation explain(SmallCluster cluster) {
        return Stages.schedule(cluster, Policy.PACEMAKER).explanation();
    }

    @Test
    void aLiveMigrationReportsWhatDrivesItAway() {
        assertEquals(
                List.of(
                        new Told(
                                "domU1 migrates live from xen1 to xen2: it keeps running.",
                                List.of("xen1 is on standby"))),
                reported(
                        explain(estate(MIGRATES).attribute("xen1", "standby", "true"))
                                .why("domU1")));
    }

    @Test
    void whatIsNotTouchedSaysSo() {
        assertEquals(
                List.of(
                        new Told(
                                "Nothing happens to domU2: it stays on xen2.",
                                List.of("no other host can run it"))),
                reported(
                        explain(estate(MIGRATES).attribute("xen1", "standby", "true"))
                                .why("domU2")));
    }

    @Test
    void aRestartIsFollowedToTheMachineThatCannotMigrate() {
        var why =
                new Told(
                        "domU2 restarts on xen2: it is stopped and started again.",
                        List.of(
                                "domU2 is ordered after domU1 (constraint 'someid'), and domU1 moves from xen1 to xen2 by stop and"
                                        + " start",
                                "xen1 is on standby",
                                "domU1 can't migrate live: allow-migrate is not set"));
        var explanation = explain(estate().attribute("xen1", "standby", "true"));
        assertEquals(List.of(why), reported(explanation.why("domU2")));
        assertEquals(List.of(why), reported(explanation.interruptions()));
    }

    @Test
    void whoHasNoPlaceHearsOfEveryNode() {
        var cluster =
                estate(MIGRATES)
                        .attribute("xen1", "standby", "true")
                        .attribute("xen2", "standby", "true");
        assertEquals(
                List.of(
                        new Told(
                                "domU2 stops on xen2.",
                                List.of(
                                        "xen2 is on standby",
                                        "xen1 is on standby",
                                        "all hosts are on standby; to stop the whole cluster, use `systole shutdown` instead"))),
                reported(explain(cluster).why("domU2")));
    }

    @Test
    void aStrangerHasNoReasons() {
        assertEquals(List.of(), explain(estate(MIGRATES)).why("nobody"));
    }

    @Test
    void whatWaitsForItselfNeverBeginsAndTheConstraintsAreNamed() {
        var explanation =
                explain(
                        new SmallCluster("xen1")
                                .resource(dummy("dns") + dummy("ldap") + dummy("mail"))
                                .constraint("<rsc_order id='dns-ldap' first='dns' then='ldap'/>")
                                .constraint("<rsc_order id='ldap-mail' first='ldap' then='mail'/>")
                                .constraint("<rsc_order id='mail-dns' first='mail' then='dns'/>"));
        assertEquals(
                List.of(
                        new Told(
                                "dns should start on xen1, but that can never start.",
                                List.of(
                                        "dns waits for mail (constraint 'mail-dns')",
                                        "mail waits for ldap (constraint 'ldap-mail')",
                                        "ldap waits for dns (constraint 'dns-ldap')"))),
                reported(explanation.why("dns")));
    }

    @Test
    void reasonsFollowAGroupToWhereTheyBegin() {
        var explanation =
                explain(
                        new SmallCluster("xen1")
                                .resource(group("g", dummy("fs"), dummy("ip")))
                                .constraint(
                                        "<rsc_location id='never' rsc='g' node='xen1' score='-INFINITY'/>"));
        assertEquals(
                List.of(
                        "ip must run with fs (group 'g'), which is nowhere",
                        "fs may not run on xen1: location 'never' -INFINITY"),
                explanation.why("ip").getFirst().because());
    }

    @Test
    void theWordsOfAnAgentAreReportedWithoutTheSecretsThatTheyQuote() {
        var cluster =
                new SmallCluster("xen1")
                        .resource(
                                SmallCluster.primitive(
                                        "db", SmallCluster.parameters("db", "password", "sesame")))
                        .history(
                                "xen1",
                                "db",
                                PastOperation.op("stop")
                                        .with("rc-code", "1")
                                        .with("exit-reason", "sesame was refused"));
        assertEquals(
                "the stop of db on xen1 failed: error occurred (\"****** was refused\")",
                explain(cluster).why("db").getFirst().because().get(1));
    }
}

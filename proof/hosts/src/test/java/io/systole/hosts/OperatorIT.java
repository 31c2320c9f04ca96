package io.systole.hosts;

import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Operator;
import io.systole.hosts.operator.RandomOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Systole sees each change of a live cluster, and changes it safely. An operator sits at each of the two hosts.
@RealHosts
class OperatorIT {
    private static final String MEANWHILE = "the configuration has changed meanwhile";

    private static Cluster cluster;
    private static Host xen1;
    private static Operator one;
    private static Operator other;

    @BeforeAll
    static void start() {
        cluster = ClusterSetup.textbook("xen1", "xen2").start();
        cluster.add(guest("vm1"), guest("vm2"), order("vm1", "vm2"));
        xen1 = cluster.host("xen1");
        one = Operator.on(xen1);
        other = Operator.on(cluster.host("xen2"));
    }

    @AfterAll
    static void end() throws Exception {
        one.close();
        other.close();
        cluster.close();
    }

    private static void bothSeeTheDocument(String when) {
        assertEquals("same", one.ask("compare"), when);
        assertEquals("same", other.ask("compare"), when);
    }

    @Test
    void theCopyIsTheDocumentWhateverChanges() throws IOException {
        long seed = Long.getLong("systole.random.seed", new Random().nextLong());
        var options = new RandomOptions(seed);
        String kept =
                xen1.run("cibadmin --query --scope crm_config")
                        .replaceAll("</?crm_config>", "")
                        .replaceAll("\n *", "");
        for (int round = 0; round < 25; round++) {
            replaceOptions(options.next(kept));
            bothSeeTheDocument("-Dsystole.random.seed=%d, round %d".formatted(seed, round));
        }
        int readings = Integer.parseInt(one.ask("readings"));
        int patches = Integer.parseInt(one.ask("patches"));
        assertTrue(patches > 2 * readings, patches + " patches, read anew " + readings + " times");

        var many = new StringBuilder("<cluster_property_set id=\"many\">");
        for (int i = 0; many.length() < 600_000; i++)
            many.append(
                    "<nvpair id=\"many-%1$d\" name=\"many-%1$d\" value=\"%1$d\"/>".formatted(i));
        replaceOptions(
                "<crm_config>%s%s</cluster_property_set></crm_config>".formatted(kept, many));
        bothSeeTheDocument("600 KB at once");
        replaceOptions("<crm_config>%s</crm_config>".formatted(kept));
        bothSeeTheDocument("600 KB less");
        assertEquals(String.valueOf(readings), one.ask("readings"), "long patches arrive");
    }

    private static void replaceOptions(String section) throws IOException {
        Files.writeString(cluster.shared().resolve("options.xml"), section);
        xen1.run("cibadmin --replace --scope crm_config --xml-file /shared/options.xml");
    }

    @Test
    void ofTwoWritersWhoSawTheSameOneWinsAndTheOtherIsTold() {
        for (int round = 0; round < 5; round++) {
            bothSeeTheDocument("before both write");
            one.ask("see");
            other.ask("see");
            one.begin("option writer one-" + round);
            other.begin("option writer other-" + round);
            var answers = List.of(one.answer(), other.answer());
            assertTrue(answers.contains("done") && answers.contains(MEANWHILE), answers::toString);
            String winner = answers.getFirst().equals("done") ? "one" : "other";
            assertTrue(
                    xen1.run("crm_attribute --type crm_config --name writer --query --quiet")
                            .equals(winner + "-" + round));
        }
    }

    @Test
    void aChangeOfTheStatusDisturbsNoWriter() {
        one.ask("see");
        xen1.run("attrd_updater --name weather --update rain; sleep 1");
        assertEquals("done", one.ask("option weather noted"));
    }

    /// One operator begins, the other continues: all that must last stands in the document.
    @Test
    void aHostIsDrainedAndRefilledLiveAndNothingIsLeftBehind() {
        Host drained = cluster.host(cluster.where("vm1"));
        String before = other.ask("timeline vm1");
        var watch = cluster.watch();
        wish(one, "drain " + drained);
        assertEquals("Empty[]", one.ask("state " + drained));
        cluster.untilEmpty(drained);
        String refuge = cluster.where("vm1");

        wish(other, "undrain " + drained);
        assertEquals("Active[]", other.ask("state " + drained));
        cluster.untilOn("vm1", drained);
        assertEquals(List.of(), watch.interruptions());
        nothingIsLeftBehind();
        String journey = "%s %s %s".formatted(before, refuge, drained).strip();
        assertEquals(journey, one.ask("timeline vm1"));
        assertEquals(journey, other.ask("timeline vm1"));
    }

    @Test
    void aMaintenanceRunEmptiesEachHostInTurnLive() {
        var watch = cluster.watch();
        wish(one, "maintain xen2 xen1");
        assertEquals("{xen2=working, xen1=waiting}", one.ask("run"));
        assertEquals("Empty[]", one.ask("state xen2"));
        wish(other, "worked xen2");
        assertEquals("{xen2=done, xen1=working}", other.ask("run"));
        assertEquals("Empty[]", other.ask("state xen1"));
        wish(one, "worked xen1");
        assertEquals("{xen2=done, xen1=done}", one.ask("run"));
        assertEquals(List.of(), watch.interruptions());
        nothingIsLeftBehind();
    }

    private static void wish(Operator operator, String wish) {
        assertEquals("same", operator.ask("compare"));
        operator.ask("see");
        assertEquals("done", operator.ask(wish));
        assertEquals("settled", operator.ask("follow-up"));
    }

    private static void nothingIsLeftBehind() {
        String configuration = xen1.run("cibadmin --query --scope configuration");
        assertFalse(configuration.contains("cli-prefer"), configuration);
        assertFalse(configuration.contains("systole-drain"), configuration);
    }
}

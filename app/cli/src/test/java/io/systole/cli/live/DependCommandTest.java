package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.cluster.workflow.TemporaryEntries;
import io.systole.control.text.format.DependencyTree;
import io.systole.control.text.format.Display;
import java.io.StringReader;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `systole depend` and `systole separate`.
@Tag("ci")
class DependCommandTest extends TextbookCommands {
    private static Element xml(String text) {
        return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "test"))
                .root();
    }

    /// As another tool would.
    private void add(String section, String elements) {
        for (Element added : xml("<all>" + elements + "</all>").children())
            change(document ->
                    document.changingChild(
                            "configuration",
                            all -> all.changingChild(section, it -> it.adding(added))));
    }

    /// The attributes of the constraints that have this one.
    private List<Map<String, String>> constraints(String name, String value) {
        return CibValues.entries(cluster.document(), "constraints")
                .filter(it -> it.attribute(name, "").equals(value))
                .map(Element::attributes)
                .toList();
    }

    private void expectNoChange(String line, int exitCode, String... parts) {
        Element before = cluster.document();
        expect(line, exitCode, parts);
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()), line);
    }

    private int stops(String vm) {
        return cluster.running().counters(vm, cluster.now()).stops();
    }

    // ---- Dependencies.

    @Test
    void aDependencyIsOneOrderingThatIsReplacedAndRemovedWithoutATrace() {
        Element before = cluster.document();
        expectNoChange("depend web --on db --plan", 10, "web starts only after db has started.");
        expect("depend web --on db", 0, "web depends on db.");
        assertEquals(
                "[{id=order-db-web, first=db, then=web, kind=Mandatory, symmetrical=true}]",
                constraints("then", "web").toString());
        expectNoChange("depend web --on db --reason again", 0, "exists already");
        expectNoChange("depend web --on db --plan", 0);
        expect("depend web --on db --start-only", 0, "for its start only");
        assertEquals(
                "[{id=order-db-web, first=db, then=web, kind=Mandatory, symmetrical=false}]",
                constraints("then", "web").toString());
        expect("depend web --on db --remove", 0, "web starts without waiting for db.");
        expectNoChange("depend web --on db --remove", 0, "There is no such dependency.");
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
        assertNothingStopped();
    }

    @Test
    void theHistoryGetsTheOrderingAndItsReasonInOneChange() {
        Element before = cluster.document();
        expect("depend web --on db --reason ticket-17", 0);
        String lines =
                TemporaryEntries.otherChanges(before, cluster.document(), Disclosure.MASKED)
                        .toString();
        assertTrue(lines.contains("rsc_order order-db-web added"), lines);
        assertEquals(
                Optional.of("ticket-17"), CibValues.option(cluster.document(), CibValues.REASON));
        assertEquals(
                Long.parseLong(before.attribute("epoch", "")) + 1,
                Long.parseLong(cluster.document().attribute("epoch", "")));
    }

    @Test
    void anOrderingOfAnotherToolIsRecognisedAndKeepsItsOtherAttributes() {
        add(
                "constraints",
                "<rsc_order id='theirs' first='db' then='web' first-action='start' then-action='start' on-move='keep'/>");
        expectNoChange("depend web --on db", 0, "exists already");
        expect("depend web --on db --start-only", 0);
        var changed = constraints("then", "web");
        assertEquals(
                List.of("theirs keep false"),
                changed.stream()
                        .map(it ->
                                it.get("id")
                                        + " "
                                        + it.get("on-move")
                                        + " "
                                        + it.get("symmetrical"))
                        .toList());
    }

    @Test
    void anOptionalOrderingBecomesMandatory() {
        add("constraints", "<rsc_order id='theirs' first='db' then='web' score='0'/>");
        expect("depend web --on db", 0);
        assertEquals(
                "[{id=theirs, first=db, then=web, kind=Mandatory, symmetrical=true}]",
                constraints("then", "web").toString());
    }

    @Test
    void theKindOfAnOrderingCountsBeforeItsScore() {
        add(
                "constraints",
                "<rsc_order id='theirs' first='db' then='web' kind='Mandatory' score='0'/>");
        expectNoChange("depend web --on db", 0, "exists already");
    }

    @Test
    void aSetThatOrdersOthersTooIsLeftAlone() {
        add(
                "constraints",
                "<rsc_order id='chain'><resource_set id='s'><resource_ref id='db'/><resource_ref id='web'/><resource_ref id='mail'/></resource_set></rsc_order>");
        expectNoChange("depend web --on db", 0, "exists already");
        expectNoChange("depend web --on db --remove", 12, "chain also applies to other resources");
        expectNoChange(
                "depend web --on db --start-only", 12, "chain also applies to other resources");
        expectNoChange("depend mail --on db --remove", 0, "still waits for it, because of chain");
    }

    @Test
    void anIdThatIsTakenIsNotUsedAgain() {
        add("tags", "<tag id='order-db-web'><obj_ref id='mail'/></tag>");
        expect("depend web --on db", 0);
        assertEquals(1, constraints("id", "order-db-web-2").size());
    }

    @Test
    void aDependencyOnAStoppedVmStopsNothingWithoutConsent() {
        expect("stop db", 0);
        expect(
                "depend web --on db --plan",
                10,
                "0 outages",
                "db is not running. Until it does, web can't be started");
        change(document -> CibValues.withOption(document, "scheduling-policy", "pacemaker"));
        expectNoChange("depend web --on db", 11, "To accept the interruption of web, add --yes.");
        expect("depend web --on db --start-only", 0, "a drain of its host stops it");
        assertEquals(0, stops("web"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    db --on web           | <rsc_order id='a' first='db' then='mail'/><rsc_order id='b' first='mail' then='web' symmetrical='false'/> | web starts after mail (b) mail starts after db (a)
                    storage-clone --on db |                                                     | db starts after storage (storage-then-db)
                    vip --on web          | <rsc_order id='a' first='proxy' then='web'/>        | web starts after proxy (a) proxy starts after vip (group front)
                    front --on web        | <rsc_order id='a' first='vip' then='web'/>          | web starts after vip (a)
                    db --on mail          | <rsc_order id='a' first='db' then='clients'/>       | mail starts after db (a)
                    db --on mail          | <rsc_order id='a'><resource_set id='s'><resource_ref id='db'/><resource_ref id='clients'/></resource_set></rsc_order> | mail starts after web (a) web starts after db (a)
                    db --on web           | <rsc_order id='a' first='web' then='db' first-action='stop'/>                     | web starts after db (a)
                    db --on web           | <rsc_order id='a' first='web' then='db' first-action='stop' symmetrical='false'/> | web stops before db (a)
                    proxy --on front      |                                                     | one is a part of the other
                    db --on db            |                                                     | db can't depend on itself
                    """)
    void aCycleIsRefusedWithItsPath(String words, @Nullable String existing, String path) {
        add("tags", "<tag id='clients'><obj_ref id='web'/><obj_ref id='mail'/></tag>");
        add("constraints", existing == null ? "" : existing);
        expectNoChange("depend " + words + " --yes", 12, path);
        expectNoChange("depend " + words + " --plan -o json", 12, "\"verdict\": \"blocked\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    web --on db                |                                                                                      | web is stopped, and starts again when db has been recovered.
                    web --on db --start-only   |                                                                                      | web keeps running.
                    web --on db                | <rsc_order id='a' first='db' then='web' on-move='keep' symmetrical='false'/>         | web is stopped, and starts again
                    web --on db --start-only   | <rsc_order id='a' first='db' then='mail'/><rsc_order id='b' first='mail' then='web'/> | has been recovered, because of b and a.
                    web --on db --start-only   | <rsc_order id='a' first='db' then='mail'/><rsc_order id='b' first='mail' then='web' symmetrical='false'/> | web keeps running.
                    web --on db --start-only   | <rsc_order id='a' first='db' then='mail' symmetrical='false'/><rsc_order id='b' first='mail' then='web'/> | web keeps running.
                    web --on db --start-only   | <rsc_order id='a' first='db' then='mail'/><rsc_order id='b' first='mail' then='web' kind='Optional'/>     | web keeps running.
                    proxy --on db --start-only | <rsc_order id='a' first='db' then='vip'/>                                            | has been recovered, because of group front and a.
                    web --on db --remove       | <rsc_order id='a' first='db' then='web'/>                                            | web keeps running.
                    """)
    void whatThePlanSaysOfAFailureComesTrueUnderBothPolicies(
            String words, @Nullable String existing, String said) throws Exception {
        for (String policy : List.of("pacemaker", "continuity")) {
            start();
            change(document -> CibValues.withOption(document, "scheduling-policy", policy));
            add("constraints", existing == null ? "" : existing);
            expect("depend " + words, 0, "If db fails, ", said);
            cluster.resourceFaults().crash("db");
            pass(300);
            assertEquals(2, cluster.running().counters("db", cluster.now()).starts(), policy);
            String vm = words.substring(0, words.indexOf(' '));
            assertEquals(said.contains("keeps running") ? 0 : 1, stops(vm), policy);
            assertTrue(host(vm).isPresent(), policy);
        }
    }

    @Test
    void thePlanPromisesNothingWhereAColocationOrACloneDecides() {
        expect(
                "depend web --on storage-clone --plan",
                10,
                "If an instance of storage-clone fails, web may be interrupted, too.");
        add("constraints", "<rsc_colocation id='near' rsc='web' with-rsc='db' score='INFINITY'/>");
        expect(
                "depend web --on db --start-only --plan",
                10,
                "web may be interrupted, too, because of near.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    depend web --on bd                         | 66 | There is no VM 'bd'
                    depend fence-kvm1 --on db                  | 66 | does not apply to
                    depend --on db                             | 64 | Name one VM
                    depend web --remove                        | 64 | Name one VM
                    depend web --on db --on mail               | 64 | Name one VM
                    depend web --on db --remove --start-only   | 64 | Use either
                    separate web web                           | 64 | different VMs
                    separate web storage-clone                 | 66 | does not apply to
                    separate web db --always --remove          | 64 | Use either
                    """)
    void badInputChangesNothing(String line, int exitCode, String said) {
        expectNoChange(line, exitCode, said);
    }

    // ---- The list.

    @Test
    void theTreeShowsEachDependencyOnceAndCanBeNarrowedToOneVm() {
        for (String line :
                List.of(
                        "depend web --on db",
                        "depend mail --on db --start-only",
                        "depend front --on web",
                        "separate web mail")) expect(line, 0);
        expect("depend", 0);
        assertEquals(
                """
                Each resource depends on the one above it that is less indented:
                  storage-clone
                    db
                  db
                    mail (start-only)
                    web
                      front
                In a group, each member depends on those before it, and restarts with them:
                  front: vip, proxy
                On different hosts:
                  mail is kept from web (if possible)
                """,
                out);
        expect("depend front", 0, "storage-clone", "web");
        assertNotReported("mail");
        expect("depend -o json", 0, "\"symmetrical\": false");
    }

    private static List<String> tree(IntUnaryOperator needed) {
        var resources = new StringBuilder();
        var orderings = new StringBuilder();
        for (int i = 0; i < 1000; i++) {
            resources.append(
                    "<primitive id='vm%d' class='ocf' provider='heartbeat' type='Xen'/>"
                            .formatted(i));
            if (needed.applyAsInt(i) != i)
                orderings.append(
                        "<rsc_order id='o%d' first='vm%d' then='vm%1$d'/>"
                                .formatted(i, needed.applyAsInt(i)));
        }
        var graph =
                new DependencyGraph(
                        CibReader.fromTree(
                                xml(
                                        "<cib><configuration><resources>%s</resources><constraints>%s</constraints></configuration></cib>"
                                                .formatted(resources, orderings))));
        String text = DependencyTree.format(graph, graph.dependencies(), Display.PORTABLE);
        var words = new HashSet<>(List.of(text.split("[\\s,:]+")));
        assertTrue(IntStream.range(0, 1000).allMatch(i -> words.contains("vm" + i)));
        assertTrue(text.lines().allMatch(line -> line.length() <= Display.DEFAULT_WIDTH));
        return text.lines().toList();
    }

    @Test
    void aThousandVmsFitOnAFewScreensAndNeitherAChainNorACycleBreaksTheTree() {
        assertTrue(tree(i -> i - i % 50).size() < 150);
        assertTrue(tree(i -> Math.max(0, i - 1)).size() < 1100);
        assertTrue(tree(i -> (i + 1) % 1000).size() < 1100);
    }

    // ---- Separations.

    @Test
    void separatedVmsMigrateApartAndShareAHostOnlyWhenThereIsNoOther() {
        expect("migrate web kvm2", 0);
        Element before = cluster.document();
        expect(
                "separate db web",
                0,
                "web migrates live from kvm2",
                "are kept on different hosts if possible");
        assertNotEquals(host("db"), host("web"));
        expectNoChange("separate web db", 0, "exists already");
        expect("drain kvm1 kvm3", 13);
        assertEquals(host("db"), host("web"));
        expect("undrain kvm1 kvm3 --stay", 0);
        expect("separate web db --remove", 0, "may run on the same host");
        assertEquals(
                CibValues.entries(before, "constraints").count(),
                CibValues.entries(cluster.document(), "constraints").count());
        assertNothingStopped();
    }

    @Test
    void alwaysReplacesTheRulesOfAllPairsAndIsNotBrokenByADrain() {
        add("constraints", "<rsc_colocation id='theirs' rsc='web' with-rsc='db' score='-500'/>");
        expectNoChange("separate web db", 0, "exists already");
        expect(
                "separate web db mail --always",
                0,
                "With fewer than 3 hosts available, not all of them can run");
        assertEquals(
                3,
                constraints("score", "-INFINITY").stream()
                        .filter(it -> it.containsKey("with-rsc"))
                        .count());
        assertEquals(List.of(), constraints("id", "theirs"));
        expectNoChange("drain kvm1", 12);
    }

    @Test
    void aSetIsRemovedOnlyAsAWhole() {
        add(
                "constraints",
                "<rsc_colocation id='trio' score='-INFINITY'><resource_set id='s'><resource_ref id='db'/><resource_ref id='web'/><resource_ref id='mail'/></resource_set></rsc_colocation>");
        expectNoChange("separate db mail --always", 0, "exists already");
        expectNoChange("separate db mail --remove", 12, "trio also applies to other resources");
        expect("separate db mail web --remove", 0);
        assertEquals(List.of(), constraints("id", "trio"));
    }

    @Test
    void whatMustRunTogetherIsNotSeparated() {
        add(
                "constraints",
                "<rsc_colocation id='a' rsc='web' with-rsc='vip' score='INFINITY'/><rsc_colocation id='b' rsc='mail' with-rsc='proxy' score='INFINITY'/>");
        expectNoChange(
                "separate web mail",
                12,
                "web and mail must run on the same host, because of a, group front and b.");
    }

    @Test
    void aRuleThatLeavesAVmWithoutAHostInterruptsNothingWithoutConsent() {
        expect("avoid web kvm3", 0);
        expect("avoid db kvm3", 0);
        expect("avoid mail kvm3", 0);
        expectNoChange(
                "separate web db mail --always --yes",
                12,
                "The rule can't be met without an outage");
        expect("separate web db mail --plan", 10, "stay together on");
        change(document -> CibValues.withOption(document, "scheduling-policy", "pacemaker"));
        expectNoChange("separate web db mail --always", 11, "stays down");
    }
}

package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulated.Fault.Done;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Each story must end with the same operations here as on the real hosts of `proof/hosts`.
class StoriesTest {
    private static final Path STORIES =
            Path.of(
                    System.getProperty("systole.home", "../.."),
                    "proof/scenarios/src/test/resources/stories");
    private static final Set<String> TASKS = Set.of("start", "stop", "migrate_to", "migrate_from");

    private static final String DOCUMENT =
            """
            <cib validate-with="pacemaker-3.0"><configuration><crm_config><cluster_property_set id="o">
            <nvpair id="o1" name="scheduling-policy" value="continuity"/></cluster_property_set></crm_config>
            <nodes><node id="1" uname="coordinator"/><node id="2" uname="source"/><node id="3" uname="target"/></nodes>
            <resources><primitive id="fence" class="stonith" type="fence_test"/>
            <primitive id="vm1" class="ocf" provider="heartbeat" type="Xen"><meta_attributes id="m1">
            <nvpair id="m11" name="allow-migrate" value="true"/></meta_attributes>
            <operations><op id="m12" name="monitor" interval="10s"/></operations></primitive>
            <primitive id="vm2" class="ocf" provider="heartbeat" type="Xen"><meta_attributes id="m2">
            <nvpair id="m21" name="allow-migrate" value="true"/></meta_attributes></primitive></resources>
            <constraints><rsc_order id="vm1-vm2" first="vm1" then="vm2"/></constraints>
            <rsc_defaults><meta_attributes id="d"><nvpair id="d1" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
            </configuration><status/></cib>
            """;

    private final List<String> operations = new ArrayList<>();
    private final Set<String> known = new HashSet<>();
    private boolean failsNext;

    @TestFactory
    Stream<DynamicTest> stories() throws IOException {
        try (var files = Files.list(STORIES)) {
            return files.sorted().toList().stream()
                    .map(file ->
                            DynamicTest.dynamicTest(
                                    file.getFileName().toString(),
                                    () -> new StoriesTest().play(Files.readString(file))));
        }
    }

    private void play(String story) {
        String[] parts = story.split("----\n", 2);
        var setup = SimulatedCluster.Setup.usual(1).with((call, _) -> fault(call));
        var cluster = new SimulatedCluster(document(), setup);
        cluster.powerOn();
        settle(cluster);
        move(cluster, "source");
        settle(cluster);
        cluster.watch(this::addOperations);
        addOperations(cluster.document());
        operations.clear();

        failsNext = parts[0].contains("vm1 migrate_to fails");
        move(cluster, "target");
        if (parts[0].contains("the coordinator dies")) {
            cluster.runTo(cluster.now().plusSeconds(3));
            cluster.membership().killController(cluster.coordinator().orElseThrow());
        }
        settle(cluster);
        assertEquals(parts[1].strip(), String.join("\n", operations));
    }

    private static Element document() {
        var in = new ByteArrayInputStream(DOCUMENT.getBytes(StandardCharsets.UTF_8));
        return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(in, "a test")).root();
    }

    private static void move(SimulatedCluster cluster, String target) {
        var pin = new PlacementPin(PlacementPin.Kind.PIN, new NodeName(target), Optional.empty());
        cluster.change(cluster.document(), pin.in(cluster.document(), "vm1"));
    }

    private Optional<Fault> fault(AgentCall call) {
        if (!failsNext || !call.is(Task.MIGRATE_TO)) return Optional.empty();
        failsNext = false;
        return Optional.of(new Fault.Fails(Done.NOTHING));
    }

    private static void settle(SimulatedCluster cluster) {
        while (true) {
            cluster.step();
            if (!cluster.isIdle()) continue;
            var view = ClusterView.of(cluster.document(), cluster.now(), Policy.CONTINUITY);
            Optional<Element> due = PendingChanges.due(view);
            if (due.isPresent()) cluster.change(cluster.document(), due.get());
            else if (view.isSettled() && view.nextTry().isEmpty()) return;
        }
    }

    /// Adds the finished operations of VMs, as the histories show them.
    private void addOperations(Element document) {
        for (Element state : document.child("status").orElseThrow().children()) {
            state.selfAndDescendants()
                    .filter(entry -> entry.is("lrm_rsc_op"))
                    .filter(entry -> TASKS.contains(entry.attribute("operation", "")))
                    .filter(entry -> !entry.attribute("op-status", "").equals("-1"))
                    .filter(entry -> entry.attribute("operation_key", "").startsWith("vm"))
                    .filter(entry ->
                            known.add(state.id() + entry.attribute("transition-magic", "")))
                    .forEach(
                            entry -> operations.add(describe(entry, state.attribute("uname", ""))));
        }
    }

    private static String describe(Element entry, String host) {
        String resource = entry.attribute("operation_key", "").split("_")[0];
        boolean worked = entry.attribute("rc-code", "").equals("0");
        return "%s %s on %s%s"
                .formatted(
                        resource, entry.attribute("operation", ""), host, worked ? "" : ": failed");
    }
}

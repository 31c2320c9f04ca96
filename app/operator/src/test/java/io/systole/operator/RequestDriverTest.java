package io.systole.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.model.NodeName;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A daemon on each host of a simulated cluster.
@Tag("ci")
class RequestDriverTest {
    private final SimulatedCluster cluster =
            new SimulatedCluster(founding(), SimulatedCluster.Setup.usual(1));
    private final List<String> log = new ArrayList<>();
    private final List<NodeName> hosts = List.copyOf(CibValues.hosts(cluster.document()).keySet());
    private final List<RequestDriver> drivers = hosts.stream().map(this::driver).toList();

    private RequestDriver driver(NodeName host) {
        return new RequestDriver(
                cluster,
                _ -> cluster.coordinator().filter(host::equals).isPresent(),
                cluster::now,
                new FailingTasks(log::add).task("requests", "Continued."));
    }

    private static Element founding() {
        Path file = Path.of(System.getProperty("systole.home"), "examples/founding/cib.xml");
        try (var in = Files.newInputStream(file)) {
            return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(in, file.toString())).root();
        } catch (IOException missing) {
            throw new AssertionError(missing);
        }
    }

    private void settle() {
        Instant end = cluster.now().plus(Duration.ofHours(1));
        while (cluster.now().isBefore(end)) {
            cluster.step();
            drivers.forEach(RequestDriver::step);
        }
    }

    private State state(NodeName host) {
        return Objects.requireNonNull(MaintenanceRun.of(cluster.document()).get(host));
    }

    @Test
    void aMaintenanceRunGoesFromHostToHostThoughTheCoordinatorChanges() {
        cluster.powerOn();
        settle();
        Element document = cluster.document();
        cluster.change(document, MaintenanceRun.begin(document, hosts));
        for (NodeName host : hosts) {
            settle();
            assertEquals(State.WORKING, state(host));
            cluster.coordinator().ifPresent(cluster.membership()::killController);
            settle();
            document = cluster.document();
            cluster.change(document, MaintenanceRun.worked(document, host, cluster.now()));
        }
        settle();
        for (NodeName host : hosts) assertEquals(State.DONE, state(host));
        assertFalse(
                PendingChanges.hasUnfinishedRequests(cluster.document()), "nothing is left behind");
        assertTrue(log.isEmpty(), log::toString);
    }

    @Test
    void onlyTheDcBalancesAndOnlyWithTheOption() {
        cluster.startDaemons();
        cluster.powerOn();
        settle();
        NodeName first = hosts.getFirst();
        change(it -> MigrationRule.begin(it, "domU2", first, cluster.now()));
        change(it -> ResourceSettings.with(it, "domU2", "resource-stickiness", "500"));
        cluster.runTo(cluster.now().plus(Duration.ofHours(3)));
        change(it ->
                ResourceSettings.with(MigrationRule.end(it, "domU2"), "domU1", "balance", "false"));
        List.of("domU1", "domU2").forEach(it -> cluster.load().set(it, 7));
        var status = new FailingTasks(log::add).task("balance", "");
        var onDc = new Balancer(cluster, _ -> true, cluster::now, status, log::add);
        onDc.step();
        change(it -> CibValues.withOption(it, "balance", "auto"));
        new Balancer(cluster, _ -> false, cluster::now, status, log::add).step();
        assertEquals(List.of(), log);
        onDc.step();
        onDc.step();
        assertEquals(
                List.of("Load balancing moves domU2: xen1 CPU 88 → 44 %, xen2 0 → 44 %."), log);
        settle();
        assertEquals(Optional.of(hosts.getLast()), cluster.running().host("domU2"));
    }

    private void change(UnaryOperator<Element> change) {
        assertEquals(
                ClusterReply.accepted(),
                cluster.change(cluster.document(), change.apply(cluster.document())));
        cluster.runTo(cluster.now().plus(Duration.ofMinutes(5)));
    }
}

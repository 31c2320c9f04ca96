package io.systole.scheduler.result.outage;

import static io.systole.clusters.PastOperation.NO_PARAMETERS;
import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.needy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.SmallCluster;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImpactReportTest {
    private static final String DB_THEN_WEB = "<rsc_order id='db-web' first='db' then='web'/>";

    private static ImpactReport impact(SmallCluster cluster, Policy policy) {
        return Stages.schedule(cluster, policy).impact();
    }

    private static ResourceImpact of(ImpactReport impact, String resource) {
        return impact.impacts().stream()
                .filter(it -> it.resource().equals(resource))
                .findFirst()
                .orElseThrow();
    }

    private static ResourceImpact.Outage outage(ImpactReport impact, String resource) {
        return assertInstanceOf(ResourceImpact.Outage.class, of(impact, resource));
    }

    private static SmallCluster twoVms() {
        var cluster = new SmallCluster("xen1", "xen2");
        return cluster.resource(dummy("db"))
                .resource(dummy("web", "allow-migrate", "true"))
                .running("db", "xen1")
                .running("web", "xen2")
                .attribute("xen1", "standby", "on");
    }

    @Test
    void aLiveMoveIsNoOutage() {
        var cluster = new SmallCluster("xen1", "xen2");
        cluster.resource(dummy("web", "allow-migrate", "true"))
                .running("web", "xen1")
                .attribute("xen1", "standby", "on");
        var impact = impact(cluster, Policy.CONTINUITY);
        assertEquals(
                List.of(new ResourceImpact.Live("web", new NodeName("xen1"), new NodeName("xen2"))),
                impact.live());
        assertEquals(List.of(), impact.outages());
    }

    @Test
    void anOutageNamesItsConstraintsAndItsCause() {
        var impact = impact(twoVms().constraint(DB_THEN_WEB), Policy.PACEMAKER);
        var outage = outage(impact, "web");
        assertEquals(InterruptionCause.DEPENDENCY, outage.kind());
        assertEquals(Justification.UNASKED, outage.justification());
        assertEquals(List.of("db-web"), outage.rules());
        assertTrue(
                outage.because()
                        .startsWith(
                                "web is ordered after db (constraint 'db-web'), and db moves from xen1"));
    }

    @Test
    void aResourceThatCannotMigrateMayBeMovedByStopAndStart() {
        var outage = outage(impact(twoVms(), Policy.CONTINUITY), "db");
        assertEquals(InterruptionCause.RELOCATED, outage.kind());
        assertEquals(Justification.CONSENTED, outage.justification());
        assertEquals(Optional.of(new NodeName("xen2")), outage.to());
    }

    @Test
    void aResourceStaysIfMovingItWouldInterruptAnotherWithoutConsent() {
        var impact = impact(twoVms().constraint(DB_THEN_WEB), Policy.CONTINUITY);
        assertEquals(List.of(), impact.outages());
        assertEquals(
                List.of(
                        "db stays on xen1: otherwise web would restart on xen2; web is ordered after db (constraint 'db-web'), and db would move from xen1 to xen2 by stop and start; xen1 is on standby; db can't migrate live: allow-migrate is not set."),
                impact.stays().stream().map(HeldResource::describe).toList());
    }

    @Test
    void aResourceThatIsStoppedAnywayIsNotReportedAsStaying() {
        var cluster = new SmallCluster("xen1", "xen2");
        cluster.resource(
                        "<group id='pair'>"
                                + dummy("db", "target-role", "Stopped")
                                + dummy("web", "allow-migrate", "true")
                                + "</group>")
                .constraint("<rsc_location id='here' rsc='pair' node='xen2' score='-INFINITY'/>")
                .running("db", "xen1")
                .running("web", "xen1")
                .attribute("xen1", "standby", "on");
        var impact = impact(cluster, Policy.CONTINUITY);
        assertEquals(InterruptionCause.DEPENDENCY, outage(impact, "web").kind());
        assertEquals(List.of(), impact.stays());
    }

    @Test
    void nothingIsHeldForAResourceThatIsInterruptedAnyway() {
        var cluster = new SmallCluster("xen1", "xen2");
        cluster.resource(dummy("disk", "target-role", "Stopped"))
                .resource(dummy("db"))
                .resource(dummy("web", "allow-migrate", "true"))
                .constraint(DB_THEN_WEB + "<rsc_order id='disk-web' first='disk' then='web'/>")
                .running("disk", "xen1")
                .running("db", "xen1")
                .running("web", "xen2")
                .attribute("xen1", "standby", "on");
        var impact = impact(cluster, Policy.CONTINUITY);
        assertEquals(
                List.of("disk", "db", "web"),
                impact.outages().stream().map(ResourceImpact.Outage::resource).toList());
        assertEquals(List.of(), impact.stays());
    }

    @Test
    void aStartingResourceLeavesOnlyAfterItsStart() {
        var cluster = new SmallCluster("xen1", "xen2");
        cluster.resource(dummy("web", "allow-migrate", "true"))
                .history("xen1", "web", op("start").pending().with("op-digest", NO_PARAMETERS))
                .attribute("xen1", "standby", "on");
        var impact = impact(cluster, Policy.CONTINUITY);
        assertEquals(List.of(), impact.outages());
        assertEquals(
                List.of(
                        "web stays on xen1: otherwise web would move from xen1 to xen2 by stop and start; the start of web has not finished; xen1 is on standby; web can't migrate live: its start is still in progress."),
                impact.stays().stream().map(HeldResource::describe).toList());
    }

    @Test
    void targetRoleStoppedIsConsent() {
        var cluster = new SmallCluster("xen1", "xen2");
        cluster.resource(dummy("db", "target-role", "Stopped"))
                .resource(dummy("web", "allow-migrate", "true"))
                .constraint(DB_THEN_WEB)
                .running("db", "xen1")
                .running("web", "xen2");
        var impact = impact(cluster, Policy.CONTINUITY);
        assertEquals(InterruptionCause.DISABLED, outage(impact, "db").kind());
        assertEquals(Justification.CONSENTED, outage(impact, "web").justification());
        assertEquals(List.of(), impact.stays());
    }

    @Test
    void anOutageForLackOfQuorumIsNotPlanned() {
        var cluster = new SmallCluster("xen1", "xen2").option("no-quorum-policy", "stop");
        cluster.resource(dummy("web", "allow-migrate", "true")).running("web", "xen1");
        var impact = impact(cluster.withoutQuorum(), Policy.CONTINUITY);
        assertEquals(InterruptionCause.NO_QUORUM, outage(impact, "web").kind());
        assertEquals(List.of(), impact.planned());
    }

    @Test
    void twoVmsThatDoNotFitOnOneNodeDoNotSwapNodes() {
        var cluster =
                new SmallCluster("xen1", "xen2")
                        .option("placement-strategy", "utilization")
                        .capacity("xen1", "memory", 3)
                        .capacity("xen2", "memory", 3);
        cluster.resource(needy("a", "memory", 2, "allow-migrate", "true"))
                .resource(needy("b", "memory", 2, "allow-migrate", "true"))
                .prefer("a", "xen2", "100")
                .prefer("b", "xen1", "100")
                .running("a", "xen1")
                .running("b", "xen2");
        assertEquals(2, impact(cluster, Policy.PACEMAKER).live().size());
        assertEquals(List.of(), impact(cluster, Policy.CONTINUITY).live());
    }

    private static SmallCluster cloneOnTwoHosts(String drained) {
        var cluster = new SmallCluster("xen1", "xen2");
        return cluster.resource("<clone id='disks'>" + dummy("disk") + "</clone>")
                .running("disk", "xen1")
                .running("disk", "xen2")
                .attribute(drained, "standby", "on");
    }

    @Test
    void anInstanceThatLeavesADrainedNodeWhileOthersGoOnIsNoOutage() {
        var impact = impact(cloneOnTwoHosts("xen1"), Policy.CONTINUITY);
        assertEquals(List.of(), impact.outages());
        assertEquals(
                List.of(new ResourceImpact.Leaves("disk:0", new NodeName("xen1"), "disks")),
                impact.leaving());
    }

    @Test
    void theLastInstanceThatLeavesIsAnOutage() {
        var cluster = cloneOnTwoHosts("xen1").attribute("xen2", "standby", "on");
        var impact = impact(cluster, Policy.CONTINUITY);
        assertEquals(2, impact.outages().size());
        assertEquals(List.of(), impact.leaving());
    }
}

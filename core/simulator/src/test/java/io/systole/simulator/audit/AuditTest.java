package io.systole.simulator.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.Modification;
import io.systole.simulator.RunOutcome;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.forecast.Surroundings;
import io.systole.simulator.remedy.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditTest {
    private static final Instant PRESENT = Instant.parse("2026-07-01T08:00:00Z");

    /// The quorum always holds, and each fencing works.
    private static final Surroundings FAVOURABLE =
            new Surroundings() {
                @Override
                public List<Modification> reactionTo(Cib cib) {
                    return List.of();
                }

                @Override
                public boolean canFence(Cib cib, NodeName host) {
                    return true;
                }

                @Override
                public boolean quorumOutlastsLoss() {
                    return true;
                }

                @Override
                public void beforePlan() {}
            };

    private static Forecast forecast(Cib cib, Policy policy) {
        return Forecast.of(
                new Schedule.Input(cib, PRESENT, policy, false),
                () -> Scheduler.observe(cib, PRESENT, policy),
                FAVOURABLE);
    }

    private static Audit audit(Cib cib) {
        return Audit.of(
                forecast(cib, Scheduler.policyOf(cib, PRESENT).orElse(Policy.PACEMAKER)),
                true,
                Audit.Workers.ONE_BY_ONE);
    }

    private static Cib example(String name) throws IOException {
        Path file = Path.of(System.getProperty("systole.home", "../.."), "examples", name + ".xml");
        return read(Files.readString(file), name);
    }

    private static Cib read(String xml, String name) {
        return switch (CibReader.read(xml, name)) {
            case ReadResult.Read(var cib) -> cib;
            case ReadResult.Refused(var problems) -> throw new AssertionError(problems);
        };
    }

    @Test
    void drainingTheHostOfADatabaseRestartsVirtualMachinesOnOtherHosts() throws IOException {
        var audit = audit(example("audit/database"));
        AuditFinding worst = audit.findings().getFirst();
        assertEquals(HostScenario.DRAINED, worst.event());
        assertEquals(List.of(new NodeName("alpha")), worst.hosts());
        assertEquals(List.of("shop", "wiki"), worst.resources());
        assertEquals(Remedy.Harm.RELAXATION, worst.remedy().orElseThrow().fix().harm());
    }

    @Test
    void whatStartsInALaterTransitionDoesNotStayDown() {
        var host = new NodeName("n1");
        var events = new EventSimulator(forecast(crowded(), Policy.CONTINUITY).afterwards());

        // Room is made for app only when db has some.
        assertTrue(
                staysDown(
                        "app",
                        HostScenario.LOST.in(events.present(), host).first().impact().outages()));
        assertFalse(staysDown("app", events.simulate(host, HostScenario.LOST).outages()));
    }

    /// db and app fill n1. Each fits on n2 or n3 after five migrations, and one transition has at most eight.
    private static Cib crowded() {
        var nodes = new StringBuilder();
        var states = new StringBuilder();
        var vms = new StringBuilder(vm("db", 5) + vm("app", 5));
        var rules = new StringBuilder(location("db", 1) + location("app", 1));
        for (int at = 1; at <= 6; at++) {
            nodes.append(
                    "<node id='%d' uname='n%d'>%s</node>"
                            .formatted(at, at, memory("n" + at, at == 1 ? 10 : at <= 3 ? 5 : 4)));
            states.append(
                    "<node_state id='%d' uname='n%d' in_ccm='true' crmd='online' join='member' expected='member'/>"
                            .formatted(at, at));
            if (at != 2 && at != 3) continue;
            for (int i = 0; i < 5; i++) {
                vms.append(vm("vm" + at + i, 1));
                rules.append(location("vm" + at + i, at));
            }
        }
        return read(
                """
                <cib validate-with='pacemaker-3.9' have-quorum='1' dc-uuid='2'><configuration>
                  <crm_config><cluster_property_set id='options'>
                    <nvpair id='strategy' name='placement-strategy' value='utilization'/>
                  </cluster_property_set></crm_config>
                  <nodes>%s</nodes>
                  <resources><primitive id='fence' class='stonith' type='fence_xvm'/>%s</resources>
                  <constraints>%s<rsc_order id='order' first='db' then='app'/></constraints>
                  <rsc_defaults><meta_attributes id='defaults'>
                    <nvpair id='migrate' name='allow-migrate' value='true'/>
                    <nvpair id='stickiness' name='resource-stickiness' value='100'/>
                  </meta_attributes></rsc_defaults>
                </configuration><status>%s</status></cib>
                """
                        .formatted(nodes, vms, rules, states),
                "crowded");
    }

    private static String vm(String id, int memory) {
        return "<primitive id='%s' class='ocf' provider='heartbeat' type='VirtualDomain'>%s</primitive>"
                .formatted(id, memory(id, memory));
    }

    private static String memory(String owner, int amount) {
        return "<utilization id='%s-room'><nvpair id='%s-memory' name='memory' value='%d'/></utilization>"
                .formatted(owner, owner, amount);
    }

    private static String location(String vm, int host) {
        return "<rsc_location id='%s-home' rsc='%s' node='n%d' score='50'/>"
                .formatted(vm, vm, host);
    }

    private static boolean staysDown(String resource, List<Outage> outages) {
        return outages.stream().anyMatch(it -> it.resource().equals(resource) && it.to().isEmpty());
    }

    /// Simulates each event and compares the resources that are stopped. Clone instances don't count, because
    /// others keep running.
    @ParameterizedTest
    @ValueSource(strings = {"audit/database", "office/cib", "founding/cib"})
    void exactlyTheReportedInterruptionsHappen(String name) throws IOException {
        Cib cib = example(name);
        Set<String> cloned = cloned(cib);
        for (EventImpact trial : audit(cib).trials()) {
            if (trial.event() == HostScenario.RETURNED) continue;
            var reported = names(trial.outages(), trial);
            var stopped = stopped(cib, trial);
            reported.removeAll(cloned);
            stopped.removeAll(cloned);
            assertEquals(
                    reported,
                    stopped,
                    "%s %s by %s".formatted(trial.host(), trial.event(), trial.policy()));
        }
    }

    private static Set<String> cloned(Cib cib) {
        var cloned = new TreeSet<String>();
        cib.root()
                .visit(element -> {
                    if (element.is("clone")) element.visit(part -> cloned.add(part.id()));
                });
        return cloned;
    }

    /// Leaves out resources on a lost host, which need no stop.
    private static Set<String> names(List<Outage> outages, EventImpact trial) {
        var names = new TreeSet<String>();
        for (Outage outage : outages)
            if (trial.event() == HostScenario.DRAINED || !outage.from().equals(trial.host()))
                names.add(InstanceName.base(outage.resource()));
        return names;
    }

    private static Set<String> stopped(Cib cib, EventImpact trial) {
        var report =
                Simulation.run(
                        new SimulationRequest(
                                cib,
                                SimulationRequest.Depth.EXECUTION,
                                new SimulationRequest.EffectiveTime.OfDocument(),
                                List.of(trial.event().to(trial.host())),
                                List.of(),
                                trial.policy(),
                                PRESENT));
        var stopped = new TreeSet<String>();
        var migrated = new ArrayList<String>();
        for (RunOutcome.Line line : report.execution().orElseThrow().lines()) {
            if (!(line instanceof RunOutcome.Line.Done(var text))) continue;
            String[] words = text.split(" +");
            if (words.length < 5 || !words[0].equals("Resource")) continue;
            String resource = InstanceName.base(words[2]);
            if (words[3].equals("migrate_to")) migrated.add(resource);
            boolean counts = !resource.startsWith("fence") && !migrated.contains(resource);
            if (words[3].equals("stop") && counts) stopped.add(resource);
        }
        return stopped;
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit/database", "office/cib"})
    void everyRemedyAvoidsInterruptions(String name) throws IOException {
        Cib cib = example(name);
        var events = new EventSimulator(forecast(cib, Policy.PACEMAKER));
        for (AuditFinding finding : audit(cib).findings())
            for (AuditFinding.Tried tried : finding.remedy().stream().toList()) {
                int before =
                        unexpectedOutages(finding, host -> events.simulate(host, finding.event()));
                int after =
                        unexpectedOutages(
                                finding,
                                host -> {
                                    var changed =
                                            tried.fix()
                                                    .appliedTo(
                                                            new Schedule.Input(
                                                                    cib,
                                                                    PRESENT,
                                                                    Policy.PACEMAKER,
                                                                    false));
                                    return new EventSimulator(
                                                    forecast(changed.cib(), changed.policy()))
                                            .simulate(host, finding.event());
                                });
                assertTrue(after < before, tried.fix().command());
            }
    }

    private static int unexpectedOutages(
            AuditFinding finding, Function<NodeName, EventImpact> simulate) {
        return finding.hosts().stream()
                .map(simulate)
                .mapToInt(trial -> trial.unexpectedOutages().size())
                .sum();
    }
}

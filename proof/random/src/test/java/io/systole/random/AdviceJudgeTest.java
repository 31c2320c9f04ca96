package io.systole.random;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.Commands;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import io.systole.simulator.remedy.Goal;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The judge finds each kind of bad advice. The colocation is written as a set.
class AdviceJudgeTest {
    /// `web` prefers n2, but must run with `db`, which is banned from there. `mail` is disabled.
    private static final String CIB =
            """
            <cib validate-with="pacemaker-3.9" have-quorum="1">
              <configuration>
                <crm_config>
                  <cluster_property_set id="options">
                    <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
                  </cluster_property_set>
                </crm_config>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                <resources>
                  <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
                  <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
                  <primitive id="mail" class="ocf" provider="pacemaker" type="Dummy">
                    <meta_attributes id="mail-meta">
                      <nvpair id="mail-role" name="target-role" value="Stopped"/>
                    </meta_attributes>
                  </primitive>
                </resources>
                <constraints>
                  <rsc_location id="db-not-n2" rsc="db" node="n2" score="-INFINITY"/>
                  <rsc_location id="web-on-n2" rsc="web" node="n2" score="100"/>
                  <rsc_colocation id="together" score="INFINITY">
                    <resource_set id="both"><resource_ref id="db"/><resource_ref id="web"/></resource_set>
                  </rsc_colocation>
                </constraints>
              </configuration>
              <status>
                <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
                <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
              </status>
            </cib>
            """;

    private static final Instant NOW = Instant.parse("2026-07-01T08:00:00Z");
    private static final String START = meta("mail", "target-role", "Started");

    @Test
    void goodAdvicePasses() {
        assertEquals(List.of(), faults(START, ""));
    }

    @Test
    void aBrokenSetIsFound() {
        assertEquals(
                List.of("1: breaks together"),
                faults(
                        "cibadmin --delete --xml-text '<rsc_colocation id=\"together\"/>'",
                        "this interrupts web"));
    }

    @Test
    void aChainIsFound() {
        assertEquals(
                List.of("2: is a chain", "2: has a needless part"),
                faults(START + " && " + meta("db", "priority", "1"), ""));
    }

    @Test
    void anOverriddenProgramIsFound() {
        assertEquals(
                List.of("3: overrides a program"),
                faults("crm_attribute --node n1 --name '#health-disk' --update green", ""));
    }

    @Test
    void aHostThatCanNoLongerBeEmptiedIsFound() {
        assertEquals(
                List.of("4: keeps n1 from being emptied"),
                faults(meta("web", "is-managed", "false"), ""));
    }

    @Test
    void anInterruptionMustBeNamed() {
        String stop = meta("web", "target-role", "Stopped");
        assertEquals(
                List.of("5: does not say that it interrupts web"), faults(stop, "disable web"));
        assertEquals(List.of(), faults(stop, "disable web; this stops web"));
    }

    @Test
    void anUnknownCommandIsNoPass() {
        assertEquals(List.of("is not a known command"), faults("virsh destroy web", ""));
    }

    private static String meta(String resource, String name, String value) {
        return Commands.metaAttribute(resource, name, value).pacemaker();
    }

    private static List<String> faults(String command, String text) {
        var start = Scheduler.schedule(Documents.read(CIB).orElseThrow(), NOW, Policy.PACEMAKER);
        var goal = new Goal.Runs("mail", 1);
        return new AdviceJudge(Transitions.from(start).getLast())
                .judge(
                        new AdviceJudge.Advice(
                                command, text, it -> goal.isMet(Transitions.forecast(it))));
    }
}

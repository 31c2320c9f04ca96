package io.systole.random;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.Commands;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import io.systole.simulator.remedy.Advice;
import io.systole.simulator.remedy.Change;
import io.systole.simulator.remedy.Goal;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.Way;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The judge finds bad advice in a cluster whose colocation is written as a set.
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
    private static final Remedy START = meta("mail", "target-role", "Started");

    @Test
    void goodAdvicePasses() {
        assertEquals(List.of(), faults(START));
    }

    @Test
    void aBrokenSetIsFound() {
        var deletion =
                new Remedy(
                        "delete it",
                        Remedy.Harm.LAST_RESORT,
                        "",
                        new Commands("", "", "", "cibadmin --delete --xml-text {0}")
                                .with("<rsc_colocation id=\"together\"/>"),
                        new Change.WithoutConstraint("together"));
        assertEquals(List.of("1: breaks together"), faults(deletion));
    }

    @Test
    void aNeedlessStepIsFoundBesideASet() {
        assertEquals(List.of("4: has a needless step"), faults(START, meta("db", "priority", "1")));
    }

    private static Remedy meta(String resource, String name, String value) {
        return new Remedy(
                "set it",
                Remedy.Harm.SETTING,
                "",
                Commands.metaAttribute(resource, name, value),
                new Change.Meta(resource, name, value));
    }

    private static List<String> faults(Remedy... remedies) {
        var way = new Way(List.of(remedies), List.of(), List.of(), List.of());
        var advice =
                new Advice(
                        new Goal.Runs("mail", 1),
                        List.of(way),
                        List.of(),
                        Optional.empty(),
                        Map.of());
        var plan = Scheduler.schedule(Documents.read(CIB).orElseThrow(), NOW, Policy.PACEMAKER);
        return new AdviceJudge(plan).judge(way, advice);
    }
}

package io.systole.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every resource that is stopped, moved or not promoted has an answer, and advice does what it promises.
@Tag("full")
class TrueAnswersIT {
    /// `-Dsystole.advice.all=true` judges the advice for every CIB, and takes minutes.
    private static final boolean ALL = Boolean.getBoolean("systole.advice.all");

    /// Trials are costly, so advice is judged for one document of so many.
    private static final int EVERY = ALL ? 1 : 25;

    /// Documents with more primitives are left out, for time.
    private static final int LARGEST = Integer.getInteger("systole.advice.largest", 60);

    private static final String MIGRATING_INSTANCE =
            """
            <cib validate-with="pacemaker-3.9" have-quorum="1">
              <configuration>
                <nodes>
                  <node id="1" uname="n1"/>
                  <node id="2" uname="n2"/>
                  <node id="3" uname="n3"/>
                </nodes>
                <resources>
                  <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
                    <operations>
                      <op id="db-monitor" name="monitor" interval="10s" on-fail="standby"/>
                    </operations>
                  </primitive>
                  <clone id="web-clone">
                    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
                  </clone>
                  <primitive id="fence" class="stonith" type="fence_ipmilan"/>
                </resources>
              </configuration>
              <status>
                <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
                  <lrm><lrm_resources><lrm_resource id="db">
                    <lrm_rsc_op id="db_monitor_10000" operation="monitor" interval="10000" rc-code="7" op-status="0"/>
                  </lrm_resource></lrm_resources></lrm>
                </node_state>
                <node_state id="2" uname="n2">
                  <lrm><lrm_resources><lrm_resource id="web">
                    <lrm_rsc_op id="web_start_0" operation="start" rc-code="0" op-status="0"/>
                    <lrm_rsc_op id="web_last_0" operation="migrate_to" op-status="-1" migrate_target="n3"/>
                  </lrm_resource></lrm_resources></lrm>
                </node_state>
                <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"/>
              </status>
            </cib>
            """;

    private final AnswerJudge judge = new AnswerJudge();

    @Test
    void inTheRecordedCases() throws IOException {
        Path directory =
                Path.of(System.getProperty("systole.home", "../..")).resolve("../shared/cts/xml");
        assumeTrue(Files.isDirectory(directory), "there is no " + directory);
        try (var files = Files.list(directory)) {
            int number = 0;
            for (Path file : files.sorted().toList())
                check(file.getFileName().toString(), Files.readString(file), number++);
        }
        assertNoFault();
    }

    @Test
    void inRandomClusters() {
        for (int seed = 1; seed <= Integer.getInteger("systole.advice.documents", 400); seed++)
            check("seed " + seed, cluster(seed), seed);
        assertNoFault();
    }

    /// `web` was migrating to n3 when n2 went away. A cleanup of `db` makes room for one more instance, on n1. The plan then
    /// has two instances on n3, but the advice must not promise that three will run.
    @Test
    void twoAnonymousInstancesOnOneNodeCountOnce() {
        check("two instances on one node", MIGRATING_INSTANCE, 0);
        assertNoFault();
    }

    private static String cluster(int seed) {
        var numbers = new Random(seed).ints(600, 0, 1_000).boxed().toList();
        return Documents.text(new RandomCluster(new Choices(numbers)).document());
    }

    private void check(String name, String document, int number) {
        Documents.read(document)
                .filter(cib -> Scheduler.observe(cib, Instant.EPOCH).primitives().size() <= LARGEST)
                .ifPresent(cib -> {
                    for (Policy policy : Policy.values())
                        judge.judge(name, cib, policy, number % EVERY == 0);
                });
    }

    private void assertNoFault() {
        System.out.println(judge);
        assertEquals(0, judge.faults().size(), () -> String.join("\n", judge.faults()));
        assertTrue(judge.commands() > 0, "no advice was judged");
    }
}

package io.systole.control.assessment.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.view.ClusterView;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The status calls those resources VMs that the scheduler treats as such.
class MachinesTest {
    private static final String CIB =
            """
            <cib validate-with="pacemaker-3.9"><configuration><crm_config/><nodes/><resources>
              <primitive id="db" class="ocf" provider="heartbeat" type="VirtualDomain"/>
              <primitive id="web" class="ocf" provider="site" type="guest">
                <meta_attributes id="web-freeze" score="10">
                  <rule id="web-freeze-rule" score="INFINITY">
                    <date_expression id="web-freeze-end" operation="lt" end="2026-01-01"/>
                  </rule>
                  <nvpair id="web-freeze-migrate" name="allow-migrate" value="false"/>
                </meta_attributes>
                <meta_attributes id="web-meta">
                  <nvpair id="web-migrate" name="allow-migrate" value="true"/>
                </meta_attributes>
              </primitive>
            </resources><constraints/></configuration><status/></cib>
            """;

    @Test
    void allowMigrateCountsOnlyWhileItsRuleApplies() {
        assertEquals(List.of("db"), machinesAt("2025-07-01T00:00:00Z"));
        assertEquals(List.of("db", "web"), machinesAt("2026-07-01T00:00:00Z"));
    }

    private static List<String> machinesAt(String time) {
        var cib = ((ReadResult.Read) CibReader.read(CIB, "test")).cib();
        var view = ClusterView.of(cib.root(), Instant.parse(time), Policy.CONTINUITY);
        return ClusterStatus.of(view.snapshot(), view, Map.of()).vms().stream()
                .map(PlacedResource::id)
                .toList();
    }
}

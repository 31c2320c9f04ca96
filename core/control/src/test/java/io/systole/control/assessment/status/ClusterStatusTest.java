package io.systole.control.assessment.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.status.PlacedResource.State;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {
    private static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");

    private static PlacedResource web(Element document) {
        var status =
                ClusterStatus.of(
                        new Snapshot(document, NOW, _ -> Policy.CONTINUITY),
                        ClusterView.of(document, NOW, Policy.CONTINUITY),
                        Map.of());
        return status.resources().stream()
                .filter(resource -> resource.id().equals("web"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theArrivalBelongsToTheMigrationThatBeganWithTheDeparture() {
        var migration = web(Documents.arriving()).migration().orElseThrow();
        assertEquals(Instant.ofEpochSecond(1767600002), migration.began());
    }

    @Test
    void whatHasMigratedRunsWhileItsFormerHostIsClearedUp() {
        var web = web(Documents.clearingUp());
        assertEquals(State.RUNNING, web.state());
        assertEquals(List.of(new NodeName("xen2")), web.hosts());
    }

    @Test
    void aStopWhereItRunsIsReported() {
        assertEquals(State.STOPPING, web(Documents.stopping()).state());
    }
}

package io.systole.control.cluster.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigurationDifferenceTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");

    @Test
    void eachSettingThatDiffersHasALine() {
        Element before = Documents.settled();
        Element drained = Drain.begin(before, XEN1, NOW);
        assertEquals(
                List.of(
                        "node xen1: systole-drain = 2026-01-05T09:00:00Z ran=web",
                        "node xen1: standby = on"),
                ConfigurationDifference.between(before, drained));
        assertEquals(
                List.of(
                        "node xen1: systole-drain removed (was 2026-01-05T09:00:00Z ran=web)",
                        "node xen1: standby = off (was on)"),
                ConfigurationDifference.between(
                        drained, Drain.withoutNote(Drain.end(drained, XEN1, NOW), XEN1)));
    }

    @Test
    void whatHasComeOrGoneIsNamed() {
        Element before = Documents.settled();
        Element moved = MigrationRule.begin(before, "web", XEN1, NOW);
        assertEquals(
                List.of("rsc_location cli-prefer-web added (rsc=web)"),
                ConfigurationDifference.between(before, moved));
        assertEquals(
                List.of("rsc_location cli-prefer-web removed (rsc=web)"),
                ConfigurationDifference.between(moved, before));
    }

    @Test
    void aChangeOfTheStatusIsNone() {
        assertEquals(
                List.of(),
                ConfigurationDifference.between(Documents.settled(), Documents.migrating()));
    }
}

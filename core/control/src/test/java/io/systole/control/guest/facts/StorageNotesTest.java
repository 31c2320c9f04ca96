package io.systole.control.guest.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.facts.storage.StorageUse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StorageNotesTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final PrecheckResult READ = new PrecheckResult.Defined("web", "1", "web");

    private final Element noted =
            ResourceSettings.with(Documents.settled(), "web", StorageUse.NOTE, "disk");

    private static Element updated(Element document, PrecheckResult... results) {
        return StorageNotes.updated(
                new Snapshot(document, Instant.EPOCH, _ -> Policy.CONTINUITY),
                XEN1,
                List.of(results),
                Set.of("web"));
    }

    @Test
    void aNoteEndsOnlyWhenTheDefinitionWasRead() {
        assertSame(
                noted,
                updated(
                        noted,
                        PrecheckResult.Unchecked.of(
                                "web", MissedPrecheck.Reason.FILES, "a mount hangs")));
        assertEquals(
                Optional.empty(),
                ResourceSettings.value(updated(noted, READ), "web", StorageUse.NOTE));
    }

    @Test
    void storageThatDoesNotRunBesideTheGuestKeepsItsNoteButGetsNone() {
        var found = new PrecheckResult.Found("web", VmFinding.Kind.STORAGE_NOT_ORDERED, "disk");
        Element plain = Documents.settled();
        assertSame(noted, updated(noted, READ, found));
        assertSame(plain, updated(plain, READ, found));
    }
}

package io.systole.control.guest.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.DefinitionNotes.PendingEdit;
import io.systole.control.guest.definition.DeviceChange;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GuestTrackerTest {
    private static final String FIRST = "1".repeat(64);
    private static final String SECOND = "2".repeat(64);
    private static final DeviceChange PIVOT =
            new DeviceChange(DeviceChange.Kind.IMAGE, "disk:vda", "/a", "/b");
    private static final List<OutdatedDisk> OUTDATED = List.of(new OutdatedDisk("vda", "/a", "/b"));

    private final GuestTracker tracker = new GuestTracker();
    private DefinitionNotes notes = DefinitionNotes.NONE;
    private boolean awaitsRestart;
    private boolean areCopiesEqual = true;

    private List<OutdatedDisk> look(String digest, DeviceChange... changes) {
        var report =
                new GuestReport(
                        "db",
                        digest,
                        notes.version().isEmpty(),
                        List.of(digest.equals(FIRST) ? "/a" : "/b"),
                        List.of(changes));
        var verdict = tracker.judge(report, notes, awaitsRestart, () -> areCopiesEqual);
        tracker.remember(List.of(report));
        notes = verdict.notes();
        awaitsRestart |= verdict.isEdited();
        return notes.outdatedDisks();
    }

    private void noteEdit() {
        notes =
                notes.withVersion(new DefinitionVersion(1, FIRST), List.of())
                        .withPendingEdits(Stream.of(PendingEdit.of("disk:vda", FIRST)));
        awaitsRestart = true;
    }

    @Test
    void anImageStaysOutdatedUntilAllHostsNameTheNewOne() {
        assertEquals(OUTDATED, look(FIRST, PIVOT));
        areCopiesEqual = false;
        assertEquals(OUTDATED, look(SECOND));
        areCopiesEqual = true;
        assertEquals(List.of(), look(SECOND));
    }

    @Test
    void aGuestThatReturnsToItsImageMayStartAgainWhateverElseDiffersBetweenTheCopies() {
        areCopiesEqual = false;
        look(FIRST, PIVOT);
        assertEquals(List.of(), look(FIRST));
    }

    @Test
    void theDestinationOfABlockJobIsNotedWhileItRuns() {
        var mirror = new DeviceChange(DeviceChange.Kind.MIRROR, "disk:vda", "/a", "/b");
        assertEquals(
                List.of(new OutdatedDisk("vda", "/a", "/b", /* isCertain= */ false)),
                look(FIRST, mirror));
        assertEquals(List.of(), notes.abandonedDisks());
        assertEquals(List.of(), look(FIRST));
        look(FIRST, mirror);
        assertEquals(OUTDATED, look(FIRST, PIVOT));
    }

    @Test
    void aVersionThatComesFromAnotherHostIsNoEdit() {
        notes = notes.withVersion(new DefinitionVersion(1, FIRST), List.of());
        look(FIRST);
        assertEquals(OUTDATED, look(SECOND, PIVOT));
    }

    @Test
    void anEditIsNotUndoneButEndsWithTheNextStart() {
        noteEdit();
        assertEquals(List.of(), look(FIRST));
        assertEquals(List.of(), look(SECOND, PIVOT));
        awaitsRestart = false;
        assertEquals(OUTDATED, look(SECOND, PIVOT));
    }

    @Test
    void anEditThatWasNeverWrittenHidesNothing() {
        noteEdit();
        assertEquals(OUTDATED, look(FIRST, PIVOT));
    }

    @Test
    void anEditThatTheGuestHasCaughtUpWithHidesNoLaterChange() {
        noteEdit();
        look(SECOND, PIVOT);
        look(SECOND);
        assertEquals(OUTDATED, look(SECOND, PIVOT));
    }

    @Test
    void aFileThatIsEditedByHandToAnotherImageDoesNotKeepItsVmDown() {
        look(FIRST);
        assertEquals(List.of(), look(SECOND, PIVOT));
        assertEquals(List.of(), look(SECOND, PIVOT));
    }
}

package io.systole.cib.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.AnnotatedStepNumber.Note;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Files that earlier versions of `simulate` have saved.
class SavedNotesTest {
    private static HistoryEntry probe(String attribute, String value) {
        return new HistoryEntry(Map.of("operation", "monitor", attribute, value));
    }

    @Test
    void notesInAttributesAreStillRead() {
        assertEquals(new Note.ChangeCheck(2), probe("change-check", "2").note());
        assertEquals(new Note.ArrivalCheck(20), probe("migration-check", "20").note());
        assertTrue(probe("change-kept", "1").isAfterKeptChange());
    }
}

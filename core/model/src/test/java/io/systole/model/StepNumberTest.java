package io.systole.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.StepNumber.Note;
import org.junit.jupiter.api.Test;

class StepNumberTest {
    @Test
    void aNoteIsReadAsItWasWritten() {
        for (Note note :
                new Note[] {
                    Note.NONE,
                    new Note.MigrationFailures(1),
                    new Note.MigrationFailures(999),
                    new Note.ArrivalCheck(1),
                    new Note.ArrivalCheck(1000)
                }) {
            assertEquals(note, StepNumber.noteIn(new StepNumber(999_999, note).encoded()));
            assertEquals(note, StepNumber.noteIn(new StepNumber(1, note).encoded()));
        }
    }

    @Test
    void numbersOfOrdinaryStepsStayAsTheyAre() {
        assertEquals(42, new StepNumber(42, Note.NONE).encoded());
    }

    @Test
    void numbersFromOtherProgramsHaveNoNotes() {
        assertEquals(Note.NONE, StepNumber.noteIn(-1));
        assertEquals(Note.NONE, StepNumber.noteIn(99_999_999_999L));
    }
}

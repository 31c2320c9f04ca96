package io.systole.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.AnnotatedStepNumber.Note;
import org.junit.jupiter.api.Test;

class AnnotatedStepNumberTest {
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
            assertEquals(
                    note,
                    AnnotatedStepNumber.noteIn(new AnnotatedStepNumber(999_999, note).encoded()));
            assertEquals(
                    note, AnnotatedStepNumber.noteIn(new AnnotatedStepNumber(1, note).encoded()));
        }
    }

    @Test
    void numbersOfOrdinaryStepsStayAsTheyAre() {
        assertEquals(42, new AnnotatedStepNumber(42, Note.NONE).encoded());
    }

    @Test
    void numbersFromOtherProgramsHaveNoNotes() {
        assertEquals(Note.NONE, AnnotatedStepNumber.noteIn(-1));
        assertEquals(Note.NONE, AnnotatedStepNumber.noteIn(99_999_999_999L));
    }
}

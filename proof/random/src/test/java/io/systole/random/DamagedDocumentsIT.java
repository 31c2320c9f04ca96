package io.systole.random;

import io.systole.cib.document.Element;
import org.junit.jupiter.api.Test;

class DamagedDocumentsIT {
    private static final int MOST_CHOICES = 24;

    @Test
    void aDamagedExampleGetsASafePlan() {
        check("damaged-example", SourceDocuments.examples());
    }

    @Test
    void aDamagedRegressionCaseGetsASafePlan() {
        check("damaged-case", SourceDocuments.regressionData());
    }

    private static void check(String kind, SourceDocuments originals) {
        Series.check(kind, MOST_CHOICES, choices -> damaged(originals, choices));
    }

    private static Element damaged(SourceDocuments originals, Choices choices) {
        Element document = originals.any(choices);
        do document = Damage.any(document, choices);
        while (!choices.isUsedUp());
        return document;
    }
}

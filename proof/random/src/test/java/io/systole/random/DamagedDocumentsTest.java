package io.systole.random;

import io.systole.cib.document.Element;
import org.junit.jupiter.api.Test;

class DamagedDocumentsTest {
    private final SourceDocuments originals = new SourceDocuments();

    @Test
    void aDamagedDocumentGetsASafePlan() {
        Series.check("damaged", 24, this::damaged);
    }

    private Element damaged(Choices choices) {
        Element document = originals.any(choices);
        do document = Damage.any(document, choices);
        while (!choices.isUsedUp());
        return document;
    }
}

package io.systole.control.cluster.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceReleaseTest {
    @ParameterizedTest
    @CsvSource({
        "3.0.1, other, stop-orphan-resources",
        "unknown, other, stop-orphan-resources",
        "3.0.2, other, stop-removed-resources",
        "3.0.2, stop-orphan-resources, stop-orphan-resources",
        "3.0.2, stop-removed-resources, stop-removed-resources",
        "3.0.1, stop-removed-resources, stop-orphan-resources"
    })
    void theOptionHasTheNameThatCountsInThisRelease(String release, String set, String used) {
        Element before =
                CibValues.withOption(
                        CibValues.withOption(Documents.settled(), "dc-version", release),
                        set,
                        "yes");
        Element begun = ResourceRelease.begin(before, "web");
        assertEquals(Optional.of("false"), CibValues.option(begun, used));
        assertTrue(
                CibValues.hasSameConfiguration(
                        ReferenceRemover.removed(before, "web"), ResourceRelease.end(begun)));
    }
}

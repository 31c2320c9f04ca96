package io.systole.control.cluster.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlierConfigurationTest {
    private static final NodeName XEN1 = new NodeName("xen1");

    private final Element plain = Documents.settled();

    /// Asserts that a rollback neither erases the value nor brings it back.
    private void assertStays(Element noted, Function<Element, Optional<String>> value) {
        assertEquals(value.apply(noted), value.apply(EarlierConfiguration.restored(noted, plain)));
        assertEquals(Optional.empty(), value.apply(EarlierConfiguration.restored(plain, noted)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"systole-drain", "systole-cancelled", "systole-forced"})
    void theStateOfAHostStays(String name) {
        assertStays(
                CibValues.withAttribute(plain, XEN1, name, "web"),
                it -> CibValues.attribute(it, XEN1, name));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"systole-edited", "definition-edited", "disks-followed", "systole-storage"})
    void whatHappenedToADefinitionStays(String name) {
        assertStays(
                ResourceSettings.with(plain, "web", name, "1"),
                it -> ResourceSettings.value(it, "web", name));
    }

    @Test
    void theTimeOfTheLastSynchronizationStays() {
        assertStays(
                CibValues.withOption(plain, "systole-synced", "1"),
                it -> CibValues.option(it, "systole-synced"));
    }

    @Test
    void maintenanceModeIsRestoredUnlessAnExchangeOfTheSchedulerHasSetIt() {
        Element paused = CibValues.withOption(plain, "maintenance-mode", "TRUE");
        assertTrue(
                CibValues.hasSameConfiguration(
                        paused, EarlierConfiguration.restored(plain, paused)));
        for (String name : List.of("systole-exchange", "maintenance-mode"))
            assertStays(
                    CibValues.withOption(paused, "systole-exchange", "xen1"),
                    it -> CibValues.option(it, name));
    }

    @Test
    void aPastRemovalDoesNotBeginAgain() {
        Element removing = ResourceRelease.begin(plain, "web");
        Element removed = ResourceRelease.end(removing);
        assertTrue(
                CibValues.hasSameConfiguration(
                        removed, EarlierConfiguration.restored(removed, removing)));
    }

    @Test
    void aRemovalContinuesUnlessItsResourceComesBack() {
        Element removing = ResourceRelease.begin(plain, "web");
        assertTrue(
                CibValues.hasSameConfiguration(
                        removing,
                        EarlierConfiguration.restored(removing, ResourceRelease.end(removing))));
        assertTrue(
                CibValues.hasSameConfiguration(
                        plain, EarlierConfiguration.restored(removing, plain)));
    }
}

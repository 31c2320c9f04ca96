package io.systole.control.guest.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.systole.cib.document.Element;
import io.systole.cib.status.IncompatibleHosts;
import io.systole.control.Documents;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The guest of web runs on xen1, where it has started at the end of 2025.
class CompatibilityNotesTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final Instant NOW = Instant.parse("2026-02-01T00:00:00Z");
    private static final String OLD = "vendor Intel|features sse|machines pc-1";
    private static final String NEW = "vendor Intel|features avx,sse|machines pc-1,pc-2";

    private Element document = Documents.settled();
    private GuestNeeds needs = new GuestNeeds("1", new GuestNeeds.HostProcessor(List.of()), "pc-1");
    private Set<String> rebooted = Set.of();

    @Test
    void nothingIsWrittenAmongEqualHosts() {
        reportFromXen2(NEW);
        Element before = document;
        noteOn(NEW);
        assertSame(before, document);
    }

    @Test
    void aGuestNeedsOnlyWhatItHadWhenItBooted() {
        reportFromXen2(NEW);
        assertEquals("", noteOn(OLD));
        // As after a migration to the newer host.
        reportFromXen2(OLD);
        assertEquals("", noteOn(NEW));
        rebooted = Set.of("web");
        assertEquals("xen2 cpu-features avx", noteOn(NEW));
    }

    @Test
    void aStartInTheHistoryOutdatesTheUnusedFeatures() {
        document =
                ResourceSettings.with(
                        document, "web", IncompatibleHosts.UNUSED_FEATURES, "1700000000 avx");
        reportFromXen2(OLD);
        assertEquals("xen2 cpu-features avx", noteOn(NEW));
    }

    @Test
    void aHostKeepsItsEntryUntilItReportsAgain() {
        document =
                ResourceSettings.with(
                        document, "web", IncompatibleHosts.ATTRIBUTE, "xen2 cpu-features avx");
        assertEquals("xen2 cpu-features avx", noteOn(NEW));
        reportFromXen2(NEW);
        assertEquals("", noteOn(NEW));
    }

    @Test
    void onlyAGuestWithTheHostsProcessorNeedsItsVendor() {
        reportFromXen2(NEW.replace("Intel", "AMD"));
        assertEquals("xen2 cpu-vendor Intel", noteOn(NEW));
        needs = new GuestNeeds("1", new GuestNeeds.Model("", List.of("sse")), "pc-1");
        assertEquals("", noteOn(NEW));
    }

    @Test
    void aHostThatIsAwayCountsWithItsSavedPlatform() {
        document =
                CibValues.withAttribute(
                        document, new NodeName("xen2"), IncompatibleHosts.SAVED_PLATFORM, OLD);
        assertEquals("xen2 cpu-features avx", noteOn(NEW));
    }

    @Test
    void aNewerMachineTypeIsNoted() {
        needs = new GuestNeeds("1", GuestNeeds.Model.ANY, "pc-2");
        reportFromXen2(OLD);
        assertEquals("xen2 machine-type pc-2", noteOn(NEW));
    }

    @Test
    void whatQemuNoLongerListsForAmdIsStillGivenToOlderMachineTypes() {
        reportFromXen2("vendor AMD|features sse");
        needs = new GuestNeeds("1", new GuestNeeds.HostProcessor(List.of()), "pc-q35-10.0");
        assertEquals("", noteOn("vendor AMD|features arch-capabilities,mds-no,sse"));
        needs = new GuestNeeds("1", new GuestNeeds.HostProcessor(List.of()), "pc-q35-10.1");
        assertEquals("xen2 cpu-features mds-no", noteOn("vendor AMD|features mds-no,sse"));
    }

    @Test
    void aFeatureThatTheOtherLibvirtHasNoNameForIsNotMissing() {
        reportFromXen2(OLD + "|absent avx");
        assertEquals(
                "xen2 cpu-features avx", noteOn("vendor Intel|features avx,gds-no,sse,vmx-ept"));
        reportFromXen2(OLD);
        assertEquals("", noteOn("vendor Intel|features sse,vmx-ept"));
    }

    private void reportFromXen2(String platform) {
        document =
                new Snapshot(document, NOW, _ -> Policy.CONTINUITY)
                        .withTransient(new NodeName("xen2"), HostPlatform.ATTRIBUTE, platform)
                        .document();
    }

    private String noteOn(String platform) {
        document =
                new CompatibilityNotes(document, XEN1, HostPlatform.parse(platform), NOW)
                        .in(document, Map.of("web", needs), rebooted);
        return ResourceSettings.value(document, "web", IncompatibleHosts.ATTRIBUTE).orElse("");
    }
}

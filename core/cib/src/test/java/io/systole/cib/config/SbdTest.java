package io.systole.cib.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import org.junit.jupiter.api.Test;

class SbdTest {
    private static Sbd sbd(String haveWatchdog, Element... resources) {
        Element section = Element.of("resources");
        for (Element resource : resources) section = section.adding(resource);
        Element option = Element.of("nvpair", "name", "have-watchdog", "value", haveWatchdog);
        Element options =
                Element.of("crm_config").adding(Element.of("cluster_property_set").adding(option));
        return Sbd.of(
                Element.of("cib")
                        .adding(Element.of("configuration").adding(options).adding(section)));
    }

    private static Element device(String element, String agent) {
        return Element.of(element, "id", "device", "class", "stonith", "type", agent);
    }

    @Test
    void withoutAWatchdogThereIsNoSbd() {
        assertEquals(Sbd.NONE, sbd("false"));
    }

    @Test
    void anotherFenceDeviceIsNoDisk() {
        assertEquals(Sbd.WATCHDOG_ONLY, sbd("true"));
        assertEquals(Sbd.WATCHDOG_ONLY, sbd("true", device("primitive", "fence_ipmilan")));
    }

    @Test
    void aDiskIsKnownByItsFenceDevice() {
        assertEquals(Sbd.WITH_DISK, sbd("true", device("primitive", "fence_sbd")));
        assertEquals(
                Sbd.WITH_DISK,
                sbd("true", Element.of("clone").adding(device("primitive", "external/sbd"))));
    }

    @Test
    void aTemplateCountsOnlyIfItIsUsed() {
        Element template = device("template", "fence_sbd");
        assertEquals(Sbd.WATCHDOG_ONLY, sbd("true", template));
        assertEquals(
                Sbd.WITH_DISK,
                sbd("true", template, Element.of("primitive", "id", "disk", "template", "device")));
    }
}

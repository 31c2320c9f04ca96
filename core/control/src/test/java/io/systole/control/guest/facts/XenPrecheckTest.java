package io.systole.control.guest.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.control.cluster.report.Autostart;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a host finds in the definition of a Xen guest.
class XenPrecheckTest {
    private static final String DOMAIN =
            "<domain type='xen'>\n<name>web</name>\n<memory>1024</memory><os firmware='efi'/></domain>";

    /// Has the Linux bridges `br0` and `br1.100`, and the bridge `ovs0` of Open vSwitch.
    private static final HostFiles HOST =
            new HostFiles() {
                @Override
                public boolean exists(String path) {
                    return path.matches("/sys/class/net/(br0|br1.100)/bridge");
                }

                @Override
                public Bridge bridge(String name) {
                    return name.matches("br0|br1.100|ovs0") ? Bridge.READY : Bridge.MISSING;
                }
            };

    private static String problems(String text, Map<String, String> parameters) {
        return new DefinitionPrecheck(Definition.Kind.of(text), text)
                .run(new Guest("vm", parameters), HOST).stream()
                        .map(it ->
                                switch (it) {
                                    case PrecheckResult.Lacks lack -> lack.subject();
                                    case PrecheckResult.Found found -> found.kind().name();
                                    default -> "";
                                })
                        .reduce("", String::concat);
    }

    @ParameterizedTest
    @CsvSource({
        "br1.100, ''",
        "ovs0.100, ''",
        "ovs0.100:200, ''",
        "br0.100, br0.100",
        "br2.100, br2.100"
    })
    void onlyOpenVswitchTakesAVlanAfterTheDot(String bridge, String missing) {
        assertEquals(
                missing,
                problems("memory=1\nvif=['bridge=%s']".formatted(bridge), Map.of("xmfile", "/vm")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name = \"web\"|web",
                "  name=\"web\"|web",
                "name = \"web\" # ours|''",
                "name = \"web\";|web;",
                "name = \"web%d\"|''",
                "nameserver = \"web\"|''"
            })
    void theNameIsReadAsTheAgentDoes(String line, String name) {
        assertEquals(name, Definition.domainName("memory = 1\n" + line + "\n"));
    }

    @Test
    void anHvmGuestNeedsADecisionAboutAcpi() {
        String text = "memory=1\ntype='hvm'";
        assertEquals("NO_ACPI_SHUTDOWN", problems(text, Map.of("xmfile", "/vm")));
        assertEquals("", problems(text, Map.of("xmfile", "/vm", "shutdown_acpi", "false")));
    }

    @Test
    void aDomainOfXenNeedsTheParameterHypervisor() {
        assertEquals("NO_HYPERVISOR", problems(DOMAIN, Map.of("config", "/vm")));
        assertEquals("", problems(DOMAIN, Map.of("config", "/vm", "hypervisor", "xen:///system")));
        assertEquals("", problems(DOMAIN.replace("xen", "kvm"), Map.of("config", "/vm")));
    }

    @Test
    void aDomainOfXenHasNoStateFiles() {
        assertEquals(List.of(), ((Definition) Definition.ofGuest(DOMAIN)).stateFiles());
    }

    @Test
    void libvirtsAutostartIsDisabledWithTheUriOfXen() {
        String command =
                new Autostart("vm", new NodeName("xen1"), "/etc/libvirt/libxl/autostart/web.xml")
                        .command();
        assertEquals("virsh -c xen:///system autostart --disable web", command);
    }
}

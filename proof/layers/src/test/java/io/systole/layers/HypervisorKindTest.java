package io.systole.layers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Keeps the code outside the drivers from asking for a guest's hypervisor. It should ask for a `GuestCapability`, or call a method
/// of `GuestKind` or `Definition.Kind`. A place is a method or a constant, so the lists have `Class.member`.
@Tag("ci")
class HypervisorKindTest {
    private static final int MOST = 12;

    private static final List<String> ASKING =
            List.of(
                    "AgentContext.isOfLibvirt",
                    "ConvergenceOptions.isQemu",
                    "Definition.of",
                    "DomainComparison.isDomainXml",
                    "DomainInventory.kindOf",
                    "GuestKind.of",
                    "GuestKind.ofFile",
                    "GuestKind.ofLibvirt",
                    "HookTrial.requireLibvirt",
                    "Hypervisor.kind",
                    "LibvirtRunDirectory.of",
                    "XenResources.AGENT");

    /// These only name a kind, an agent or a parameter: tables, the parsers' results, and lists of all kinds.
    private static final List<String> NAMING =
            List.of(
                    "AddCommand.parameters",
                    "AgentContext.about",
                    "AgentContext.guest",
                    "AgentName.guest",
                    "AgentName.isLibvirtOrXen",
                    "AgentName.isVm",
                    "Definition.HYPERVISOR_FILES",
                    "DomainEditor.withImage",
                    "DomainFact.",
                    "DomainInventory.DomainInventory",
                    "DomainInventory.host",
                    "DomainXml.hypervisor",
                    "DomainXml.read",
                    "GuestKind.OTHER",
                    "GuestKind.QEMU",
                    "GuestKind.XEN_LIBVIRT",
                    "GuestKind.XL",
                    "HostTasks.monitorXenDomains",
                    "Hypervisor.definition",
                    "SimulatedAgents.precheck",
                    "SimulatedGuest.parse",
                    "StorageUseFinder.VM_PATHS",
                    "XenConfig.parse");

    /// The constants, the agents' names, and the literals by which a kind can be told.
    private static final Pattern KIND =
            Pattern.compile(
                    "isXen"
                            + "|\\b(QEMU|XL|XEN_LIBVIRT|LIBVIRT|XEN|XEN_FILE|XEN_RUNNING|GuestKind\\.OTHER)\\b(?=([^\"]*\"[^\"]*\")*[^\"]*$)"
                            + "|\"(Xen|VirtualDomain|xen|qemu|xmfile|/etc/xen/|xen:.*?)\"|(containsKey|has)\\(\"config\"\\)|instanceof GuestTool\\.");

    private static final Pattern MEMBER =
            Pattern.compile(
                    "^ {4}(?: {4}(?=public|private|static))?(?=\\w)[^(=]*?(\\w+)(?:\\(| =|,$)");

    @Test
    void atMostTwelvePlacesAskForTheKind() throws IOException {
        assertTrue(ASKING.size() <= MOST, "ask for a GuestCapability instead");
        var unlisted = places();
        assertTrue(unlisted.contains("GuestKind.of"), "the sources were not found");
        Stream.concat(ASKING.stream(), NAMING.stream()).forEach(unlisted::remove);
        assertEquals("[]", unlisted.toString(), "ask for a GuestCapability, or list the place");
    }

    private static Set<String> places() throws IOException {
        var places = new TreeSet<String>();
        Path home = Path.of(System.getProperty("systole.home"));
        for (String top : List.of("core", "edge", "app"))
            try (var files = Files.walk(home.resolve(top))) {
                for (Path file : files.filter(HypervisorKindTest::isChecked).toList()) {
                    String member = "";
                    for (String line : Files.readAllLines(file)) {
                        Matcher declaration = MEMBER.matcher(line);
                        if (declaration.find()) member = declaration.group(1);
                        if (!line.strip().matches("(//|import ).*") && KIND.matcher(line).find())
                            places.add(String.valueOf(file.getFileName()).replace("java", member));
                    }
                }
            }
        return places;
    }

    private static boolean isChecked(Path file) {
        String path = file.toString();
        return path.matches(".*/src/main/java/.*\\.java")
                && !path.contains("/io/systole/host/driver/");
    }
}

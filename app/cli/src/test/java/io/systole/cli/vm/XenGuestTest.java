package io.systole.cli.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.model.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `add`, `edit`, `status` and `doctor` do and say for the guests of Xen, by `xl` and by libvirt.
class XenGuestTest {
    private static final String CONFIG = "name = \"mail\"\nmemory = 512\n";

    @TempDir private Path directory;

    private static String withParameter(String cib, String name, String value) {
        return cib.replaceAll(
                "<nvpair id=\"(db|app)-transport\"",
                "<nvpair id=\"$1-%1$s\" name=\"%1$s\" value=\"%2$s\"/>$0".formatted(name, value));
    }

    private static String byXl(String cib) {
        return cib.replace("VirtualDomain", "Xen").replace("name=\"config\"", "name=\"xmfile\"");
    }

    private static VmCluster byXl() {
        return new VmCluster(Policy.CONTINUITY, XenGuestTest::byXl);
    }

    private static VmCluster byLibvirt(String uri) {
        return new VmCluster(Policy.CONTINUITY, it -> withParameter(it, "hypervisor", uri));
    }

    @ParameterizedTest
    @CsvSource({
        "type = \"hvm\", true",
        "builder = \"hvm\", true",
        "type = \"hvm\"; acpi = 0, false",
        "type = \"pvh\", false",
        "vcpus = 1, false"
    })
    void anHvmGuestIsShutDownByAcpi(String setting, boolean byAcpi) {
        var vms = new VmCluster();
        vms.hosts.files.put("kvm3:/etc/xen/mail.cfg", CONFIG + setting);
        vms.expect("add mail --stopped", 0);
        assertEquals(byAcpi, vms.configuration().contains("shutdown_acpi"));
    }

    @Test
    void addSaysOnceWhatTheHypervisorLacks() {
        var vms = new VmCluster();
        vms.hosts.files.put("kvm3:/etc/xen/mail.cfg", CONFIG);
        vms.hosts.files.put("kvm3:/etc/xen/news.cfg", CONFIG.replace("mail", "news"));
        vms.expect(
                "add mail news --stopped",
                0,
                "Xen by xl limits what Systole does for mail and news.",
                "--from-guest");
        assertFalse(vms.output.contains("TPM"), vms.output);
    }

    @Test
    void doctorOnlyAdvisesOfWhatTheHypervisorLacks() {
        var vms = byLibvirt("xen:///system");
        vms.typeAndKill("doctor", 0);
        assertEquals(
                1,
                vms.output
                        .lines()
                        .filter(it -> it.matches("\\d\\. Xen by libvirt limits .* db and app\\."))
                        .count(),
                vms.output);
        vms = new VmCluster();
        vms.typeAndKill("doctor", 0);
        assertFalse(vms.output.contains("limits what"), vms.output);
    }

    @Test
    void aUefiGuestOfLibvirtHasNoStateFilesAndALongTimeout() {
        var vms = new VmCluster();
        for (String host : VmCluster.HOSTS) vms.hosts.files.put(host + ":/srv/vms/win", "");
        vms.hosts.domains.put(
                "kvm2:win",
                VmCluster.xml("win", "/srv/vms/win")
                        .replace("'kvm'", "'xen'")
                        .replace("<vcpu>", "<os firmware='efi'/><vcpu>"));
        vms.expect("add win --stopped", 0, "hypervisor=xen:///system", "can't be cancelled");
        assertEquals(
                1,
                vms.configuration().split("timeout=\"900s\"", -1).length - 1,
                vms.configuration());
    }

    @Test
    void aFileWithACommentAfterItsNameIsFound() {
        var vms = new VmCluster();
        vms.hosts.files.put("kvm3:/etc/xen/post.cfg", CONFIG.replace("\"\n", "\" # since 2019\n"));
        vms.expect("add mail --stopped", 0, "name=mail");
    }

    @Test
    void anEditMustNotHideTheNameFromTheAgent() throws IOException {
        var vms = byXl();
        for (String host : VmCluster.HOSTS) vms.hosts.files.put(host + ":" + VmCluster.DB, CONFIG);
        Path file =
                Files.writeString(
                        directory.resolve("new.cfg"), CONFIG.replace("\"\n", "\" # ours\n"));
        vms.expectRefusal(
                "edit db --file " + file, 78, "would look for the domain 'db' instead of 'mail'");
    }

    @Test
    void aFileWhoseMemoryTheAgentRewritesIsNotEdited() {
        var vms =
                new VmCluster(
                        Policy.CONTINUITY,
                        it -> withParameter(byXl(it), "allow_mem_management", "true"));
        vms.expectRefusal("edit db", 12, "overwrites its definition (allow_mem_management)");
    }

    @Test
    void libvirtsDirectoryForXenIsNoPlaceForADefinition() {
        var vms = new VmCluster().withLooseDb();
        vms.expectRefusal("add db --directory /etc/libvirt/libxl", 64, "belongs to the hypervisor");
        vms.configure(it -> it.replace("/etc/vms/", "/etc/libvirt/libxl/"));
        vms.expect("doctor", 11, "app is defined in /etc/libvirt/libxl/, which belongs to libvirt");
    }

    @Test
    void aGuestThatXendomainsHasSavedIsRefused() {
        var vms = new VmCluster();
        vms.hosts.files.put("kvm3:/etc/xen/mail.cfg", CONFIG);
        vms.hosts.facts.add("kvm3:SAVED:mail:/var/lib/xen/save/mail");
        vms.expectRefusal("add mail", 12, "xl restore /var/lib/xen/save/mail");
    }

    @Test
    void theGuestAgentIsNoCheckUnderXenByLibvirt() {
        byLibvirt("xen:///system").expectRefusal("check db agent", 12, "has no QEMU guest agent");
    }

    @ParameterizedTest
    @CsvSource({
        "PAUSED, xl unpause db, virsh -c xen:///system resume db",
        "SAVED_IMAGE, rm /var/lib/xen/save/db, virsh -c xen:///system managedsave-remove db",
        "GUEST_CHANGED, by hand: systole edit db, systole edit db --from-guest"
    })
    void theAdviceNamesTheToolOfTheHypervisor(Kind kind, String ofXl, String ofLibvirt) {
        var vms = byXl();
        vms.report(kind, "db");
        vms.expect("status", 0, ofXl);
        assertFalse(
                vms.output.contains("virsh") || vms.output.contains("--from-guest"), vms.output);
        vms = byLibvirt("xen:///system");
        vms.report(kind, "db");
        vms.expect("status", 0, ofLibvirt);
    }

    @Test
    void aPlanDoesNotAdviseFromGuestForXl() {
        var vms = byXl();
        vms.report(Kind.GUEST_CHANGED, "the disk xvdb (/more)");
        vms.expect("restart db --plan", 11, "it has the disk xvdb (/more)");
        assertFalse(vms.output.contains("--from-guest"), vms.output);
    }
}

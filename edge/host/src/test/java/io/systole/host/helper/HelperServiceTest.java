package io.systole.host.helper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.status.MemoryReport;
import io.systole.control.guest.definition.DefinitionChecksum;
import io.systole.host.StandIns;
import io.systole.host.protocol.HostCapabilities;
import io.systole.host.protocol.ListedDomain;
import io.systole.host.ssh.SshHosts;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The root helper's checks of files and connections. Real hosts test it with libvirt and Pacemaker's tools.
@EnabledOnOs(OS.LINUX)
class HelperServiceTest {
    private static final String XML =
            """
            <domain type="kvm">
            \t<name>www</name>
              <!-- <disk><source file='/gone/old'/></disk>
                   is - gone -->
              # a note
              <description alt="">a  "b"</description>
              <devices>
                <disk type="file"><source
                    file="/gone/a b.img"/></disk>
                <disk><source dev='/dev/null'/></disk>
                <disk><source file='/gone/cd' startupPolicy='optional'/></disk>
                <disk><source file='/gone/a&amp;b'/></disk>
                <serial><source file='/gone/log'/></serial>
                <interface><source network='default' bridge='virbr0'/></interface>
                <interface><source bridge='gonebr0'/></interface>
              </devices>
            </domain>
            """;

    private static final String XEN =
            """
            name = "www"
            # disk = [ 'phy:/gone/old,xvda,w' ]
            disk = [ 'phy:/gone/a,xvda,w', "/gone/b,raw,xvdb,rw", 'phy:/dev/null,xvdc,w',
                     'vdev=xvdd, target=/gone/c', 'drbd:r0,xvde,w', 'vdev=xvdf,script=block-iscsi,target=/x', ',hdc:cdrom,r' ]
            vif = [ 'mac=00:16:3e:00:00:01,bridge=gonebr0' ]
            """;

    @TempDir private Path directory;
    private StandIns host;
    private Path config;

    @BeforeEach
    void install() throws IOException {
        host = new StandIns(directory);
        config = host.file("web.xml", XML);
        host.program(
                "cibadmin",
                "case \"$*\" in *--no-children*) echo \"<cib validate-with='pacemaker-3.9'/>\" ;; *) cat %s/resources ;; esac"
                        .formatted(directory));
        host.program(
                "crm_node",
                "[ $1 = --name ] && echo kvm1 && exit; echo 1 kvm1 member; echo 2 kvm2.lan member; echo 3 kvm3 lost");
        host.file("proc/self/mounts", "none / nfs4 rw 0 0");
        host.program("ssh", "exit 255");
        virsh("*domjobinfo*) echo 'Operation: Outgoing migration' ;;");
        configure("VirtualDomain");
    }

    private void virsh(String cases) throws IOException {
        host.program(
                "virsh",
                "echo \"$*\" >>%s/calls\ncase \"$*\" in %s esac".formatted(directory, cases));
    }

    private String calls() throws IOException {
        Path calls = directory.resolve("calls");
        String all = Files.exists(calls) ? Files.readString(calls) : "";
        Files.deleteIfExists(calls);
        return all;
    }

    /// @param parameters names and values
    private void configure(String agent, String... parameters) throws IOException {
        var pairs = new StringBuilder();
        for (int i = 0; i < parameters.length; i += 2)
            pairs.append(
                    "<nvpair id=\"p%d\" name=\"%s\" value=\"%s\"/>\n"
                            .formatted(i, parameters[i], parameters[i + 1]));
        host.file(
                "resources",
                """
                <configuration>
                <nodes><node id="1" uname="kvm1"/><node id="2" uname="kvm2.lan"/><node id="3" uname="kvm3"/></nodes>
                <resources>
                  <primitive id="web" class="ocf" provider="heartbeat" type="%s">
                    <instance_attributes id="p">
                      <nvpair id="c" value="%s" name="%s"/>
                      %s
                    </instance_attributes>
                  </primitive>
                </resources></configuration>
                """
                        .formatted(
                                agent, config, agent.equals("Xen") ? "xmfile" : "config", pairs));
    }

    private Programs standIns() {
        return (limit, command) ->
                Programs.ofThisHost()
                        .run(
                                limit,
                                Stream.concat(
                                                Stream.of(
                                                        "env",
                                                        "PATH="
                                                                + directory
                                                                + ":"
                                                                + System.getenv("PATH")),
                                                command.stream())
                                        .toList());
    }

    private List<String> ask(String request) {
        return ask(standIns(), request);
    }

    private List<String> ask(Programs programs, String request) {
        return new HelperService(
                        programs,
                        directory,
                        StandIns.SCRIPTS,
                        _ -> new SshHosts(_ -> List.of("false")))
                .ask(request)
                .lines()
                .map(it -> it.replaceFirst("^web (?!is )", ""))
                .toList();
    }

    private void assertFinds(String... findings) {
        assertEquals(
                String.join("\n", findings) + "\nok",
                String.join("\n", ask("check 0 /etc/hostname web")));
    }

    /// The checksums are those that commit efea6f85 reports.
    @Test
    void hostsOfAllReleasesAgreeOnTheChecksum() {
        assertEquals("3815990430", DefinitionChecksum.of(XML));
        assertEquals("3626423023", DefinitionChecksum.of(XEN));
    }

    @Test
    void theDisksAndBridgesOfALibvirtGuestAreChecked() throws Exception {
        String valid = XML.replace("<devices>", "<memory>1024</memory><devices>");
        host.file("web.xml", valid);
        assertFinds(
                "defines " + DefinitionChecksum.of(valid) + " www",
                "file-missing /gone/a b.img",
                "file-missing /gone/a&b",
                "bridge-missing gonebr0");
    }

    @Test
    void anInvalidDefinitionStillHasItsNameAndIsNotTakenForChecked() {
        assertFinds(
                "defines 3815990430 www",
                "unchecked files - "
                        + config
                        + ":1: <memory> needs a number, and a unit such as MiB");
    }

    @Test
    void theDisksAndBridgesOfAXenGuestAreChecked() throws Exception {
        String valid = XEN + "memory = 64\n";
        host.file("web.xml", valid);
        configure("Xen");
        assertFinds(
                "defines " + DefinitionChecksum.of(valid) + " www",
                "file-missing /gone/a",
                "file-missing /gone/b",
                "file-missing /gone/c",
                "bridge-missing gonebr0");
    }

    @Test
    void aMissingDefinitionIsFound() throws Exception {
        Files.delete(config);
        assertFinds("definition-missing " + config);
    }

    @Test
    void whatLibvirtKeepsBesideARunningGuestIsFound() throws Exception {
        host.file(
                "web.xml",
                "<domain>\n<name>www</name>\n<memory>1</memory><devices><hostdev type='pci'/></devices></domain>");
        host.file("var/lib/libvirt/qemu/save/www.save", "");
        host.file("var/lib/libvirt/qemu/snapshot/www/1.xml", "");
        host.file("run/systemd/units/invocation:libvirt-guests.service", "");
        assertEquals(
                List.of(
                        "* found guest-service libvirt-guests",
                        "found saved-image www",
                        "found snapshots www",
                        "found cannot-migrate uses a device of its host (<hostdev type='pci'>), which prevents live migration"),
                ask("check 0 +web").stream().filter(it -> it.contains("found")).toList());
    }

    @Test
    void aDiskOnAClonedFileSystemIsNotLocalButNeedsItsConstraints() throws Exception {
        host.file("proc/self/mounts", "none / ext4 rw 0 0");
        host.file(
                "web.xml",
                "<domain>\n<name>www</name>\n<memory>1</memory><devices><disk><source file='%s'/></disk></devices></domain>"
                        .formatted(host.file("vms/www.img", "")));
        assertTrue(ask("check 0 +web").contains("found local-disk " + directory + "/vms/www.img"));
        String clone =
                "<clone id='store-clone'><primitive id='store' class='ocf' provider='heartbeat' type='Filesystem'>"
                        + "<instance_attributes id='s'><nvpair id='d' name='directory' value='%s/vms'/></instance_attributes></primitive></clone>"
                                .formatted(directory);
        host.file(
                "resources",
                Files.readString(directory.resolve("resources"))
                        .replace("<resources>", "<resources>" + clone));
        assertEquals(
                List.of("found storage-not-ordered store-clone"),
                ask("check 0 +web").stream().filter(it -> it.contains("found")).toList());
    }

    private List<String> bridge(String name) throws Exception {
        host.file(
                "web.xml",
                "<domain>\n<name>www</name>\n<memory>1</memory><devices><interface><source bridge='%s'/></interface></devices></domain>"
                        .formatted(name));
        return ask("check 0 web").stream()
                .filter(it -> it.contains(name))
                .map(it -> it.replaceFirst(" files - [^']*'([^']*)'.*", " $1"))
                .toList();
    }

    @Test
    void aLinuxBridgeMustBeUpAndHaveAnUplink() throws Exception {
        host.file("sys/class/net/br0/flags", "0x1003\n");
        host.file("sys/class/net/br0/brif/vnet0", "");
        assertEquals(List.of("bridge-down br0"), bridge("br0"));
        host.file("sys/class/net/br0/brif/eth0", "");
        assertEquals(List.of(), bridge("br0"));
        host.file("sys/class/net/br0/flags", "0x1002\n");
        assertEquals(List.of("bridge-down br0"), bridge("br0"));
    }

    @Test
    void aBridgeThatDelaysNewPortsOrHasItsOwnMtuIsNamed() throws Exception {
        host.file("sys/class/net/br0/flags", "0x1003\n");
        host.file("sys/class/net/br0/brif/eth0", "");
        host.file("sys/class/net/br0/mtu", "1500\n");
        host.file("sys/class/net/br0/bridge/stp_state", "0\n");
        host.file("sys/class/net/br0/bridge/forward_delay", "1500\n");
        assertEquals(List.of(), bridge("br0"));
        host.file("sys/class/net/br0/bridge/stp_state", "1\n");
        assertEquals(List.of("* found bridge-waits br0"), bridge("br0"));
        host.file("sys/class/net/br0/bridge/forward_delay", "0\n");
        host.file("sys/class/net/br0/mtu", "9000\n");
        assertEquals(List.of("* found bridge-mtu br0 with an MTU of 9000"), bridge("br0"));
    }

    @Test
    void aBridgeOfOpenVswitchMayBeDown() throws Exception {
        host.file("sys/class/net/ovs0/flags", "0x1002\n");
        assertEquals(List.of(), bridge("ovs0"));
    }

    @Test
    void neitherTheNameNorTheFlagsOfABridgeAreTrusted() throws Exception {
        for (String bridge : List.of("sys/class/net/br0", "sys/class/outside")) {
            host.file(bridge + "/flags", "first[$(touch %s/evaluated)]\n".formatted(directory));
            host.file(bridge + "/brif/eth0", "");
        }
        assertEquals(List.of("unchecked br0"), bridge("br0"));
        assertFalse(Files.exists(directory.resolve("evaluated")));
        host.file("sys/class/outside/flags", "0x1003\n");
        assertEquals(List.of("unchecked ../outside"), bridge("../outside"));
    }

    @Test
    void aDatabaseWithAParameterConfigIsNoVm() throws Exception {
        configure("mysql");
        assertEquals(List.of("ok"), ask("check 0 web"));
        assertEquals(List.of("web is not a VM of this cluster"), ask("abort web"));
    }

    @Test
    void aTemplateGivesTheAgent() throws Exception {
        host.file(
                "resources",
                """
                <configuration><nodes><node id="1" uname="kvm1"/></nodes><resources>
                <primitive id="web" template="vm">
                  <instance_attributes id="p">
                    <nvpair id="c" name="config" value="%s"/>
                  </instance_attributes>
                </primitive>
                <template id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"/>
                </resources></configuration>
                """
                        .formatted(config));
        assertTrue(ask("check 0 web").getFirst().startsWith("defines "));
        assertEquals(List.of("ok"), ask("abort web"));
    }

    @Test
    void aToolThatFailsIsNamed() throws Exception {
        virsh("*) echo 'error: no socket' >&2; exit 1 ;;");
        assertEquals(List.of("`virsh domjobinfo` fails (error: no socket)"), ask("abort web"));
        host.program("cibadmin", "exit 102");
        assertTrue(ask("check 0 web").getFirst().startsWith("No cluster answers"));
    }

    @Test
    void itAbortsOnTheHypervisorsThatTheSchedulerCountsAsAbortable() throws Exception {
        for (String uri :
                List.of(
                        "",
                        "qemu:///system",
                        "qemu+unix:///system",
                        "qemu:///session",
                        "qemu+ssh://kvm1/system",
                        "qemu:///system?socket=/run/other",
                        "xen:///system",
                        "lxc:///")) {
            configure("VirtualDomain", "hypervisor", uri);
            ask("abort web");
            assertEquals(
                    GuestKind.ofLibvirt(uri).has(GuestCapability.ABORT),
                    calls().contains("domjobabort --domain www"),
                    uri);
        }
    }

    private void assertConnects(String uri, String... parameters) throws Exception {
        configure("VirtualDomain", parameters);
        assertEquals(List.of("reachable kvm2.lan", "ok"), ask("connect web kvm2.lan"));
        assertEquals("--readonly --connect " + uri + " hostname\n", calls());
    }

    @Test
    void itConnectsAsTheAgentWould() throws Exception {
        assertConnects(
                "qemu+ssh://mig-1@kvm2-m.lan/system",
                "migration_transport",
                "ssh",
                "migration_user",
                "mig-1",
                "migration_network_suffix",
                "-m");
        assertConnects("qemu://kvm2.lan/system", "migration_user", "Mig_1");
        assertConnects(
                "qemu+tls://kvm2.lan:16514/system?no_verify=1",
                "remoteuri",
                "qemu+tls://%n:16514/system?no_verify=1");
    }

    @Test
    void aUriThatCouldNameAProgramIsNotTried() throws Exception {
        for (List<String> parameter :
                List.of(
                        List.of("remoteuri", "qemu+ext://%n/system?command=stand-in"),
                        List.of("remoteuri", "qemu+ssh://%n/system?command=stand-in"),
                        List.of("remoteuri", "qemu+ssh://%n/system?netcat=stand-in"),
                        List.of("remoteuri", "qemu+ssh://-ostand-in/system"),
                        List.of("migration_transport", "ext"),
                        List.of("migration_network_suffix", "/system?command=stand-in#"))) {
            configure("VirtualDomain", parameter.getFirst(), parameter.getLast());
            assertTrue(
                    ask("connect web kvm1").getFirst().startsWith("untested kvm1 only plain URIs"),
                    parameter::toString);
            assertEquals("", calls());
        }
    }

    @Test
    void aConnectionWithoutAnAnswerIsNeitherGoodNorBad() throws Exception {
        virsh("*kvm1*) exec sleep 60 ;; *) echo 'error: refused'; exit 1 ;;");
        Programs usual = standIns();
        Programs impatient =
                (timeout, command) ->
                        usual.run(
                                command.toString().contains("kvm1")
                                        ? timeout.dividedBy(30)
                                        : timeout,
                                command);
        assertLinesMatch(
                List.of(
                        "ok",
                        "unreachable kvm3 error: refused",
                        "untested kvm1 `\\w+` did not end (within 1 s|in time; this host is overloaded)"),
                ask(impatient, "connect web kvm1 kvm3").stream().sorted().toList());
    }

    @Test
    void aDomainIsFoundUnderTheNameThatItsAgentUses() throws Exception {
        host.program("xl", "for name in www web other; do echo \"$name 3 64 1 -b---- 1.0\"; done");
        host.file("web.xml", XEN);
        configure("Xen");
        assertEquals(List.of("www"), domainsOfWeb());
        configure("Xen", "name", "other");
        assertEquals(List.of("other"), domainsOfWeb());
        configure("Xen");
        Files.delete(config);
        assertEquals(List.of("web"), domainsOfWeb());
    }

    private List<String> domainsOfWeb() throws IOException {
        return ListedDomain.all(request -> String.join("\n", ask(request)), "0").stream()
                .filter(it -> it.resource().equals(Optional.of("web")))
                .map(ListedDomain::name)
                .toList();
    }

    /// libvirt runs the hook however the agent reaches it.
    @Test
    void theHookStaysForEachVmThatMayHaveAStateCopy() throws Exception {
        Path hook = host.file("etc/libvirt/hooks/qemu.d/systole", "");
        assertTrue(hook.toFile().setExecutable(true));
        host.file("var/lib/systole-helper/hook-needed", "");
        Files.delete(config);
        configure("VirtualDomain", "hypervisor", "qemu+tcp://localhost/system");
        ask("check 0 web");
        assertTrue(Files.exists(hook));
        configure("Xen");
        ask("check 0 web");
        assertFalse(Files.exists(hook));
    }

    @Test
    void aHostWithoutXlHasNoXenGuestsToInspect() throws Exception {
        host.file("web.xml", XEN + "memory = 64\n");
        configure("Xen");
        Programs withoutXl =
                (limit, command) -> {
                    if (command.getFirst().equals("xl"))
                        throw new ToolException(ToolException.Reason.NOT_INSTALLED, "no xl");
                    return standIns().run(limit, command);
                };
        assertEquals(List.of("ok"), ask(withoutXl, "guests 0 web"));
    }

    @Test
    void aMalformedRequestIsRefusedWithItsFault() {
        assertEquals(List.of("'-1' is not a number"), ask("pause web -1"));
        assertEquals(List.of("the request 'destroy' is incomplete"), ask("destroy 7"));
        assertEquals(List.of("'reboot' is not a request of the root helper"), ask("reboot"));
    }

    @Test
    void hugePagesAreNeitherOfferedToOtherGuestsNorCountedTwice() throws IOException {
        host.file("proc/meminfo", "MemTotal: 134217728 kB\nHugetlb: 67108864 kB\n");
        host.file(
                "web.xml",
                "<domain type='kvm'>\n<name>www</name>\n<memory unit='GiB'>8</memory><memoryBacking><hugepages/></memoryBacking></domain>");
        virsh("*capabilities*) echo '<capabilities/>' ;;");
        assertEquals(
                new MemoryReport(62 * 1024, Map.of("web", 0L)),
                HostCapabilities.parse(
                                ask("capabilities 0 true").stream()
                                        .filter(it -> !it.equals("ok"))
                                        .toList())
                        .orElseThrow()
                        .memory());
    }
}

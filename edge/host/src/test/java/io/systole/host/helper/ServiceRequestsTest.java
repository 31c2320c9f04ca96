package io.systole.host.helper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.request.service.GuestCondition;
import io.systole.host.StandIns;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.ssh.SshHosts;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the root helper finds out about a failing guest, and when it powers one off. The errors of `virsh` are libvirt's.
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ServiceRequestsTest {
    private static final String SILENT =
            "*domtime*) echo 'error: Guest agent is not responding: Guest agent not available for now'; exit 1 ;;";
    @TempDir private Path directory;
    private StandIns host;

    @BeforeEach
    void install() throws IOException {
        host = new StandIns(directory);
        Path config =
                host.file(
                        "db.xml",
                        """
                        <domain type='kvm'>
                        <name>db</name>
                        <memory>1024</memory>
                        <devices><disk type='file'><source file='/vms/db.img'/></disk><interface type='bridge'><source bridge='lan'/></interface></devices>
                        </domain>
                        """);
        host.program(
                "cibadmin",
                """
                case "$*" in *--no-children*) echo "<cib validate-with='pacemaker-3.9'/>"; exit ;; esac
                echo "<configuration><nodes><node id='1' uname='kvm1'/></nodes><resources><primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <instance_attributes id='p'><nvpair id='c' name='config' value='%s'/></instance_attributes></primitive></resources></configuration>"
                """
                        .formatted(config));
        host.program("crm_node", "echo kvm1");
        host.program("dd", "exit 0");
        host.file("proc/self/mounts", "none / ext4 rw 0 0");
        host.file("run/libvirt/qemu/db.xml", "<domstatus/>");
        host.file("run/libvirt/qemu/db.pid", "7");
        for (String file : List.of("lan/brif/vnet0", "vnet0/tun_flags"))
            host.file("sys/class/net/" + file, "");
        virsh(SILENT);
    }

    private void virsh(String cases) throws IOException {
        host.program(
                "virsh",
                "case $* in %s *domstate*) echo running ;; *domstats*) printf 'Domain: db\\n  block.0.rd.reqs=5\\n  block.0.wr.reqs=2' ;; *list*) printf '/\\ndb' ;; *destroy*) touch %s/off ;; esac"
                        .formatted(cases, directory));
    }

    private String ask(HelperRequest request) throws IOException {
        Programs standIns =
                (limit, command) ->
                        Programs.ofThisHost()
                                .run(
                                        limit,
                                        Stream.concat(
                                                        Stream.of(
                                                                "sh",
                                                                directory
                                                                        + "/"
                                                                        + command.getFirst()),
                                                        command.stream().skip(1))
                                                .toList());
        return new HelperService(
                        standIns,
                        directory,
                        StandIns.SCRIPTS,
                        _ -> new SshHosts(_ -> List.of("false")))
                .run(request)
                .getFirst();
    }

    private GuestCondition examine() throws IOException {
        return GuestCondition.parse(ask(new HelperRequest.Examine("db")));
    }

    @Test
    void onlyAnAgentThatWasConnectedCountsAsSilent() throws IOException {
        assertEquals(
                new GuestCondition(Optional.empty(), Optional.empty(), OptionalLong.of(7)),
                examine());
        virsh(
                SILENT.replace(
                        "Guest agent not available for now", "QEMU guest agent is not connected"));
        assertEquals(OptionalLong.empty(), examine().diskRequests());
    }

    @Test
    void anErrorOfLibvirtIsAnObstacle() throws IOException {
        virsh(
                "*domtime*) echo 'error: Timed out during operation: cannot acquire state change lock'; exit 1 ;;");
        assertTrue(examine().obstacle().orElseThrow().startsWith("its state is unknown"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec sleep 60", "echo 'dd: Input/output error' >&2; exit 1"})
    void aDiskThatHangsOrFailsIsAnObstacle(String read) throws IOException {
        host.program("dd", read);
        assertEquals(Optional.of("its storage does not answer"), examine().obstacle());
    }

    @Test
    void aBridgeNeedsOneOfItsUplinks() throws IOException {
        host.file("sys/class/net/lan/ifindex", "3\n");
        host.file("sys/class/net/lan/flags", "0x1003\n");
        host.file("sys/class/net/lan/address", "02:00:00:00:00:01\n");
        host.file("sys/class/net/lan/brif/eth0", "");
        host.file("sys/class/net/eth0/operstate", "down\n");
        assertEquals(Optional.of("its bridge lan has lost its uplink"), examine().obstacle());
        host.file("sys/class/net/lan/brif/eth1", "");
        host.file("sys/class/net/eth1/operstate", "up\n");
        assertEquals(Optional.empty(), examine().obstacle());
    }

    @Test
    void aGuestIsPoweredOffOnlyInItsOwnStopAndIfItHasNotUsedItsDisks() throws IOException {
        host.file(
                "proc/9/cmdline",
                "/bin/sh\0/usr/lib/ocf/resource.d/heartbeat/VirtualDomain\0stop\0");
        host.file("proc/9/status", "Uid:\t0\n");
        host.file("proc/9/environ", "OCF_RESOURCE_INSTANCE=db2\0");
        ask(new HelperRequest.EndGuest("db", OptionalLong.empty()));
        host.file("proc/9/environ", "OCF_RESOURCE_INSTANCE=db\0");
        ask(new HelperRequest.EndGuest("db", OptionalLong.of(6)));
        assertFalse(Files.exists(directory.resolve("off")));
        ask(new HelperRequest.EndGuest("db", OptionalLong.of(7)));
        assertTrue(Files.exists(directory.resolve("off")));
    }
}

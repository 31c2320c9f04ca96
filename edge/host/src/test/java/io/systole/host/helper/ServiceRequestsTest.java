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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the root helper finds out about a failing guest, and when it powers one off. The errors of `virsh` are libvirt's.
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ServiceRequestsTest {
    private static final String SILENT =
            "*qemu-agent-command*--timeout*) echo 'error: Guest agent is not responding: Guest agent not available for now'; exit 1 ;;";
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
                        <devices><disk type='file'><source file='%s'/></disk><interface type='bridge'><source bridge='lan'/></interface></devices>
                        </domain>
                        """
                                .formatted(host.file("db.img", "data")));
        host.program(
                "cibadmin",
                """
                case "$*" in *--no-children*) echo "<cib validate-with='pacemaker-3.9'/>"; exit ;; esac
                echo "<configuration><nodes><node id='1' uname='kvm1'/></nodes><resources><primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <instance_attributes id='p'><nvpair id='c' name='config' value='%s'/></instance_attributes></primitive></resources></configuration>"
                """
                        .formatted(config));
        host.program("crm_node", "echo kvm1");
        host.file("proc/self/mounts", "none / ext4 rw 0 0");
        host.file("run/libvirt/qemu/db.xml", "<domstatus/>");
        host.file("run/libvirt/qemu/db.pid", "7");
        for (String file : List.of("lan/brif/vnet0", "vnet0/tun_flags"))
            host.file("sys/class/net/" + file, "");
        virsh(SILENT);
    }

    /// Once an agent has answered, libvirt waits for it without a limit, unless the call has its own.
    private void virsh(String cases) throws IOException {
        host.program(
                "virsh",
                "case $* in %s *domtime*) exec sleep 60 ;; *domstate*) echo running ;; *domstats*) printf 'Domain: db\\n  block.0.rd.reqs=5\\n  block.0.wr.reqs=2' ;; *list*) printf '/\\ndb' ;; *destroy*) touch %s/off ;; esac"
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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    guest agent command timed out: guest agent didn't respond to command within '5' seconds | true |
                    cannot acquire state change lock (held by agent=remoteDispatchDomainGetTime)  | true  |
                    cannot acquire state change lock (held by agent=remoteDispatchDomainFSFreeze) | false | its file systems are frozen
                    cannot acquire state change lock (held by monitor=remoteDispatchDomainSave)   | false | its state is unknown
                    unable to execute QEMU agent command 'guest-fsfreeze-status': it has been disabled | false |
                    """)
    void anErrorOfLibvirtShowsASilentAgentOrAnObstacle(
            String error, boolean isSilent, @Nullable String obstacle) throws IOException {
        virsh("*qemu-agent-command*) echo \"error: %s\"; exit 1 ;;".formatted(error));
        GuestCondition found = examine();
        assertEquals(isSilent, found.diskRequests().isPresent());
        assertEquals(
                Optional.ofNullable(obstacle),
                found.obstacle().map(it -> it.replaceFirst("(,| \\().*", "")));
    }

    @Test
    void frozenFileSystemsAreAnObstacle() throws IOException {
        virsh("*guest-fsfreeze-status*) echo '{\"return\":\"frozen\"}' ;;");
        assertTrue(examine().obstacle().orElseThrow().startsWith("its file systems are frozen"));
    }

    @Test
    void aDiskThatIsMissingOrHangsIsAnObstacle() throws Exception {
        Path disk = directory.resolve("db.img");
        Files.delete(disk);
        assertEquals(Optional.of("its storage does not answer"), examine().obstacle());
        // Opening a pipe without a writer hangs.
        assertEquals(0, new ProcessBuilder("mkfifo", disk.toString()).start().waitFor());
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

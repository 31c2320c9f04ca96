package io.systole.host.load;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.load.ClusterLoad;
import io.systole.control.cluster.load.HostLoad;
import io.systole.control.cluster.load.LoadMeter;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.view.Snapshot;
import io.systole.host.FakeHost;
import io.systole.host.protocol.HypervisorLoad;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs.Result;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A host with 32 cores and 256 GiB, on a mock `/proc`.
class LoadReporterTest {
    private static final NodeName HOST = new NodeName("kvm1");
    private static final long GIB = 1024 * 1024;
    private static final long INIT = 1;
    private static final long LIBVIRTD = 9_000_000;
    private static final long OUTSIDE = -1;

    private static final class MockProcess {
        String domain = "";
        double cores;
        double seconds;
        double childrenSeconds;
    }

    private final FakeHost host;
    private final Path proc;
    private final Map<Long, MockProcess> processes = new TreeMap<>();

    /// The process of each VM that the CIB shows here.
    private final Map<String, Long> vms = new TreeMap<>();

    private final Map<String, String> attributes = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-05T09:00:00Z");
    private long hugePages;
    private boolean isArriving;
    private boolean isLibvirtBroken;
    private int libvirtCalls;
    private int writes;
    private final LoadReporter reporter;

    LoadReporterTest(@TempDir Path root) throws IOException {
        host =
                new FakeHost(
                        root,
                        HOST.value(),
                        () -> cluster().document(),
                        (_, command) -> answer(command));
        proc = Files.createDirectory(root.resolve("proc"));
        for (String vm : List.of("db", "web")) define(vm, vm);
        var cpus = new StringBuilder("cpu  1 1\n");
        for (int i = 0; i < 32; i++) cpus.append("cpu").append(i).append(" 1 1\n");
        Files.writeString(proc.resolve("stat"), cpus);
        process(INIT, 0);
        process(LIBVIRTD, 0.32);
        var tasks = new FailingTasks(log::add);
        reporter =
                new LoadReporter(
                        HOST,
                        new PacemakerTools(host),
                        host.startHelper(),
                        proc,
                        tasks.task("load", "Measured again."));
    }

    private void define(String vm, String domain) {
        host.file(vm + ".xml", "<name>%s</name>\n".formatted(domain));
    }

    private MockProcess process(long id, double cores) {
        var process = new MockProcess();
        process.cores = cores;
        processes.put(id, process);
        return process;
    }

    /// It has 48 GiB.
    private MockProcess start(String vm, double cores) {
        long id = LIBVIRTD + processes.size();
        vms.put(vm, id);
        MockProcess qemu = process(id, cores);
        qemu.domain = vm;
        host.file("run/libvirt/qemu/%s.xml".formatted(vm), "");
        return qemu;
    }

    private void leave(String vm, long heir) throws IOException {
        long id = requireNonNull(vms.remove(vm));
        MockProcess qemu = requireNonNull(processes.remove(id));
        if (heir != OUTSIDE) requireNonNull(processes.get(heir)).childrenSeconds += qemu.seconds;
        Files.delete(proc.resolve(id + "/stat"));
    }

    private long resident() {
        return hugePages > 0 ? 0 : 48 * GIB;
    }

    private Result answer(List<String> command) throws ToolException {
        if (command.contains("crm_node")) return new Result(0, HOST.value(), "");
        if (command.contains("virsh")) return domstats(command);
        String name = command.get(command.indexOf("--name") + 1);
        if (command.contains("--update")) {
            attributes.put(name, command.getLast());
            writes++;
        }
        String value = attributes.getOrDefault(name, "");
        return new Result(0, "name=\"a\" host=\"kvm1\" value=\"" + value + "\"", "");
    }

    private Result domstats(List<String> command) throws ToolException {
        libvirtCalls++;
        if (isLibvirtBroken) return new Result(1, "", "error: authentication failed");
        if (isArriving && !command.contains("--nowait"))
            throw new ToolException(ToolException.Reason.TIMEOUT, "virsh takes too long");
        var text = new StringBuilder();
        for (MockProcess it : processes.values())
            if (!it.domain.isEmpty())
                text.append(
                        "Domain: '%s'\n  cpu.time=%d\n  balloon.current=%d\n  balloon.rss=%d\n\n"
                                .formatted(
                                        it.domain,
                                        (long) (it.seconds * 1e9),
                                        48 * GIB,
                                        resident()));
        return new Result(0, text.toString(), "");
    }

    private Snapshot cluster() {
        var resources = new StringBuilder();
        var histories = new StringBuilder();
        for (String vm : List.of("db", "web")) {
            resources.append(
                    """
                    <primitive id="VM" class="ocf" provider="heartbeat" type="VirtualDomain">
                      <instance_attributes id="VM-a"><nvpair id="VM-c" name="config" value="%s/VM.xml"/></instance_attributes>
                    </primitive>
                    """
                            .replace("VM", vm)
                            .replace("%s", host.root().toString()));
            if (vms.containsKey(vm))
                histories.append(
                        """
                        <lrm_resource id="VM" class="ocf" provider="heartbeat" type="VirtualDomain">
                          <lrm_rsc_op id="VM_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0"
                            transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x"/>
                        </lrm_resource>
                        """
                                .replace("VM", vm));
        }
        String text =
                """
                <cib epoch="1" dc-uuid="1" have-quorum="1">
                  <configuration><crm_config/><nodes><node id="1" uname="kvm1"/></nodes><resources>%s</resources><constraints/></configuration>
                  <status><node_state id="1" uname="kvm1" in_ccm="true" crmd="online" join="member" expected="member">
                    <lrm id="1"><lrm_resources>%s</lrm_resources></lrm>
                  </node_state></status>
                </cib>
                """
                        .formatted(resources, histories);
        var tree =
                (XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test");
        return new Snapshot(tree.root(), now, _ -> Policy.CONTINUITY);
    }

    private void sample(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            long seconds = reporter.pause().toSeconds();
            now = now.plusSeconds(seconds);
            for (var entry : processes.entrySet()) {
                MockProcess it = entry.getValue();
                it.seconds += it.cores * seconds;
                Path directory = Files.createDirectories(proc.resolve(entry.getKey().toString()));
                Files.writeString(
                        directory.resolve("stat"),
                        "%d (%s) S 1 1 1 0 -1 0 0 0 0 0 %d 0 %d 0 20 0 1 0 77 0\n"
                                .formatted(
                                        entry.getKey(),
                                        it.domain.isEmpty() ? "a (b) c" : "qemu-kvm",
                                        Math.round(it.seconds * 100),
                                        Math.round(it.childrenSeconds * 100)));
                Files.writeString(
                        directory.resolve("cmdline"),
                        "qemu\0-name\0guest=" + it.domain + ",debug-threads=on\0");
            }
            long used = 8 * GIB + hugePages + vms.size() * resident();
            Files.writeString(
                    proc.resolve("meminfo"),
                    "MemTotal:  %d kB\nMemAvailable:  %d kB\nHugetlb:  %d kB\n"
                            .formatted(256 * GIB, 256 * GIB - used, hugePages));
            reporter.update(cluster());
        }
    }

    private LoadReport report() {
        return LoadReport.parse(HOST, attributes.getOrDefault(LoadReport.TYPE.attribute(), ""))
                .orElseThrow();
    }

    private HostLoad load() {
        var places = new HashMap<String, NodeName>();
        vms.keySet().forEach(it -> places.put(it, HOST));
        return ClusterLoad.of(List.of(report()), places).load(HOST);
    }

    @ParameterizedTest
    @ValueSource(longs = {INIT, LIBVIRTD, OUTSIDE})
    void theLoadFallsWhenAVmOfThirtyDaysLeaves(long heir) throws IOException {
        start("db", 8).seconds = 8 * 30 * 86_400;
        start("web", 8);
        sample(40);
        assertEquals(51, load().cpu());
        leave("db", heir);
        sample(2);
        assertEquals(26, load().cpu());
    }

    @Test
    void aYoungVmThatLeavesIsNotChargedToItsHostEither() throws IOException {
        start("db", 4);
        sample(6);
        leave("db", INIT);
        sample(2);
        assertEquals(1, load().cpu());
    }

    @Test
    void programsThatRunBetweenTwoSamplesCount() throws IOException {
        sample(2);
        requireNonNull(processes.get(INIT)).childrenSeconds += 60 * 16;
        sample(1);
        assertEquals(51, load().cpu());
    }

    @Test
    void anImpossibleSampleIsDropped() throws IOException {
        sample(5);
        requireNonNull(processes.get(INIT)).childrenSeconds += 60 * 64;
        sample(2);
        assertEquals(1, load().cpu());
    }

    @Test
    void aHostWithHugePagesIsNotFull() throws IOException {
        hugePages = 200 * GIB;
        start("db", 1);
        start("web", 1);
        sample(2);
        assertEquals(41, load().memory());
    }

    @Test
    void theStartOfTheDaemonDoesNotRaiseTheLoad() throws IOException {
        process(ProcessHandle.current().pid(), 4);
        MockProcess booting = process(LIBVIRTD - 1, 16);
        sample(2);
        booting.cores = 0;
        sample(1);
        assertEquals(1, load().cpu());
    }

    @Test
    void theTargetOfAMigrationReportsItsLoadWithoutTheArrivingVm() throws IOException {
        start("db", 8);
        vms.clear();
        isArriving = true;
        sample(2);
        assertEquals(1, load().cpu());
        assertEquals(1, report().vms().size());
    }

    @Test
    void libvirtIsNotStartedOnAHostWithoutVms() throws IOException {
        sample(3);
        assertEquals(0, libvirtCalls);
        assertEquals(1, load().cpu());
    }

    @Test
    void aSteadyLoadIsPublishedEveryTwoMinutesAndIsNeverStale() throws IOException {
        start("db", 2);
        sample(2);
        writes = 0;
        for (int minute = 0; minute < 20; minute++) {
            assertTrue(report().isFresh(now.plusSeconds(110)));
            sample(1);
        }
        assertEquals(10, writes);
    }

    @Test
    void aChangeOrALostReportIsPublishedAtOnce() throws IOException {
        MockProcess db = start("db", 2);
        sample(2);
        db.cores = 4;
        sample(1);
        assertEquals(now, report().at());
        attributes.clear();
        sample(1);
        assertEquals(now, report().at());
    }

    @Test
    void aFailingLibvirtIsReportedOnceAndTheHostDoesNotLookIdle() throws IOException {
        start("db", 2);
        sample(2);
        isLibvirtBroken = true;
        sample(4);
        assertFalse(report().isFresh(now));
        assertEquals(1, log.size(), log::toString);
        assertTrue(log.getFirst().contains("authentication failed"), log::toString);
    }

    @Test
    void aDomainIsFoundByTheNameInItsDefinition() throws IOException {
        define("db", "database");
        start("db", 8).domain = "database";
        sample(3);
        assertEquals(8, report().vms().getFirst().demand().cores());
        assertEquals(List.of(), log);
    }

    @Test
    void aDomain0ThatBalloonsCountsWithWhatItUses() throws IOException {
        sample(1);
        var machine =
                new HypervisorLoad.Machine(
                        new LoadReport.Amount(8, 32768), new LoadMeter.Counter(1, 512), true);
        var sample =
                new LoadSampler(proc)
                        .sample(now, new HypervisorLoad(List.of(), Optional.of(machine)));
        assertEquals(512 + 8192, sample.other().memory());
    }

    @Test
    void aGuestOutsideTheClusterCountsAsFixedLoad() throws IOException {
        start("db", 8).domain = "database";
        sample(3);
        assertEquals(new HostLoad(HOST, 26, 22), load());
    }
}

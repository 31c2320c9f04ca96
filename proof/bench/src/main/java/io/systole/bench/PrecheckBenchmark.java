package io.systole.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.PastMigrations;
import io.systole.host.facts.FactReporter;
import io.systole.host.helper.HelperService;
import io.systole.host.precheck.PrecheckRunner;
import io.systole.host.ssh.SshHosts;
import io.systole.model.NodeName;
import io.systole.pacemaker.live.ReportReader;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Measures how long a host takes to answer a request for migration prechecks: `PrecheckBenchmark HOSTS VMS`.
///
/// This is the worst case: each request arrives just after the host has polled for requests, and the host has to read a changed
/// CIB. The root helper runs in this process, on real definitions. Pacemaker's tools and `virsh` answer at once, and the
/// attributes are kept in memory.
public final class PrecheckBenchmark implements TaskStatus {
    private static final int RUNS = 9;
    private static final String DEFINITIONS = "/etc/libvirt/qemu";

    private final Map<String, String> attributes = new ConcurrentHashMap<>();
    private final Path directory;

    private PrecheckBenchmark(Path directory) {
        this.directory = directory;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length != 2) {
            System.err.println("usage: PrecheckBenchmark HOSTS VMS");
            System.exit(64);
        }
        var shape = ClusterShape.of(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
        Path directory = Files.createTempDirectory("systole-checks");
        try {
            new PrecheckBenchmark(directory).run(shape);
        } finally {
            try (var files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList())
                    Files.delete(file);
            }
        }
    }

    private void run(ClusterShape shape) throws IOException, InterruptedException {
        String text = GeneratedCib.text(shape).replace(DEFINITIONS, directory.toString());
        Snapshot cluster = UnevenLoad.on(new BenchmarkRun(text.getBytes(UTF_8)).read().root());
        install(text);
        NodeName host = cluster.clusterNodes().getFirst();
        Programs programs =
                (_, command) ->
                        switch (command.getFirst()) {
                            case "attrd_updater" -> attribute(host, command);
                            case "cibadmin" ->
                                    new Programs.Result(
                                            0,
                                            CibWriter.write(
                                                    command.contains("--no-children")
                                                            ? cluster.document()
                                                                    .withChildren(List.of())
                                                            : cluster.document()
                                                                    .child("configuration")
                                                                    .orElseThrow()),
                                            "");
                            default -> new Programs.Result(0, host.value(), "");
                        };
        // With the real root, the helper would remove this machine's libvirt hook.
        for (String name : List.of("proc", "sys"))
            Files.createSymbolicLink(directory.resolve(name), Path.of("/", name));
        var helper =
                new HelperService(
                        programs, directory, directory, it -> SshHosts.from(Optional.of(it)));
        var tools = new PacemakerTools(programs);
        var documents = new ArrayList<>(List.of(cluster.document()));
        Supplier<Snapshot> now =
                () -> new Snapshot(documents.getFirst(), Instant.now(), cluster.choice());
        var facts = new FactReporter(host, tools, helper, now, this, System.err::println);
        var runner =
                new PrecheckRunner(
                        host,
                        tools,
                        helper,
                        facts,
                        List::of,
                        new PastMigrations(),
                        now,
                        this,
                        System.err::println);
        var millis = new ArrayList<Long>();
        runner.update();
        for (int run = 1; run <= RUNS; run++) {
            Element former = documents.getFirst();
            documents.set(0, former.adding(Element.of("tags")));
            attributes.put("systole-check-request", Integer.toString(run));
            long began = System.nanoTime();
            Thread.sleep(PrecheckRunner.PAUSE);
            runner.update();
            millis.add((System.nanoTime() - began) / 1_000_000);
        }
        HostPrechecks checks =
                new ReportReader(tools, InstantSource.system()).prechecks(cluster.document());
        String report = attributes.getOrDefault("systole-checks", "");
        System.out.printf(
                "median %d ms, slowest %d ms, of which %d ms polling; %d definitions in a report of %d bytes; %d checks missed%n",
                millis.stream().sorted().toList().get(RUNS / 2),
                millis.stream().sorted().toList().getLast(),
                PrecheckRunner.PAUSE.toMillis(),
                Pattern.compile(" defines ").matcher(report).results().count(),
                report.length(),
                checks.missed().stream()
                        .filter(it -> it.host().filter(host::equals).isPresent())
                        .count());
    }

    private void install(String cib) throws IOException {
        var names =
                Pattern.compile("[^/\"]+(?=\\.xml\")")
                        .matcher(cib)
                        .results()
                        .map(MatchResult::group);
        String devices =
                "    <controller type='pci' model='pcie-root-port'>\n      <address type='pci' bus='0x00' slot='0x02'/>\n    </controller>\n"
                        .repeat(40);
        for (String name : names.distinct().toList())
            Files.writeString(
                    directory.resolve(name + ".xml"),
                    """
                    <domain type='kvm'>
                      <name>%s</name>
                      <memory>1048576</memory>
                      <devices>
                        <disk type='file'><source file='%s.img'/></disk>
                        <interface type='bridge'><source bridge='lo'/></interface>
                    %s  </devices>
                    </domain>
                    """
                            .formatted(name, directory.resolve(name), devices));
        try (var definitions = Files.list(directory)) {
            for (Path file : definitions.filter(it -> it.toString().endsWith(".xml")).toList())
                Files.createFile(Path.of(file.toString().replaceFirst("xml$", "img")));
        }
    }

    private Programs.Result attribute(NodeName host, List<String> command) {
        String name = command.get(command.indexOf("--name") + 1);
        if (command.contains("--update")) attributes.put(name, command.getLast());
        return new Programs.Result(
                0,
                "name=\"%s\" host=\"%s\" value=\"%s\""
                        .formatted(name, host, attributes.getOrDefault(name, "")),
                "");
    }

    @Override
    public void failed(String problem, String advice) {
        throw new IllegalStateException(problem);
    }

    @Override
    public void succeeded() {}
}

package io.systole.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.control.report.HostChecks;
import io.systole.control.report.TaskStatus;
import io.systole.control.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.pacemaker.facts.FactReporter;
import io.systole.pacemaker.migration.CheckRunner;
import io.systole.pacemaker.migration.ReportedChecks;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.xen.Xl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Times a host's answer to a request for checks: `CheckBenchmark HOSTS VMS HELPER`, where `HELPER` is the script `migration-helper`.
///
/// Each request just misses a poll, and finds a CIB that has yet to be read. The script runs on real definitions. `cibadmin`,
/// `crm_node` and `virsh` are scripts that answer at once, and the attributes are kept in memory.
public final class CheckBenchmark implements TaskStatus {
    private static final int RUNS = 9;
    private static final String DEFINITIONS = "/etc/libvirt/qemu";

    private final Map<String, String> attributes = new ConcurrentHashMap<>();
    private final Path directory;
    private final String helper;

    private CheckBenchmark(Path directory, String helper) {
        this.directory = directory;
        this.helper = helper;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length != 3) {
            System.err.println("usage: CheckBenchmark HOSTS VMS HELPER");
            System.exit(64);
        }
        var shape = ClusterShape.of(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
        Path directory = Files.createTempDirectory("systole-checks");
        try {
            new CheckBenchmark(directory, arguments[2]).run(shape);
        } finally {
            try (var files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList())
                    Files.delete(file);
            }
        }
    }

    private void run(ClusterShape shape) throws IOException, InterruptedException {
        String text = ClusterDocument.text(shape).replace(DEFINITIONS, directory.toString());
        Snapshot cluster = UnevenLoad.on(new BenchmarkRun(text.getBytes(UTF_8)).read().root());
        install(text, cluster.clusterNodes());
        NodeName host = cluster.clusterNodes().getFirst();
        Programs programs = (_, command) -> attribute(host, command);
        var tools = new PacemakerTools(programs);
        var documents = new ArrayList<>(List.of(cluster.document()));
        Supplier<Snapshot> now =
                () -> new Snapshot(documents.getFirst(), Instant.now(), cluster.choice());
        var facts =
                new FactReporter(host, programs, new Xl(this::ask), now, this, System.err::println);
        var runner = new CheckRunner(host, tools, this::ask, facts, now, this, System.err::println);
        var millis = new ArrayList<Long>();
        runner.update();
        for (int run = 1; run <= RUNS; run++) {
            Element former = documents.getFirst();
            documents.set(0, former.adding(Element.of("tags")));
            attributes.put("systole-check-request", Integer.toString(run));
            long began = System.nanoTime();
            Thread.sleep(CheckRunner.PAUSE);
            runner.update();
            millis.add((System.nanoTime() - began) / 1_000_000);
        }
        HostChecks checks =
                new ReportedChecks(tools, InstantSource.system()).of(cluster.document());
        String report = attributes.getOrDefault("systole-checks", "");
        System.out.printf(
                "median %d ms, slowest %d ms, of which %d ms polling; %d definitions in a report of %d bytes; %d checks missed%n",
                millis.stream().sorted().toList().get(RUNS / 2),
                millis.stream().sorted().toList().getLast(),
                CheckRunner.PAUSE.toMillis(),
                Pattern.compile(" defines ").matcher(report).results().count(),
                report.length(),
                checks.missed().stream()
                        .filter(it -> it.host().filter(host::equals).isPresent())
                        .count());
    }

    private void install(String cib, List<NodeName> hosts) throws IOException {
        Files.writeString(
                directory.resolve("resources"),
                cib.substring(cib.indexOf("<resources"), cib.indexOf("</resources>"))
                        + "</resources>\n");
        program("cibadmin", "cat " + directory.resolve("resources"));
        program(
                "crm_node",
                "printf '1 %s member\\n' "
                        + String.join(" ", hosts.stream().map(NodeName::value).toList()));
        program("virsh", "");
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

    private void program(String name, String shell) throws IOException {
        if (!Files.writeString(directory.resolve(name), "#!/bin/sh\n" + shell + "\n")
                .toFile()
                .setExecutable(true)) throw new IOException(name + " can't be made executable");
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

    private String ask(String request) throws IOException {
        var builder = new ProcessBuilder("sh", helper);
        builder.environment()
                .merge("PATH", directory.toString(), (path, first) -> first + ":" + path);
        Process process = builder.start();
        try (var input = process.getOutputStream()) {
            input.write((request + "\n").getBytes(UTF_8));
        }
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    @Override
    public void failed(String problem, String advice) {
        throw new IllegalStateException(problem);
    }

    @Override
    public void succeeded() {}
}

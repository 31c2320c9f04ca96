package io.systole.soak;

import static java.util.stream.Collectors.joining;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// Stands in for the files and programs of the daemons' host: libvirt with the guests that the [AgingCluster] runs there, and
/// Pacemaker's tools.
final class AgingHost implements Programs {
    private final Path root;
    private final AgingCluster cluster;
    private final Map<String, String> privateAttributes = new ConcurrentHashMap<>();
    private List<String> defined = List.of();
    private volatile List<String> running = List.of();

    AgingHost(Path root, AgingCluster cluster) throws IOException {
        this.root = root;
        this.cluster = cluster;
        write("proc/self/mounts", "none / ext4 rw 0 0");
        write("proc/meminfo", "MemTotal: 67108864 kB");
    }

    /// Brings the files up to date with the simulation.
    void update() throws IOException {
        defined = replace("definitions", defined, cluster.vms(), AgingHost::domain);
        running =
                replace(
                        "run/libvirt/qemu",
                        running,
                        cluster.today().running().on(AgingCluster.HOST).stream()
                                .filter(defined::contains)
                                .toList(),
                        _ -> "<domstatus/>");
    }

    private List<String> replace(
            String directory, List<String> before, List<String> now, UnaryOperator<String> content)
            throws IOException {
        for (String vm : before)
            if (!now.contains(vm)) Files.delete(root.resolve(directory, vm + ".xml"));
        for (String vm : now)
            if (!before.contains(vm)) {
                write(directory + "/" + vm + ".xml", content.apply(vm));
                // As `check-guest` does.
                write("run/resource-agents/systole-domain-" + vm, vm);
            }
        return now;
    }

    private void write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }

    private static String domain(String vm) {
        return "<domain type='kvm'>\n<name>%s</name>\n<memory unit='MiB'>512</memory><devices/>\n</domain>\n"
                .formatted(vm);
    }

    /// Returns the number of characters in all reports.
    int reportLength() {
        return privateAttributes.toString().length();
    }

    @Override
    public Optional<Map<String, String>> nodeAttribute(String name) {
        String value = privateAttributes.getOrDefault(name, "");
        return Optional.of(value.isEmpty() ? Map.of() : Map.of(AgingCluster.HOST.value(), value));
    }

    @Override
    public Result run(Duration timeout, List<String> command) {
        Element cib = cluster.today().document();
        String output =
                switch (command.getFirst()) {
                    case "crm_node" -> AgingCluster.HOST.value();
                    case "cibadmin" ->
                            CibWriter.write(
                                    command.contains("--no-children")
                                            ? cib.withChildren(List.of())
                                            : cib.child("configuration").orElseThrow());
                    case "attrd_updater" -> updateAttribute(command);
                    case "virsh" -> virsh(String.join(" ", command));
                    default -> throw new AssertionError("unexpected: " + command);
                };
        return new Result(0, output, "");
    }

    private String updateAttribute(List<String> command) {
        if (!command.contains("--name")) return "";
        String name = command.get(command.indexOf("--name") + 1);
        String value =
                command.contains("--update") ? command.get(command.indexOf("--update") + 1) : "";
        if (command.contains("--private")) privateAttributes.put(name, value);
        else if (!command.contains("--node"))
            cluster.act(it -> it.report(AgingCluster.HOST, name, value));
        return "";
    }

    private String virsh(String line) {
        if (line.contains("list --name")) return "\n/\n" + String.join("\n", running);
        if (line.contains("dumpxml")) return ofGuests(it -> "running (booted)\n\n" + domain(it));
        if (line.contains("domstats"))
            return ofGuests(
                    "Domain: '%s'\n  cpu.time=15000000000\n  balloon.current=524288\n\n"
                            ::formatted);
        if (line.contains("domjobinfo")) return "Job type: 0";
        if (line.endsWith("capabilities")) return "<capabilities/>";
        if (line.endsWith("hostname")) return "other";
        throw new AssertionError("unexpected: " + line);
    }

    private String ofGuests(UnaryOperator<String> text) {
        return running.stream().map(text).collect(joining());
    }
}

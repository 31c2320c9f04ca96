package io.systole.pacemaker.migration;

import io.systole.cib.document.Element;
import io.systole.control.CibDocument;
import io.systole.control.MigrationProblem;
import io.systole.control.Snapshot;
import io.systole.control.TaskStatus;
import io.systole.control.migration.CheckResult;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.migration.Preflight;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.RootHelper;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the pre-flight checks of this host, and publishes their results. To be used by one thread, which a hung mount may block:
/// then the report ages, and nothing is known of the host.
public final class CheckRunner {
    static final Duration INTERVAL = Duration.ofMinutes(10);

    /// In a large cluster it takes a while to find out what is to be checked.
    private static final Duration AFTER_A_CHANGE = Duration.ofSeconds(30);

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private static final Path INIT = Path.of("/proc/1/stat");

    /// Among the fields after the name of the process.
    private static final int START_TIME = 19;

    /// The parameters from which the agents make the address of the target.
    private static final List<String> CONNECTION =
            List.of(
                    "hypervisor",
                    "remoteuri",
                    "migration_transport",
                    "migration_user",
                    "migration_network_suffix",
                    "node_ip_attribute");

    /// @param files the guests whose files must be here
    private record Subjects(List<Guest> guests, List<Guest> files, List<NodeName> targets) {}

    private final NodeName host;
    private final PacemakerTools tools;
    private final RootHelper helper;
    private final Supplier<Snapshot> cluster;
    private final TaskStatus status;
    private volatile Optional<String> helperFailure = Optional.empty();

    private Subjects subjects = new Subjects(List.of(), List.of(), List.of());
    private @Nullable Element examined;
    private Instant examinedAt = Instant.EPOCH;
    private Optional<CheckReport> published = Optional.empty();

    public CheckRunner(
            NodeName host, PacemakerTools tools, Supplier<Snapshot> cluster, TaskStatus status) {
        this(host, tools, RootHelper.at(LocalHypervisor.HELPER_SOCKET), cluster, status);
    }

    CheckRunner(
            NodeName host,
            PacemakerTools tools,
            RootHelper helper,
            Supplier<Snapshot> cluster,
            TaskStatus status) {
        this.host = host;
        this.tools = tools;
        this.helper = helper;
        this.cluster = cluster;
        this.status = status;
    }

    /// Pacemaker has been away, and has lost the report.
    public void forget() {
        published = Optional.empty();
    }

    /// To be called every second or two while the document is up to date.
    public void update() {
        Snapshot now = cluster.get();
        try {
            if (!CibDocument.hasJoined(now.document(), host)) forget();
            else update(now, CheckReport.highestRequest(tools));
        } catch (ToolException | IOException failure) {
            status.failed(
                    "The checks before migrations can't be reported (%s)."
                            .formatted(failure.getMessage()),
                    "Check `systemctl status pacemaker`.");
            forget();
        }
    }

    private void update(Snapshot now, long request) throws ToolException, IOException {
        boolean isDue =
                published
                        .filter(it -> it.request() == request && isWithin(INTERVAL, it.at(), now))
                        .isEmpty();
        if (!isDue && (now.document() == examined || isWithin(AFTER_A_CHANGE, examinedAt, now)))
            return;
        Subjects former = subjects;
        subjects = subjects(now);
        examined = now.document();
        examinedAt = now.now();
        if (!isDue && subjects.equals(former)) return;
        helperFailure = Optional.empty();
        var report = new CheckReport(now.now(), request, boot(), check(now));
        tools.setPrivateAttribute(CheckReport.ATTRIBUTE, report.format());
        published = Optional.of(report);
        helperFailure.ifPresentOrElse(
                cause ->
                        status.failed(
                                "The checks before migrations can't run (%s).".formatted(cause),
                                "Check `systemctl status systole-migration.socket`."),
                status::succeeded);
    }

    /// A host that is a container shares the kernel's id with its machine, so the start of process 1 is added, in clock ticks.
    private static String boot() throws IOException {
        String kernel = Files.readString(BOOT_ID).strip();
        if (!Files.isReadable(INIT)) return kernel;
        String stat = Files.readString(INIT);
        return kernel + "+" + stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_TIME];
    }

    private static boolean isWithin(Duration time, Instant since, Snapshot now) {
        return Duration.between(since, now.now()).abs().compareTo(time) < 0;
    }

    private Subjects subjects(Snapshot now) {
        List<Guest> guests = Preflight.guests(now, host);
        return new Subjects(
                guests,
                Preflight.checkable(guests, now, host),
                now.clusterNodes().stream()
                        .filter(it -> !it.equals(host) && CibDocument.isOnline(now.document(), it))
                        .toList());
    }

    private List<CheckResult> check(Snapshot before) {
        var connections = new ArrayList<CompletableFuture<List<CheckResult>>>();
        for (List<Guest> alike :
                subjects.guests().stream()
                        .collect(
                                Collectors.groupingBy(
                                        CheckRunner::connection,
                                        LinkedHashMap::new,
                                        Collectors.toList()))
                        .values())
            for (NodeName target : subjects.targets())
                connections.add(
                        CompletableFuture.supplyAsync(
                                () -> connect(alike, target), Thread::startVirtualThread));
        var results = new ArrayList<>(files(subjects.files()));
        // The storage may have been stopped meanwhile.
        Snapshot after = cluster.get();
        if (after.document() != before.document()
                && results.stream().anyMatch(CheckResult.Lacks.class::isInstance)) {
            Set<String> still =
                    Preflight.checkable(subjects.files(), after, host).stream()
                            .map(Guest::resource)
                            .collect(Collectors.toSet());
            results.removeIf(it -> !still.contains(it.resource()));
        }
        connections.forEach(it -> results.addAll(it.join()));
        return results;
    }

    private static List<String> connection(Guest guest) {
        return Stream.concat(
                        Stream.of(guest.parameters().containsKey("config") ? "libvirt" : "xen"),
                        CONNECTION.stream().map(it -> guest.parameters().getOrDefault(it, "")))
                .toList();
    }

    private List<CheckResult> connect(List<Guest> alike, NodeName target) {
        return ask("connect %s %s".formatted(alike.getFirst().resource(), target))
                .filter(line -> line.startsWith("unreachable "))
                .flatMap(line ->
                        alike.stream()
                                .<CheckResult>map(it ->
                                        new CheckResult.Unreachable(
                                                it.resource(),
                                                target,
                                                line.replaceFirst("^unreachable (error: )?", ""))))
                .toList();
    }

    private List<CheckResult> files(List<Guest> guests) {
        var byFile = new LinkedHashMap<String, Guest>();
        for (Guest guest : guests)
            guest.definition()
                    .filter(it -> it.matches("/\\S+"))
                    .ifPresent(it -> byFile.put(it, guest));
        if (byFile.isEmpty()) return List.of();
        return ask("check " + String.join(" ", byFile.keySet()))
                .map(line -> line.split(" ", 2))
                .flatMap(words ->
                        Stream.ofNullable(words.length == 2 ? byFile.get(words[0]) : null)
                                .flatMap(guest ->
                                        CheckReport.result(guest.resource(), words[1])
                                                .filter(it -> matters(it, guest))
                                                .stream()))
                .toList();
    }

    /// With `--copy-storage-all` libvirt creates the disks on the target.
    private static boolean matters(CheckResult result, Guest guest) {
        boolean copiesDisks =
                guest.parameters().getOrDefault("migrate_options", "").contains("--copy-storage");
        return !(copiesDisks
                && result instanceof CheckResult.Lacks(_, var kind, _)
                && kind == MigrationProblem.Kind.FILE_MISSING);
    }

    /// No lines if the helper fails.
    private Stream<String> ask(String request) {
        try {
            return helper.run("systole-migration.socket", request).lines();
        } catch (IOException failure) {
            helperFailure = Optional.of(String.valueOf(failure.getMessage()));
            return Stream.empty();
        }
    }
}

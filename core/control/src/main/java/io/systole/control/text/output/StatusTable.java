package io.systole.control.text.output;

import io.systole.cib.status.ForeignGuest;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.MaintenanceAdvice;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.edit.EditedDefinitions;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.cluster.load.HostLoad;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.HostStateText;
import io.systole.control.text.format.MaintenanceText;
import io.systole.control.text.format.ShutdownText;
import io.systole.control.text.format.WrappedText;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Formats the output of `systole status`, with one line for each host and VM.
public final class StatusTable {
    private static final int PROGRESS_BAR_WIDTH = 24;
    private static final int MOST_FINDINGS = 10;

    private final ClusterView view;
    private final List<HostStatus> hosts;
    private final List<VmRow> vms;
    private final AnsiColors colors;

    /// The width of a column of names.
    private final int width;

    public StatusTable(
            ClusterView view, List<HostStatus> hosts, List<VmRow> vms, AnsiColors colors) {
        this.view = view;
        this.hosts = hosts;
        this.vms = vms;
        this.colors = colors;
        int widest = 4; // the heading HOST
        for (HostStatus host : hosts) widest = Math.max(widest, host.name().value().length());
        for (VmRow vm : vms) widest = Math.max(widest, vm.name().length());
        this.width = widest + 2;
    }

    /// Returns the whole output: the protection verdict, the tables and the notes.
    public static String of(
            ClusterStatus status, ClusterView view, AnsiColors colors, Display display) {
        var vmRows = status.vms().stream().map(it -> VmRow.of(it, status)).toList();
        var table = new StatusTable(view, status.hosts(), vmRows, colors);
        List<String> notes = table.notes(status);
        return new WrappedText(display)
                .lines(status.protection().sentence())
                .verbatim(
                        "\n"
                                + String.join("\n", table.rows(status.resources(), status.loads()))
                                + "\n")
                .lines(String.join("\n", notes))
                .toString();
    }

    /// Returns the notes below the tables.
    private List<String> notes(ClusterStatus status) {
        // A VM in doubt is explained in its own row.
        var lines = obstacles(/* withDoubts= */ false);
        MaintenanceText.summary(view.snapshot()).ifPresent(lines::add);
        // The notes leave out what the protection verdict in the first line says already.
        MaintenanceAdvice.next(view.snapshot())
                .filter(it -> !status.protection().remedy().equals(Optional.of(it)))
                .ifPresent(lines::add);
        status.hosts().forEach(host -> host.quorumNote().ifPresent(lines::add));
        for (HostStatus host : hosts)
            if (host.state() != HostStatus.State.BLOCKED) {
                var guests = view.snapshot().observe().foreignGuests(host.name());
                if (!guests.isEmpty())
                    lines.add(
                            "Outside the cluster, and not protected, on %s: %s."
                                    .formatted(
                                            host.name(),
                                            NameList.and(
                                                    guests.stream()
                                                            .map(ForeignGuest::name)
                                                            .toList())));
            }
        status.troubles().forEach(leftover -> lines.add(leftover.sentence()));
        List<VmFinding> findings =
                VmFinding.merged(status.findings()).stream()
                        .filter(it -> !it.describe().equals(status.protection().reason()))
                        .toList();
        findings.stream()
                .limit(MOST_FINDINGS)
                .forEach(it -> lines.add(it.sentence() + " " + it.advice()));
        if (findings.size() > MOST_FINDINGS)
            lines.add(
                    "`systole doctor` shows %d more such findings."
                            .formatted(findings.size() - MOST_FINDINGS));
        status.failures().forEach(failure -> lines.add(failure.sentence()));
        EditedDefinitions.reminder(view.document()).ifPresent(lines::add);
        ResourceRelease.reminder(view.document()).ifPresent(lines::add);
        // Each member of a group repeats the pins of the group.
        status.resources().stream()
                .flatMap(resource ->
                        resource.pins().stream()
                                .map(pin ->
                                        pin.describe(resource.group().orElse(resource.id()))
                                                + remarkIfOffItsPin(resource, pin)))
                .distinct()
                .forEach(pin -> lines.add(pin + "."));
        return lines;
    }

    private static String remarkIfOffItsPin(PlacedResource resource, PlacementPin pin) {
        return resource.host()
                .filter(host -> pin.kind() == PlacementPin.Kind.PIN && !host.equals(pin.host()))
                .map(host -> ", but is on " + host)
                .orElse("");
    }

    /// Returns the tables, and the reasons why hosts can't be emptied.
    public List<String> lines() {
        var lines = rows(/* resources= */ List.of(), /* loads= */ List.of());
        lines.addAll(obstacles(/* withDoubts= */ true));
        return lines;
    }

    private List<String> rows(List<PlacedResource> resources, List<HostLoad> loads) {
        var lines = new ArrayList<>(hosts(loads));
        lines.add("");
        lines.addAll(vms());
        lines.addAll(others(resources));
        return lines;
    }

    /// Returns why hosts can't be emptied.
    ///
    /// @param withDoubts whether to include the hosts that are blocked only by VMs in doubt
    private List<String> obstacles(boolean withDoubts) {
        var lines = new ArrayList<String>();
        for (HostStatus host : hosts)
            if (view.host(host.name()) instanceof HostState.Blocked blocked
                    && (withDoubts || !blocked.isInDoubt()))
                lines.add(HostStateText.blocked(host.name(), blocked));
        return lines;
    }

    public List<String> hosts() {
        return hosts(List.of());
    }

    private List<String> hosts(List<HostLoad> loads) {
        var lines = new ArrayList<String>();
        lines.add(colors.faint(padded("HOST") + "STATE"));
        for (HostStatus host : hosts)
            lines.add(
                    padded(host.name().value())
                            + hostState(host)
                            + vmCountOn(host.name())
                            + loads.stream()
                                    .filter(it -> it.host().equals(host.name()))
                                    .map(it ->
                                            " · CPU %d %% · memory %d %%"
                                                    .formatted(it.cpu(), it.memory()))
                                    .findFirst()
                                    .orElse(""));
        return lines;
    }

    private String vmCountOn(NodeName host) {
        long count = vms.stream().filter(vm -> vm.host().filter(host::equals).isPresent()).count();
        return count == 0 ? "" : " · " + count + (count == 1 ? " VM" : " VMs");
    }

    public List<String> vms() {
        return lines(vms);
    }

    /// Returns the VM table for `room` lines. If not all VMs fit, VMs in the state `RUNNING` come last and are cut off.
    public List<String> vms(int room) {
        if (vms.size() < room) return vms();
        var shown =
                new ArrayList<>(
                        vms.stream()
                                .filter(it -> it.state() != PlacedResource.State.RUNNING)
                                .toList());
        vms.stream()
                .filter(it -> it.state() == PlacedResource.State.RUNNING)
                // Two lines are needed for the heading and for the count of the others.
                .limit(Math.max(0, room - shown.size() - 2))
                .forEach(shown::add);
        var lines = lines(shown);
        int more = vms.size() - shown.size();
        if (more > 0) lines.add(colors.faint("… and " + more + " more, running"));
        return lines;
    }

    private List<String> lines(List<VmRow> shown) {
        var lines = new ArrayList<String>();
        lines.add(colors.faint(padded("VM") + padded("HOST") + "STATE"));
        for (VmRow vm : shown)
            lines.add(
                    padded(vm.name())
                            + padded(vm.host().map(NodeName::value).orElse("–"))
                            + state(vm));
        return lines;
    }

    /// Returns the table of services and clones. Members of a group with the same hosts and state share a line.
    private List<String> others(List<PlacedResource> resources) {
        record Alike(String whole, List<NodeName> hosts, PlacedResource.State state) {}
        var alike = new LinkedHashMap<Alike, List<PlacedResource>>();
        for (PlacedResource it : resources)
            if (it.kind() == PlacedResource.Kind.SERVICE || it.kind() == PlacedResource.Kind.CLONE)
                alike.computeIfAbsent(
                                new Alike(it.group().orElse(it.id()), it.hosts(), it.state()),
                                _ -> new ArrayList<>())
                        .add(it);
        if (alike.isEmpty()) return List.of();
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("OTHER", "HOST", "STATE"));
        alike.forEach((key, members) ->
                rows.add(
                        List.of(
                                key.whole() + memberList(members),
                                key.hosts().isEmpty()
                                        ? "–"
                                        : key.hosts().stream()
                                                .map(NodeName::value)
                                                .collect(Collectors.joining(" ")),
                                state(VmRow.of(members.getFirst())))));
        return ("\n" + Columns.of(rows)).lines().toList();
    }

    /// Returns the members in parentheses, or nothing for a resource outside a group.
    private static String memberList(List<PlacedResource> members) {
        if (members.getFirst().group().isEmpty()) return "";
        return members.stream()
                .map(PlacedResource::id)
                .collect(Collectors.joining(", ", " (", ")"));
    }

    private String state(VmRow vm) {
        return stateText(vm) + vm.note().map(note -> ", " + note).orElse("");
    }

    private String stateText(VmRow vm) {
        return switch (vm.state()) {
            case RUNNING -> vm.isSuspended() ? colors.bad("suspended") : colors.good("running");
            case MIGRATING ->
                    colors.busy("migrating" + target(vm))
                            + progress(vm)
                            + vm.details().stream().map(", "::concat).collect(Collectors.joining());
            case UNHEALTHY -> colors.bad("unhealthy");
            case STARTING -> colors.busy("starting");
            case STOPPING -> colors.bad("stopping");
            case FAILED -> colors.bad("failed");
            case DOWN -> colors.bad("not running");
            case DISABLED -> "stopped on request";
            case UNKNOWN -> colors.bad("unknown");
        };
    }

    /// Returns the host's state, such as `empty · may be shut down`.
    private String hostState(HostStatus host) {
        String remaining = host.drain().map(it -> String.join(", ", it.remaining())).orElse("");
        String stay =
                host.drain().filter(it -> it.remaining().size() > 1).isPresent()
                        ? " stay"
                        : " stays";
        var fencing = view.snapshot().fencing(host.name());
        return switch (host.state()) {
            case ACTIVE -> colors.good("online");
            case REFILLING -> colors.busy("gets back " + remaining);
            case SHUTTING_DOWN -> colors.busy("shutting down");
            case DRAINING -> colors.busy("draining · not safe to power off");
            case BLOCKED -> {
                if (view.host(host.name()) instanceof HostState.Blocked blocked) {
                    if (blocked.isInDoubt())
                        yield colors.bad("not safe to power off · " + remaining + " in doubt");
                    if (blocked.awaitsRetry())
                        yield colors.busy("draining · waits for the next attempt");
                    if (blocked.awaited().isPresent())
                        yield colors.busy("draining · waits for " + blocked.awaited().get());
                }
                yield colors.bad("can't be emptied: " + remaining + stay);
            }
            case EMPTY, OFF -> {
                if (!host.mayShutDown())
                    yield colors.bad("empty · " + ShutdownText.brief(view.shutdown(host.name())));
                var reboot = MaintenanceText.reboot(view.snapshot(), host.name());
                if (reboot.isPresent() && fencing.isEmpty()) yield colors.busy(reboot.get());
                if (!host.safeToPowerOff()) yield colors.good("empty · may be shut down");
                if (fencing.isEmpty()) yield colors.good("safe to power off");
                yield colors.bad(
                        fencing.get().by().isPresent()
                                ? "down · was fenced"
                                : "down · confirmed off");
            }
            case LOST -> colors.bad(fencing.isPresent() ? "lost · fencing has failed" : "lost");
        };
    }

    private static String target(VmRow vm) {
        return vm.target().map(host -> " to " + host).orElse("");
    }

    /// Returns the progress bar of a migration, or how long it has lasted if its progress is unknown.
    private String progress(VmRow vm) {
        if (vm.share().isEmpty())
            return vm.lasted().map(it -> ", for " + it.toSeconds() + " s").orElse("");
        int percent = vm.share().get();
        int full = percent * PROGRESS_BAR_WIDTH / 100;
        // Pad the target's name, so that the bars are aligned.
        int gap = width - vm.target().map(host -> host.value().length()).orElse(0);
        return " ".repeat(Math.max(1, gap))
                + colors.busy("█".repeat(full))
                + colors.faint("░".repeat(PROGRESS_BAR_WIDTH - full))
                + " %3d %%".formatted(percent);
    }

    private String padded(String text) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }
}

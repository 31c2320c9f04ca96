package io.systole.control.output;

import io.systole.control.edit.EditedDefinitions;
import io.systole.control.edit.PlacementPin;
import io.systole.control.edit.ResourceRelease;
import io.systole.control.load.HostLoad;
import io.systole.control.report.VmFinding;
import io.systole.control.status.ClusterStatus;
import io.systole.control.status.HostStatus;
import io.systole.control.status.PlacedResource;
import io.systole.control.text.Display;
import io.systole.control.text.HostStateText;
import io.systole.control.text.MaintenanceText;
import io.systole.control.text.ShutdownText;
import io.systole.control.text.WrappedText;
import io.systole.control.view.ClusterView;
import io.systole.control.view.HostState;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Formats the output of `systole status`, with one line for each host and VM.
public final class StatusTable {
    private static final int BAR = 24;
    private static final int MOST_FINDINGS = 10;

    private final ClusterView view;
    private final List<HostStatus> hosts;
    private final List<VmRow> machines;
    private final AnsiColors ink;
    private final int width;

    public StatusTable(
            ClusterView view, List<HostStatus> hosts, List<VmRow> machines, AnsiColors ink) {
        this.view = view;
        this.hosts = hosts;
        this.machines = machines;
        this.ink = ink;
        int widest = 4;
        for (HostStatus host : hosts) widest = Math.max(widest, host.name().value().length());
        for (VmRow vm : machines) widest = Math.max(widest, vm.name().length());
        this.width = widest + 2;
    }

    /// Returns the whole output: the protection, the tables and the notes.
    public static String of(
            ClusterStatus status, ClusterView view, AnsiColors ink, Display display) {
        var machines = status.machines().stream().map(it -> VmRow.of(it, status)).toList();
        var table = new StatusTable(view, status.hosts(), machines, ink);
        var lines = table.obstacles(false);
        MaintenanceText.summary(view.snapshot()).ifPresent(lines::add);
        MaintenanceText.next(view.snapshot())
                .filter(it -> !status.protection().remedy().equals(Optional.of(it)))
                .ifPresent(lines::add);
        status.hosts().forEach(host -> host.quorumNote().ifPresent(lines::add));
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
        // The pins of a group appear in each of its members.
        status.resources().stream()
                .flatMap(resource ->
                        resource.wishes().stream()
                                .map(pin ->
                                        pin.describe(resource.group().orElse(resource.id()))
                                                + elsewhere(resource, pin)))
                .distinct()
                .forEach(pin -> lines.add(pin + "."));
        return new WrappedText(display)
                .lines(status.protection().sentence())
                .verbatim(
                        "\n"
                                + String.join("\n", table.rows(status.resources(), status.loads()))
                                + "\n")
                .lines(String.join("\n", lines))
                .toString();
    }

    private static String elsewhere(PlacedResource resource, PlacementPin pin) {
        return resource.host()
                .filter(host -> pin.kind() == PlacementPin.Kind.PIN && !host.equals(pin.host()))
                .map(host -> ", but is on " + host)
                .orElse("");
    }

    /// Returns the tables, and the reasons why hosts can't be emptied.
    public List<String> lines() {
        var lines = rows(List.of(), List.of());
        lines.addAll(obstacles(true));
        return lines;
    }

    private List<String> rows(List<PlacedResource> resources, List<HostLoad> loads) {
        var lines = new ArrayList<>(hosts(loads));
        lines.add("");
        lines.addAll(machines());
        lines.addAll(others(resources));
        return lines;
    }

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
        lines.add(ink.faint(padded("HOST") + "STATE"));
        for (HostStatus host : hosts)
            lines.add(
                    padded(host.name().value())
                            + brief(host)
                            + machinesOn(host.name())
                            + loads.stream()
                                    .filter(it -> it.host().equals(host.name()))
                                    .map(it ->
                                            " · CPU %d %% · memory %d %%"
                                                    .formatted(it.cpu(), it.memory()))
                                    .findFirst()
                                    .orElse(""));
        return lines;
    }

    private String machinesOn(NodeName host) {
        long count =
                machines.stream().filter(vm -> vm.host().filter(host::equals).isPresent()).count();
        return count == 0 ? "" : " · " + count + (count == 1 ? " VM" : " VMs");
    }

    public List<String> machines() {
        return lines(machines);
    }

    /// Returns the VM table for `room` lines. If not all VMs fit, those that are not simply running come first.
    public List<String> machines(int room) {
        if (machines.size() < room) return machines();
        var shown =
                new ArrayList<>(
                        machines.stream()
                                .filter(it -> it.state() != PlacedResource.State.RUNNING)
                                .toList());
        machines.stream()
                .filter(it -> it.state() == PlacedResource.State.RUNNING)
                .limit(Math.max(0, room - shown.size() - 2))
                .forEach(shown::add);
        var lines = lines(shown);
        int more = machines.size() - shown.size();
        if (more > 0) lines.add(ink.faint("… and " + more + " more, running"));
        return lines;
    }

    private List<String> lines(List<VmRow> shown) {
        var lines = new ArrayList<String>();
        lines.add(ink.faint(padded("VM") + padded("HOST") + "STATE"));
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
                                key.whole()
                                        + (members.getFirst().group().isEmpty()
                                                ? ""
                                                : members.stream()
                                                        .map(PlacedResource::id)
                                                        .collect(
                                                                Collectors.joining(
                                                                        ", ", " (", ")"))),
                                key.hosts().isEmpty()
                                        ? "–"
                                        : key.hosts().stream()
                                                .map(NodeName::value)
                                                .collect(Collectors.joining(" ")),
                                state(VmRow.of(members.getFirst())))));
        return ("\n" + Columns.of(rows)).lines().toList();
    }

    private String state(VmRow vm) {
        return word(vm) + vm.note().map(note -> ", " + note).orElse("");
    }

    private String word(VmRow vm) {
        return switch (vm.state()) {
            case RUNNING -> vm.isSuspended() ? ink.bad("suspended") : ink.good("running");
            case MIGRATING ->
                    ink.busy("migrating" + target(vm))
                            + share(vm)
                            + vm.details().stream().map(", "::concat).collect(Collectors.joining());
            case UNHEALTHY -> ink.bad("unhealthy");
            case STARTING -> ink.busy("starting");
            case STOPPING -> ink.bad("stopping");
            case FAILED -> ink.bad("failed");
            case DOWN -> ink.bad("not running");
            case DISABLED -> "stopped on request";
            case UNKNOWN -> ink.bad("unknown");
        };
    }

    /// Returns the host's state, such as `empty · may be shut down`.
    private String brief(HostStatus host) {
        String remaining = host.drain().map(it -> String.join(", ", it.remaining())).orElse("");
        String stay =
                host.drain().filter(it -> it.remaining().size() > 1).isPresent()
                        ? " stay"
                        : " stays";
        var fencing = view.snapshot().fencing(host.name());
        return switch (host.state()) {
            case ACTIVE -> ink.good("online");
            case REFILLING -> ink.busy("gets back " + remaining);
            case SHUTTING_DOWN -> ink.busy("shutting down");
            case DRAINING -> ink.busy("draining · not safe to power off");
            case BLOCKED ->
                    view.host(host.name()) instanceof HostState.Blocked doubted
                                    && doubted.isInDoubt()
                            ? ink.bad("not safe to power off · " + remaining + " in doubt")
                            : view.host(host.name()) instanceof HostState.Blocked it
                                            && it.awaitsRetry()
                                    ? ink.busy("draining · waits for the next attempt")
                                    : ink.bad("can't be emptied: " + remaining + stay);
            case EMPTY, OFF -> {
                if (!host.mayShutDown())
                    yield ink.bad("empty · " + ShutdownText.brief(view.shutdown(host.name())));
                var reboot = MaintenanceText.reboot(view.snapshot(), host.name());
                if (reboot.isPresent() && fencing.isEmpty()) yield ink.busy(reboot.get());
                if (!host.safeToPowerOff()) yield ink.good("empty · may be shut down");
                if (fencing.isEmpty()) yield ink.good("safe to power off");
                yield ink.bad(
                        fencing.get().by().isPresent()
                                ? "down · was fenced"
                                : "down · confirmed off");
            }
            case LOST -> ink.bad(fencing.isPresent() ? "lost · fencing has failed" : "lost");
        };
    }

    private static String target(VmRow vm) {
        return vm.target().map(host -> " to " + host).orElse("");
    }

    private String share(VmRow vm) {
        if (vm.share().isEmpty())
            return vm.lasted().map(it -> ", for " + it.toSeconds() + " s").orElse("");
        int percent = vm.share().get();
        int full = percent * BAR / 100;
        int gap = width - vm.target().map(host -> host.value().length()).orElse(0);
        return " ".repeat(Math.max(1, gap))
                + ink.busy("█".repeat(full))
                + ink.faint("░".repeat(BAR - full))
                + " %3d %%".formatted(percent);
    }

    private String padded(String text) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }
}

package io.systole.host.helper;

import io.systole.control.migration.Hypervisor.Guest;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.scheduler.observe.RunningMigration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/// The part of the root helper that tests the connections over which a VM would migrate. Through the script `migration-helper` it
/// also aborts a running migration, or sets how long the guest may pause at the end.
record MigrationAccess(Programs programs, Path script) {
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration SCRIPT_TIMEOUT = Duration.ofSeconds(50);

    /// The libvirt URIs that may be tested. Other transports and parameters can name a program, which would run as root.
    private static final Pattern HARMLESS_URI =
            Pattern.compile(
                    "(qemu|xen)(\\+(ssh|tcp|tls))?://(WORD@)?(WORD|\\[[0-9A-Fa-f:]+])(:\\d+)?/system(\\?OPTION(&OPTION)*)?"
                            .replace("WORD", "\\w[\\w.-]*")
                            .replace(
                                    "OPTION",
                                    "((no_verify|no_tty)=[01]|(keyfile|pkipath)=/[\\w./-]+)"));

    /// @param action `abort`, or `pause` with its milliseconds
    void steer(Guest vm, String domain, List<String> action) throws IOException {
        if (domain.startsWith("-"))
            throw new IOException("'%s' is not the name of a domain".formatted(domain));
        if (!vm.isXen() && !RunningMigration.isSystemLibvirt(vm.libvirtUri()))
            throw new IOException(vm.resource() + " is not a domain of qemu:///system");
        var command =
                new ArrayList<>(
                        List.of(
                                "sh",
                                script.toString(),
                                vm.isXen() ? "xen" : "libvirt",
                                vm.resource(),
                                domain));
        command.addAll(action);
        try {
            Programs.Result result = programs.run(SCRIPT_TIMEOUT, command);
            if (result.exitCode() != 0) throw new IOException(lastLine(result.output()));
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    /// @return lines of `reachable|unreachable|untested HOST REASON`
    List<String> connect(Guest vm, List<NodeName> targets) throws IOException {
        if (vm.isXen() && !parameter(vm, "node_ip_attribute").isEmpty())
            throw new IOException("addresses from node_ip_attribute are not tried");
        var attempts =
                targets.stream()
                        .distinct()
                        .map(it ->
                                CompletableFuture.supplyAsync(
                                        () -> connect(vm, it), Thread::startVirtualThread))
                        .toList();
        return attempts.stream().map(CompletableFuture::join).toList();
    }

    private String connect(Guest vm, NodeName target) {
        String uri = uri(vm, target.value());
        if (!vm.isXen() && !HARMLESS_URI.matcher(uri).matches())
            return "untested %s only plain URIs of qemu, qemu+ssh, qemu+tcp and qemu+tls are tried"
                    .formatted(target);
        List<String> command =
                vm.isXen()
                        ? List.of("ssh", "-o", "BatchMode=yes", target.value(), "true")
                        : List.of("virsh", "--readonly", "--connect", uri, "hostname");
        try {
            Programs.Result result = programs.run(CONNECTION_TIMEOUT, command);
            return result.exitCode() == 0
                    ? "reachable " + target
                    : "unreachable %s %s"
                            .formatted(target, lastLine(result.output() + "\n" + result.errors()));
        } catch (ToolException failure) {
            return "untested %s %s"
                    .formatted(
                            target,
                            failure.reason() == ToolException.Reason.TIMEOUT
                                    ? "no answer within 3 s"
                                    : command.getFirst() + " can't be run");
        }
    }

    /// Returns the target's URI as the resource agent builds it.
    private static String uri(Guest vm, String target) {
        if (!parameter(vm, "remoteuri").isEmpty())
            return parameter(vm, "remoteuri").replace("%n", target);
        String transport = parameter(vm, "migration_transport");
        String user = parameter(vm, "migration_user");
        String name = target.replaceFirst("\\..*", "");
        return "%s%s://%s%s/system"
                .formatted(
                        vm.libvirtUri().replaceFirst(":.*", ""),
                        transport.isEmpty() ? "" : "+" + transport,
                        user.matches("[a-z][a-z0-9-]*") ? user + "@" : "",
                        name
                                + parameter(vm, "migration_network_suffix")
                                + target.substring(name.length()));
    }

    private static String parameter(Guest vm, String name) {
        return vm.parameters().getOrDefault(name, "");
    }

    private static String lastLine(String text) {
        return text.strip().substring(text.strip().lastIndexOf('\n') + 1);
    }
}

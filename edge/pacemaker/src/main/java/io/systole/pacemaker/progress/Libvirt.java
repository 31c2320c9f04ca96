package io.systole.pacemaker.progress;

import io.systole.control.MigrationProgress;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// What the libvirt of this host knows of its live migrations. Its socket for reading is open to all users.
final class Libvirt {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Pattern FACT = Pattern.compile("(?m)^(memory_\\w+)\\W+(\\d+)");
    private static final Pattern DOMAIN_NAME = Pattern.compile("<name>\\s*(\\S+)\\s*</name>");

    private final Programs programs;

    Libvirt(Programs programs) {
        this.programs = programs;
    }

    /// @param hypervisor the URI of its libvirt
    record Guest(String name, String hypervisor) {}

    /// Empty if the resource isn't a VM of libvirt.
    static Optional<Guest> guest(Map<String, String> parameters) {
        String hypervisor = parameters.getOrDefault("hypervisor", "");
        return Optional.ofNullable(parameters.get("config"))
                .map(file ->
                        new Guest(
                                domain(Path.of(file)),
                                hypervisor.isEmpty() ? "qemu:///system" : hypervisor));
    }

    /// libvirt names its own files, which only root may read, after their domains.
    private static String domain(Path configuration) {
        try {
            var name = DOMAIN_NAME.matcher(Files.readString(configuration));
            if (name.find()) return name.group(1);
        } catch (IOException unreadable) {
            // as if it were libvirt's own
        }
        return String.valueOf(configuration.getFileName()).replaceFirst("\\.xml$", "");
    }

    /// Empty if nothing is copied at present.
    Optional<MigrationProgress> progress(Guest guest) {
        try {
            var answer =
                    programs.run(
                            LIMIT,
                            List.of(
                                    "virsh",
                                    "--readonly",
                                    "--connect",
                                    guest.hypervisor(),
                                    "domjobinfo",
                                    guest.name(),
                                    "--rawstats"));
            return answer.exitCode() == 0 ? read(answer.output()) : Optional.empty();
        } catch (ToolException absent) {
            return Optional.empty();
        }
    }

    private static Optional<MigrationProgress> read(String answer) {
        Map<String, Long> facts = new HashMap<>();
        FACT.matcher(answer)
                .results()
                .forEach(fact -> facts.put(fact.group(1), Long.valueOf(fact.group(2))));
        long total = facts.getOrDefault("memory_total", 0L);
        if (total == 0) return Optional.empty();
        long remaining = Math.min(total, facts.getOrDefault("memory_remaining", total));
        long rate = facts.getOrDefault("memory_bps", 0L);
        return Optional.of(
                new MigrationProgress(
                        1 - (double) remaining / total,
                        rate > 0 ? OptionalLong.of(rate) : OptionalLong.empty(),
                        rate > 0 ? OptionalLong.of(remaining / rate) : OptionalLong.empty()));
    }
}

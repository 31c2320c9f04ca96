package io.systole.pacemaker.migration;

import io.systole.control.MigrationProgress;
import io.systole.control.migration.Hypervisor;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// What the libvirt of this host knows of its live migrations. Its socket for reading is open to all users.
final class Libvirt {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Pattern STATISTIC = Pattern.compile("(?m)^(\\w+): *(\\d{1,18})");
    private static final Pattern DOMAIN_NAME = Pattern.compile("<name>\\s*(\\S+)\\s*</name>");

    private final Programs programs;

    Libvirt(Programs programs) {
        this.programs = programs;
    }

    /// Empty if nothing is copied at present. It blocks during the guest's final pause.
    Optional<Hypervisor.Job> job(Hypervisor.Guest guest) {
        Map<String, Long> facts = statistics(guest);
        long total = facts.getOrDefault("memory_total", 0L);
        if (total == 0) return Optional.empty();
        long remaining = Math.min(total, facts.getOrDefault("memory_remaining", total));
        long rate = facts.getOrDefault("memory_bps", 0L);
        var progress =
                new MigrationProgress(
                        1 - (double) remaining / total,
                        rate > 0 ? OptionalLong.of(rate) : OptionalLong.empty(),
                        rate > 0 ? OptionalLong.of(remaining / rate) : OptionalLong.empty());
        return Optional.of(
                new Hypervisor.Job(
                        progress,
                        facts.getOrDefault("memory_iteration", 1L),
                        Duration.ofMillis(facts.getOrDefault("downtime", 0L)),
                        facts.getOrDefault("auto_converge_throttle", 0L)));
    }

    /// libvirt measures it with the clocks of both hosts.
    Optional<Duration> lastPause(Hypervisor.Guest guest) {
        return Optional.ofNullable(
                        statistics(guest, "--completed", "--keep-completed").get("downtime"))
                .map(Duration::ofMillis);
    }

    /// Empty if the guest is not one of libvirt.
    private Map<String, Long> statistics(Hypervisor.Guest guest, String... options) {
        String config = guest.parameters().get("config");
        if (config == null) return Map.of();
        String uri = guest.parameters().getOrDefault("hypervisor", "");
        var command =
                new ArrayList<>(
                        List.of(
                                "virsh",
                                "--readonly",
                                "--connect",
                                uri.isEmpty() ? "qemu:///system" : uri,
                                "domjobinfo",
                                domain(Path.of(config)),
                                "--rawstats"));
        command.addAll(List.of(options));
        var facts = new HashMap<String, Long>();
        try {
            STATISTIC
                    .matcher(programs.run(LIMIT, command).output())
                    .results()
                    .forEach(it -> facts.put(it.group(1), Long.valueOf(it.group(2))));
        } catch (ToolException absent) {
            // Nothing is known.
        }
        return facts;
    }

    /// libvirt names its own files, which only root may read, after their domains.
    static String domain(Path configuration) {
        try {
            var name = DOMAIN_NAME.matcher(Files.readString(configuration));
            if (name.find()) return name.group(1);
        } catch (IOException unreadable) {
            // as if it were libvirt's own
        }
        return String.valueOf(configuration.getFileName()).replaceFirst("\\.xml$", "");
    }
}

package io.systole.host.migration;

import io.systole.control.migration.Hypervisor;
import io.systole.control.report.MigrationProgress;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the progress of this host's live migrations with `virsh domjobinfo`. By default polkit allows that for every user.
final class Libvirt {
    static final String NO_ANSWER = "virsh does not answer";

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Pattern STATISTIC = Pattern.compile("(?m)^(\\w+): *(\\d{1,18})");

    private final Programs programs;
    private final DomainNames names;

    Libvirt(Programs programs) {
        this.programs = programs;
        this.names = new DomainNames(programs);
    }

    /// Returns the state of the guest's migration job. The call blocks during the guest's final pause.
    Hypervisor.Job job(Hypervisor.Guest guest) {
        Map<String, Long> values;
        try {
            values = statistics(guest);
        } catch (ToolException failure) {
            if (failure.reason() == ToolException.Reason.TIMEOUT)
                return new Hypervisor.Unknown(NO_ANSWER);
            String cause = String.valueOf(failure.getMessage()).replaceFirst("\\.$", "");
            return new Hypervisor.Unknown(
                    cause,
                    cause.matches(
                            ".*\\(error: (failed to get domain|.*domain is not running)[^;]*"));
        }
        long total = values.getOrDefault("memory_total", 0L);
        if (total == 0) return new Hypervisor.Idle();
        long remaining = Math.min(total, values.getOrDefault("memory_remaining", total));
        OptionalLong rate = above(0, values.get("memory_bps"));
        return new Hypervisor.Copying(
                new MigrationProgress(
                        1 - (double) remaining / total,
                        rate,
                        rate.stream().map(it -> remaining / it).findFirst(),
                        above(1, values.get("memory_iteration")),
                        above(0, values.get("auto_converge_throttle"))),
                remaining,
                values.getOrDefault("memory_processed", 0L),
                Duration.ofMillis(values.getOrDefault("downtime", 0L)));
    }

    private static OptionalLong above(long limit, @Nullable Long value) {
        return value != null && value > limit ? OptionalLong.of(value) : OptionalLong.empty();
    }

    /// Returns the downtime of the last migration, which libvirt measures with the clocks of both hosts. If the downtime is
    /// unknown, `systole history` shows no pause.
    Optional<Duration> lastPause(Hypervisor.Guest guest) {
        try {
            return Optional.ofNullable(
                            statistics(guest, "--completed", "--keep-completed").get("downtime"))
                    .map(Duration::ofMillis);
        } catch (ToolException unknown) {
            return Optional.empty();
        }
    }

    /// Returns an empty map if the guest does not use libvirt.
    private Map<String, Long> statistics(Hypervisor.Guest guest, String... options)
            throws ToolException {
        String config = guest.parameters().get("config");
        if (config == null) return Map.of();
        DomainNames.Name domain = names.of(guest.resource(), Path.of(config));
        var command =
                new ArrayList<>(
                        List.of(
                                "virsh",
                                "--readonly",
                                "--connect",
                                guest.libvirtUri(),
                                "domjobinfo",
                                domain.value(),
                                "--rawstats"));
        command.addAll(List.of(options));
        Programs.Result answer = programs.run(LIMIT, command);
        if (answer.exitCode() != 0)
            throw new ToolException(
                    ToolException.Reason.FAILED,
                    "`virsh domjobinfo` fails (%s)%s"
                            .formatted(
                                    answer.errors().strip().replaceAll("\\s+", " "),
                                    domain instanceof DomainNames.Name.Guessed it
                                            ? "; the name is a guess, because %s can't be read"
                                                    .formatted(it.file())
                                            : ""));
        if (!answer.output().contains("Job type:"))
            throw new ToolException(
                    ToolException.Reason.FAILED, "`virsh domjobinfo` answers in an unknown form");
        var values = new HashMap<String, Long>();
        STATISTIC
                .matcher(answer.output())
                .results()
                .forEach(it -> values.put(it.group(1), Long.valueOf(it.group(2))));
        return values;
    }
}

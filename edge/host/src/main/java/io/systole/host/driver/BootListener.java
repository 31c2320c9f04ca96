package io.systole.host.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.tools.HostSlowness;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Listens to libvirt's events for the boots of guests. QEMU resets a guest within the same process, so nothing else shows a
/// reboot from within. Thread-safe.
final class BootListener {
    private static final Pattern BOOT =
            Pattern.compile(
                    "event '(?:reboot' for domain '?(.*?)'?|lifecycle' for domain '?(.*?)'?: Started (?!Migrated).*)");

    /// The time that `virsh` gets to connect. It does not say when it has.
    private static final Duration CONNECTING = Duration.ofSeconds(2);

    /// After this time a boot is merged into [#since], so that no name is kept for ever.
    private static final Duration KEPT = Duration.ofDays(7);

    private final List<String> command;
    private final Map<String, Instant> boots = new HashMap<>();
    private Optional<Process> process = Optional.empty();
    private Instant began = Instant.EPOCH;
    private Instant since = Instant.EPOCH;

    BootListener(List<String> command) {
        this.command = command;
    }

    /// Starts `virsh` unless it runs. It ends with each restart of libvirt.
    synchronized void keepListening() throws IOException {
        if (process.filter(Process::isAlive).isPresent()
                || Duration.between(began, Instant.now()).abs().compareTo(CONNECTING) < 0) return;
        began = Instant.now();
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        builder.environment().remove("LANGUAGE");
        Process started = builder.start();
        process = Optional.of(started);
        since = Instant.now().plus(HostSlowness.now().extend(CONNECTING));
        Thread.ofPlatform()
                .daemon()
                .name("boots")
                .start(() -> {
                    try {
                        started.inputReader(UTF_8)
                                .lines()
                                .takeWhile(it -> !it.startsWith("error:"))
                                .forEach(this::read);
                    } finally {
                        started.destroyForcibly();
                    }
                });
    }

    private synchronized void read(String line) {
        Matcher event = BOOT.matcher(line);
        if (!event.matches()) return;
        Instant oldest = Instant.now().minus(KEPT);
        if (boots.values().removeIf(oldest::isAfter) && oldest.isAfter(since)) since = oldest;
        boots.put(Objects.requireNonNullElse(event.group(1), event.group(2)), Instant.now());
    }

    synchronized Optional<Instant> bootedBefore(String domain) {
        return process.filter(Process::isAlive)
                .map(_ -> Collections.max(List.of(since, boots.getOrDefault(domain, since))));
    }
}

package io.systole.pacemaker.helper;

import static java.util.stream.Collectors.joining;

import io.systole.control.definition.Definition;
import io.systole.control.definition.StateCopy;
import io.systole.pacemaker.tools.FileStamp;
import io.systole.pacemaker.tools.LibvirtRunDirectory;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads the state and XML of the domains that libvirt runs on this host. The results are cached. One `virsh` call queries all
/// domains whose status file in `/run/libvirt` has changed. Thread-safe.
final class LibvirtGuests {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /// The lifetime of a cache entry, in case libvirt changes a domain without rewriting its status file.
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    private static final Pattern DUMP =
            Pattern.compile("(?ms)^([a-z][^\\n<]*)\\s*^(<domain .*?^</domain>\\n?)");

    private static final Pattern IN_TRANSIT =
            Pattern.compile("paused \\((migrating|starting up|post-copy.*)\\)|shut off.*");

    /// @param state such as `running (booted)` or `paused (user)`
    record RunningDomain(String state, Definition xml) {
        /// Returns whether the domain is migrating, starting or shut off. Then another host may have the guest, with newer disks
        /// and state.
        boolean isInTransit() {
            return IN_TRANSIT.matcher(state).matches();
        }

        /// Returns why the guest is paused, unless the pause ends by itself.
        Optional<String> pause() {
            if (state.startsWith("pmsuspended")) return Optional.of("it has suspended itself");
            if (state.equals("paused (user)")) return Optional.of("by a command");
            return Optional.of(state)
                    .filter(it ->
                            it.startsWith("paused")
                                    && !isInTransit()
                                    && !it.matches(
                                            ".*\\((saving|dumping|creating snapshot|shutting down)\\)"))
                    .map(it -> it.replaceAll(".*\\(|\\)", ""));
        }
    }

    private record Seen(FileStamp stamp, Instant at, RunningDomain domain) {}

    private final Programs programs;
    private final Path root;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    LibvirtGuests(Programs programs, Path root) {
        this.programs = programs;
        this.root = root;
    }

    /// Returns those of the named domains that run, by name.
    Map<String, RunningDomain> running(String uri, Collection<String> names) throws IOException {
        if (!uri.matches("(qemu|xen)(\\+unix)?:///(system)?")) return Map.of();
        var directory = LibvirtRunDirectory.of(root, uri);
        var running = new LinkedHashMap<String, RunningDomain>();
        var changed = new LinkedHashMap<String, FileStamp>();
        Instant now = Instant.now();
        for (String name : names) {
            Optional<FileStamp> stamp = FileStamp.of(directory.statusFile(name));
            if (stamp.isEmpty()) continue;
            Seen before = seen.get(name);
            if (before != null
                    && before.stamp.equals(stamp.get())
                    && Duration.between(before.at, now).abs().compareTo(MAX_AGE) < 0)
                running.put(name, before.domain);
            else changed.put(name, stamp.get());
        }
        if (changed.isEmpty()) return running;
        String commands =
                changed.keySet().stream()
                        .map(it ->
                                "domstate --reason --domain %1$s; dumpxml --security-info --domain %1$s"
                                        .formatted(quoted(it)))
                        .collect(joining("; "));
        Programs.Result answer = virsh(uri, commands);
        for (MatchResult dump : DUMP.matcher(answer.output()).results().toList())
            if (Definition.ofGuest(dump.group(2)) instanceof Definition xml
                    && changed.containsKey(xml.name())) {
                var domain = new RunningDomain(dump.group(1).strip(), xml);
                seen.put(xml.name(), new Seen(changed.remove(xml.name()), now, domain));
                running.put(xml.name(), domain);
            }
        // A domain may have ended meanwhile.
        if (!changed.isEmpty() && answer.errors().contains("failed to connect"))
            throw new IOException(firstError(answer));
        return running;
    }

    /// Returns the domain as it was last seen, even if it has ended since.
    Optional<RunningDomain> last(String name) {
        return Optional.ofNullable(seen.get(name)).map(Seen::domain);
    }

    /// Writes the [StateCopy] into a running domain's metadata, where Systole's libvirt hook finds it when the domain stops or
    /// migrates.
    void note(String uri, String name, StateCopy copy) throws IOException {
        Programs.Result answer =
                virsh(
                        uri,
                        "metadata",
                        "--live",
                        "--domain",
                        name,
                        "--uri",
                        StateCopy.NAMESPACE,
                        "--key",
                        "systole",
                        "--set",
                        copy.metadata());
        if (answer.exitCode() != 0) throw new IOException(firstError(answer));
    }

    private static String firstError(Programs.Result answer) {
        return "virsh: " + answer.errors().lines().findFirst().orElse("no answer");
    }

    private static String quoted(String name) {
        return "\"" + name.replaceAll("[\"\\\\]", "\\\\$0") + "\"";
    }

    private Programs.Result virsh(String uri, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of("virsh", "--quiet", "--connect", uri));
        command.addAll(List.of(arguments));
        try {
            return programs.run(LIMIT, command);
        } catch (ToolException failure) {
            throw new IOException("virsh does not answer", failure);
        }
    }
}

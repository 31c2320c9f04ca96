package io.systole.host.driver;

import static java.util.stream.Collectors.joining;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.StateCopy;
import io.systole.host.files.FileStamp;
import io.systole.host.files.LibvirtRunDirectory;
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
public final class LibvirtGuests {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /// The lifetime of a cache entry, in case libvirt changes a domain without rewriting its status file.
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    /// How long [#last] still returns a domain that has ended. Later its XML may be outdated, because the guest may have
    /// got a snapshot on another host.
    private static final Duration ENDED_MAX_AGE = Duration.ofSeconds(30);

    /// Matches the answer for one domain: the line with its state, then its XML.
    private static final Pattern DUMP =
            Pattern.compile(
                    "(?ms)^((?:running|idle|paused|in shutdown|shut off|crashed|pmsuspended|no state)\\b[^\\n<]*)\\s*^(<domain .*?^</domain>\\n?)");

    private static final Pattern IN_TRANSIT =
            Pattern.compile("paused \\((migrating|starting up|post-copy.*)\\)|shut off.*");

    /// @param state such as `running (booted)` or `paused (user)`
    public record RunningDomain(String state, Definition xml) {
        /// Returns whether the domain is migrating, starting or shut off. Then another host may have the guest, with newer disks
        /// and state.
        public boolean isInTransit() {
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

    /// @param running    the domains that run, by name
    /// @param unreadable the error for each domain that has a status file, but no answer that can be understood
    public record Answer(Map<String, RunningDomain> running, Map<String, String> unreadable) {}

    /// @param at        when libvirt was asked
    /// @param confirmed when the status file was last found unchanged
    private record Seen(FileStamp stamp, Instant at, Instant confirmed, RunningDomain domain) {}

    private final Programs programs;
    private final Path root;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    public LibvirtGuests(Programs programs, Path root) {
        this.programs = programs;
        this.root = root;
    }

    /// Looks up the named domains. The answer is empty unless the URI is that of a local QEMU or Xen.
    public Answer running(String uri, Collection<String> names) throws IOException {
        if (!uri.matches("(qemu|xen)(\\+unix)?:///(system)?"))
            return new Answer(Map.of(), Map.of());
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
                    && Duration.between(before.at, now).abs().compareTo(MAX_AGE) < 0) {
                running.put(name, before.domain);
                seen.put(name, new Seen(before.stamp, before.at, now, before.domain));
            } else changed.put(name, stamp.get());
        }
        seen.values()
                .removeIf(it -> Duration.between(it.confirmed, now).compareTo(ENDED_MAX_AGE) > 0);
        return changed.isEmpty()
                ? new Answer(running, Map.of())
                : query(uri, changed, running, now);
    }

    /// Asks libvirt about the `changed` domains. Each domain that gets an answer is cached, and moves to `running`.
    private Answer query(
            String uri,
            Map<String, FileStamp> changed,
            Map<String, RunningDomain> running,
            Instant now)
            throws IOException {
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
                seen.put(xml.name(), new Seen(changed.remove(xml.name()), now, now, domain));
                running.put(xml.name(), domain);
            }
        if (!changed.isEmpty() && answer.errors().contains("failed to connect"))
            throw new IOException(firstError(answer));
        // The domains that are left in `changed` got no answer.
        var directory = LibvirtRunDirectory.of(root, uri);
        var unreadable = new LinkedHashMap<String, String>();
        for (String name : changed.keySet())
            // A domain may have ended meanwhile.
            if (FileStamp.of(directory.statusFile(name)).isPresent())
                unreadable.put(
                        name,
                        answer.errors().isEmpty()
                                ? "virsh: unexpected output"
                                : firstError(answer));
        return new Answer(running, unreadable);
    }

    /// Returns the domain as it was last seen, even if it has just ended.
    public Optional<RunningDomain> last(String name) {
        return Optional.ofNullable(seen.get(name))
                .filter(it ->
                        Duration.between(it.confirmed, Instant.now()).compareTo(ENDED_MAX_AGE) < 0)
                .map(Seen::domain);
    }

    /// Writes the [StateCopy] into a running domain's metadata, where Systole's libvirt hook finds it when the domain stops or
    /// migrates.
    public void note(String uri, String name, StateCopy copy) throws IOException {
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
            return programs.runPatiently(LIMIT, command);
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}

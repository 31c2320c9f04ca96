package io.systole.host.protocol;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.systole.cib.status.DefinitionVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/// A request of `systoled` to the root helper. These are all that the helper does for a user other than root.
///
/// A request is one line of words. It names only VMs and hosts: the helper reads their files and parameters from the CIB itself.
public sealed interface HelperRequest {

    /// Returns the line to send.
    String format();

    /// A request with a [ConfigurationToken], which shows whether the helper's copy of the configuration is current.
    sealed interface WithToken extends HelperRequest {
        String token();
    }

    /// A request that reads or writes the VMs' files. Each kind runs only once at a time, so that threads don't pile up on a
    /// hung mount.
    sealed interface AboutFiles extends WithToken {}

    /// Runs the prechecks of the VMs' files, and installs or removes libvirt's hook. The answer has `PrecheckResult`s.
    ///
    /// @param running those of the VMs that run on this host; the line marks them with `+`
    record Check(String token, List<String> vms, Set<String> running) implements AboutFiles {
        @Override
        public String format() {
            return line(
                    "check " + token, vms.stream().map(it -> running.contains(it) ? "+" + it : it));
        }
    }

    /// Compares the running guests with their definitions, and saves their state files. The answer is in [GuestReportFormat].
    record Guests(String token, List<String> vms) implements AboutFiles {
        @Override
        public String format() {
            return line("guests " + token, vms.stream());
        }
    }

    /// Compares this host's copies of definitions with these versions. The answer has `CopyReport`s.
    record Copies(String token, Map<String, DefinitionVersion> versions) implements AboutFiles {
        @Override
        public String format() {
            return line("copies " + token, versionWords(versions));
        }
    }

    /// Like [Copies], but first fetches the versions from these hosts.
    record Fetch(String token, List<String> hosts, Map<String, DefinitionVersion> versions)
            implements AboutFiles {
        @Override
        public String format() {
            return line("fetch " + token + " " + hostList(hosts), versionWords(versions));
        }
    }

    /// Compares the images in this host's copy with those on the first of these hosts that has at least this version. The answer
    /// is a list of `OutdatedDisk`s. A move of the state directory that only this host knows of is undone.
    record Images(String token, List<String> hosts, String vm, DefinitionVersion current)
            implements AboutFiles {
        @Override
        public String format() {
            return line(
                    "images " + token + " " + hostList(hosts), versionWords(Map.of(vm, current)));
        }
    }

    /// Writes the next version of a definition, with the images that the guest uses for these devices, here and on these hosts.
    /// The answer has the version, then the hosts that lack it.
    record Follow(
            String token,
            List<String> hosts,
            String vm,
            DefinitionVersion current,
            List<String> devices)
            implements AboutFiles {
        @Override
        public String format() {
            return line(
                    "follow " + token + " " + hostList(hosts),
                    Stream.concat(versionWords(Map.of(vm, current)), devices.stream()));
        }
    }

    /// Lists the domains of the hypervisors that the cluster's VMs use. The answer has [ListedDomain]s.
    record Domains(String token) implements WithToken {
        @Override
        public String format() {
            return "domains " + token;
        }
    }

    /// Reads the guests' counters. The answer is a [HypervisorLoad].
    record Load(String token) implements WithToken {
        @Override
        public String format() {
            return "load " + token;
        }
    }

    /// Reads what the host offers to guests, and what they need. The answer is a [HostCapabilities].
    ///
    /// @param isFresh whether the hypervisor must be asked about the host again
    record Capabilities(String token, boolean isFresh) implements AboutFiles {
        @Override
        public String format() {
            return "capabilities " + token + " " + isFresh;
        }
    }

    /// Tries the connections over which the agent would migrate the VM. The answer has a line
    /// `reachable|unreachable|untested HOST REASON` for each host.
    record Connect(String vm, List<String> hosts) implements HelperRequest {
        @Override
        public String format() {
            return line("connect " + vm, hosts.stream());
        }
    }

    /// Asks for the state of the VM's outgoing migration. The answer is in [JobFormat].
    record Progress(String vm) implements HelperRequest {
        @Override
        public String format() {
            return "progress " + vm;
        }
    }

    /// Asks how long the VM was paused when it arrived here. The answer has the milliseconds, if they are known.
    record LastPause(String vm) implements HelperRequest {
        @Override
        public String format() {
            return "last-pause " + vm;
        }
    }

    /// Lets the VM's outgoing migration end with a pause of this length.
    record AllowPause(String vm, Duration pause) implements HelperRequest {
        @Override
        public String format() {
            return "pause " + vm + " " + pause.toMillis();
        }
    }

    /// Aborts the VM's outgoing migration.
    record Abort(String vm) implements HelperRequest {
        @Override
        public String format() {
            return "abort " + vm;
        }
    }

    /// Destroys a domain that a failed migration of `xl` has left. The id identifies it, because a retry may have given the
    /// name to another domain.
    record RemoveLeftover(int id, String name) implements HelperRequest {
        @Override
        public String format() {
            return "destroy " + id + " " + name;
        }
    }

    /// Makes one attempt of the VM's check by its guest agent, or without a check only asks that agent for a sign of life. The answer is a `CheckResult`.
    record AgentCheck(String token, String vm) implements WithToken {
        @Override
        public String format() {
            return "agent " + token + " " + vm;
        }
    }

    /// Looks for what would explain a failing check. The answer is a `GuestCondition`.
    record Examine(String vm) implements HelperRequest {
        @Override
        public String format() {
            return "examine " + vm;
        }
    }

    /// Makes the hypervisors of these VMs report reboots.
    record WatchReboots(String token, List<String> vms) implements WithToken {
        @Override
        public String format() {
            return line("reboots " + token, vms.stream());
        }
    }

    /// Powers a guest off if its agent is stopping it, and it has made no further requests to its disks. The answer is whether that was done.
    record EndGuest(String vm, OptionalLong diskRequests) implements HelperRequest {
        @Override
        public String format() {
            return line("end " + vm, diskRequests.stream().mapToObj(Long::toString));
        }
    }

    /// Tests the VMs' networks, by test frames if hosts are named. The answer has `NetworkProbe`s.
    record Networks(String token, boolean isFresh, List<String> hosts) implements AboutFiles {
        @Override
        public String format() {
            return line("networks " + token + " " + isFresh, hosts.stream());
        }
    }

    /// Reads the state of DRBD. The answer is one line with the `DrbdReport`s.
    ///
    /// @param isFresh whether DRBD's configuration must be read again
    record Drbd(String token, boolean isFresh) implements WithToken {
        @Override
        public String format() {
            return "drbd " + token + " " + isFresh;
        }
    }

    /// Lists the guests that are no VMs of the cluster. The answer is one line with the `ForeignGuest`s.
    record Foreign(String token) implements AboutFiles {
        @Override
        public String format() {
            return "foreign " + token;
        }
    }

    /// Looks for images with later writes than those that the VMs' definitions name. The answer has a line `VM DISKS` for each VM
    /// that could be examined, with its `OutdatedDisk`s.
    record Newer(String token, List<String> vms) implements AboutFiles {
        @Override
        public String format() {
            return line("newer " + token, vms.stream());
        }
    }

    /// Powers this host off, if the CIB shows that `systole shutdown --poweroff` is in force.
    record PowerOff() implements HelperRequest {
        @Override
        public String format() {
            return "poweroff";
        }
    }

    /// @throws IOException if the line is no request
    static HelperRequest parse(String line) throws IOException {
        var words = new ArrayDeque<>(List.of(line.strip().split(" +")));
        String verb = words.remove();
        try {
            return switch (verb) {
                case "check" ->
                        new Check(
                                words.remove(),
                                words.stream().map(it -> it.replace("+", "")).toList(),
                                words.stream()
                                        .filter(it -> it.startsWith("+"))
                                        .map(it -> it.substring(1))
                                        .collect(toSet()));
                case "guests" -> new Guests(words.remove(), List.copyOf(words));
                case "copies" -> new Copies(words.remove(), versions(words));
                case "fetch" ->
                        new Fetch(
                                words.remove(),
                                List.of(words.remove().split(",")),
                                versions(words));
                case "images" -> images(words);
                case "follow" -> follow(words);
                case "domains" -> new Domains(words.remove());
                case "capabilities" ->
                        new Capabilities(words.remove(), Boolean.parseBoolean(words.remove()));
                case "networks" ->
                        new Networks(
                                words.remove(),
                                Boolean.parseBoolean(words.remove()),
                                List.copyOf(words));
                case "drbd" -> new Drbd(words.remove(), Boolean.parseBoolean(words.remove()));
                case "foreign" -> new Foreign(words.remove());
                case "newer" -> new Newer(words.remove(), List.copyOf(words));
                case "load" -> new Load(words.remove());
                case "connect" -> new Connect(words.remove(), List.copyOf(words));
                case "progress" -> new Progress(words.remove());
                case "last-pause" -> new LastPause(words.remove());
                case "pause" ->
                        new AllowPause(
                                words.remove(), Duration.ofMillis(number(String.join(" ", words))));
                case "agent" -> new AgentCheck(words.remove(), words.remove());
                case "examine" -> new Examine(words.remove());
                case "reboots" -> new WatchReboots(words.remove(), List.copyOf(words));
                case "end" ->
                        new EndGuest(
                                words.remove(),
                                words.stream().mapToLong(Long::parseLong).findFirst());
                case "poweroff" -> new PowerOff();
                case "abort" -> new Abort(words.remove());
                case "destroy" -> new RemoveLeftover(number(words.remove()), words.remove());
                default ->
                        throw new IOException(
                                "'%s' is not a request of the root helper".formatted(verb));
            };
        } catch (NoSuchElementException | NumberFormatException incomplete) {
            throw new IOException("the request '%s' is incomplete".formatted(verb), incomplete);
        }
    }

    private static Images images(Deque<String> words) {
        String token = words.remove();
        List<String> hosts = List.of(words.remove().split(","));
        var vm = versions(List.of(words.remove())).entrySet().iterator().next();
        return new Images(token, hosts, vm.getKey(), vm.getValue());
    }

    private static Follow follow(Deque<String> words) {
        // The line begins with the same words as that of `Images`.
        Images start = images(words);
        return new Follow(start.token, start.hosts, start.vm, start.current, List.copyOf(words));
    }

    private static int number(String word) throws IOException {
        if (!word.matches("\\d{1,9}"))
            throw new IOException("'%s' is not a number".formatted(word));
        return Integer.parseInt(word);
    }

    /// Returns the hosts as one word. The trailing comma keeps the word from being empty if there are none.
    private static String hostList(List<String> hosts) {
        return String.join(",", hosts) + ",";
    }

    private static String line(String start, Stream<String> words) {
        return start + words.map(it -> " " + it).collect(joining());
    }

    /// Returns a word `VM:NUMBER:DIGEST` for each version.
    private static Stream<String> versionWords(Map<String, DefinitionVersion> versions) {
        return versions.entrySet().stream()
                .map(it -> it.getKey() + ":" + it.getValue().format().replace(' ', ':'));
    }

    private static Map<String, DefinitionVersion> versions(Collection<String> words) {
        var versions = new LinkedHashMap<String, DefinitionVersion>();
        for (String word : words) {
            String[] parts = (word.replace(':', ' ') + " ").split(" ", 2);
            DefinitionVersion.parse(parts[1].strip()).ifPresent(it -> versions.put(parts[0], it));
        }
        return versions;
    }
}

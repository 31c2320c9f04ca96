package io.systole.cli.vm;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.definition.StateCopy;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/// Hosts with libvirt and files in memory. Keys are `HOST:PATH` or `HOST:DOMAIN`. `/nfs` is one directory for all hosts.
public final class FakeHosts implements DomainHosts {

    public final Map<String, String> files = new TreeMap<>();
    public final Map<String, String> domains = new TreeMap<>();

    /// The lists of versions, and the times of changes in seconds, by the keys of their files.
    final Map<String, String> versions = new TreeMap<>();

    final Map<String, Integer> times = new TreeMap<>();

    /// The XML of the running guests that differ from libvirt's definition.
    final Map<String, String> guests = new TreeMap<>();

    /// The domains of which libvirt has no definition of its own.
    final Set<String> undefined = new TreeSet<>();

    /// `HOST:VM` for each saving of state files, in their order.
    final List<String> savedStates = new ArrayList<>();

    /// Of the domains, as `HOST:FACT:DOMAIN`.
    final Set<String> facts = new TreeSet<>();

    /// `tpm` or `nvram` for each saved file that was given up.
    final List<String> resets = new ArrayList<>();

    /// The hosts whose policy forbids libvirt's hook.
    final Set<String> refusingHook = new TreeSet<>();

    /// What the trial of a state directory gives, on the hosts where root is not root there.
    final Map<String, Reply> stateDirectories = new TreeMap<>();

    final Set<String> unreachable = new TreeSet<>();
    final Set<String> readOnly = new TreeSet<>();
    String connectionError = "No route to host";
    boolean isRoot = true;

    private final BiPredicate<String, NodeName> runs;
    private final Runnable beforeChange;

    public FakeHosts(BiPredicate<String, NodeName> runs, Runnable beforeChange) {
        this.runs = runs;
        this.beforeChange = beforeChange;
    }

    @Override
    public boolean isAllowed() {
        return isRoot;
    }

    @Override
    public synchronized List<Reply> execute(NodeName host, List<Call> calls) {
        return calls.stream().map(it -> answer(host, it)).toList();
    }

    private Reply answer(NodeName host, Call call) {
        if (unreachable.contains(host.value()))
            return new Reply(Outcome.UNREACHABLE, connectionError);
        String key = key(host, call.subject());
        return switch (call.verb()) {
            case CHECK, USE_SYSTOLE ->
                    throw new AssertionError("these commands need no " + call.verb());
            case LIST -> ok(list(host, call.text()));
            case DUMP, DUMP_LIVE ->
                    domains.containsKey(key)
                            ? ok(
                                    call.verb() == Verb.DUMP_LIVE || undefined.contains(key)
                                            ? guests.getOrDefault(key, domains.get(key))
                                            : domains.get(key))
                            : new Reply(Outcome.FAILED, "failed to get domain");
            case READ ->
                    files.containsKey(key) ? ok(files.get(key)) : new Reply(Outcome.ABSENT, "");
            case READ_COPY ->
                    files.containsKey(key)
                            ? ok(
                                    String.join(
                                            "\n",
                                            "" + times.getOrDefault(key, 0),
                                            digest(key),
                                            versions.getOrDefault(key, ""),
                                            files.get(key)))
                            : new Reply(Outcome.ABSENT, "");
            case TRY_HOOK, INSTALL_HOOK -> {
                if (refusingHook.contains(host.value()))
                    yield new Reply(
                            Outcome.FAILED, "libvirt may not run the hook: exit status 126");
                if (call.verb() == Verb.INSTALL_HOOK) files.put(host + ":" + StateCopy.HOOK, "");
                yield ok("");
            }
            case TRY_STATE_DIRECTORY -> stateDirectories.getOrDefault(host.value(), ok("root\n"));
            case RESET_STATE -> {
                beforeChange.run();
                resets.add(call.subject());
                yield ok("");
            }
            case SAVE_STATE -> {
                beforeChange.run();
                savedStates.add(key);
                yield ok("");
            }
            case REDEFINE, UNDEFINE -> {
                if (!domains.containsKey(key) || undefined.contains(key)) yield ok("");
                beforeChange.run();
                if (runs.test(call.subject(), host)) guests.putIfAbsent(key, domains.get(key));
                if (call.verb() == Verb.REDEFINE) domains.put(key, call.text());
                else undefined.add(key);
                yield ok("");
            }
            case LOCATE -> {
                String type =
                        key.startsWith("/nfs/")
                                ? "nfs4"
                                : key.contains(":/dev/") && files.containsKey(key)
                                        ? "block"
                                        : "ext4";
                yield new Reply(
                        files.containsKey(key) ? Outcome.OK : Outcome.ABSENT,
                        type + " " + call.subject() + "\n");
            }
            case VALIDATE ->
                    call.text().contains("<nonsense")
                            ? new Reply(
                                    Outcome.FAILED,
                                    "domain.xml:4: element nonsense: Relax-NG validity error")
                            : ok("");
            case WRITE -> {
                beforeChange.run();
                if (readOnly.contains(host.value()))
                    yield new Reply(Outcome.FAILED, "Read-only file system");
                String[] parts = call.text().split("\n", 3);
                if (!parts[2].equals(files.get(key)) && !parts[0].equals(digest(key)))
                    yield new Reply(Outcome.FAILED, "has changed meanwhile");
                versions.put(key, parts[1]);
                files.put(key, parts[2]);
                yield ok("");
            }
            case DISABLE_AUTOSTART -> {
                beforeChange.run();
                facts.remove(host + ":AUTOSTART:" + call.subject());
                yield ok("");
            }
        };
    }

    private String digest(String key) {
        return files.containsKey(key) ? DefinitionCopy.digest(files.get(key).getBytes(UTF_8)) : "";
    }

    private static String key(NodeName host, String subject) {
        return subject.startsWith("/nfs/") ? subject : host + ":" + subject;
    }

    private String list(NodeName host, String named) {
        var lines = new ArrayList<String>();
        for (String key : domains.keySet()) {
            String name = key.split(":", 2)[1];
            if (!key.startsWith(host + ":") || (undefined.contains(key) && !runs.test(name, host)))
                continue;
            lines.add("DEFINED\t" + name);
            if (runs.test(name, host)) lines.add("RUNNING\t" + name);
        }
        for (String fact : facts)
            if (fact.startsWith(host + ":")) lines.add(fact.split(":", 2)[1].replace(':', '\t'));
        for (String key : files.keySet())
            if (key.startsWith(host + ":/etc/xen/"))
                lines.add(naming("XEN_FILE", host, key.split(":", 2)[1]));
        named.lines().forEach(it -> lines.add(naming("NAMED", host, it)));
        return String.join("\n", lines);
    }

    private String naming(String fact, NodeName host, String file) {
        return fact
                + "\t\t"
                + file
                + "\t"
                + Base64.getEncoder()
                        .encodeToString(files.getOrDefault(key(host, file), "").getBytes(UTF_8));
    }

    private static Reply ok(String text) {
        return new Reply(Outcome.OK, text);
    }
}

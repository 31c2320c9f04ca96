package io.systole.cli.vm;

import io.systole.control.definition.DomainHosts;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/// Hosts with libvirt and files in memory. Keys are `HOST:PATH` or `HOST:DOMAIN`. `/nfs` is one directory for all hosts.
public final class FakeHosts implements DomainHosts {
    private static final Pattern NAME = Pattern.compile("<name>(.*)</name>|name = \"(.*)\"");

    public final Map<String, String> files = new TreeMap<>();
    public final Map<String, String> domains = new TreeMap<>();

    /// Of the domains, as `HOST:FACT:DOMAIN`.
    final Set<String> facts = new TreeSet<>();

    final Set<String> unreachable = new TreeSet<>();
    final Set<String> readOnly = new TreeSet<>();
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
    public synchronized List<Reply> ask(NodeName host, List<Call> calls) {
        return calls.stream().map(it -> answer(host, it)).toList();
    }

    private Reply answer(NodeName host, Call call) {
        if (unreachable.contains(host.value()))
            return new Reply(Outcome.UNREACHABLE, "No route to host");
        String key = key(host, call.subject());
        return switch (call.verb()) {
            case CHECK -> throw new AssertionError("these commands run no check");
            case LIST -> ok(list(host, call.text()));
            case DUMP, DUMP_LIVE ->
                    domains.containsKey(key)
                            ? ok(domains.get(key))
                            : new Reply(Outcome.FAILED, "failed to get domain");
            case READ ->
                    files.containsKey(key) ? ok(files.get(key)) : new Reply(Outcome.ABSENT, "");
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
                files.put(key, call.text());
                yield ok("");
            }
            case DISABLE_AUTOSTART -> {
                beforeChange.run();
                facts.remove(host + ":AUTOSTART:" + call.subject());
                yield ok("");
            }
        };
    }

    private static String key(NodeName host, String subject) {
        return subject.startsWith("/nfs/") ? subject : host + ":" + subject;
    }

    private String list(NodeName host, String named) {
        var lines = new ArrayList<String>();
        for (String key : domains.keySet()) {
            String name = key.split(":", 2)[1];
            if (!key.startsWith(host + ":")) continue;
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
        var name = NAME.matcher(files.getOrDefault(key(host, file), ""));
        return name.find()
                ? fact + "\t" + name.group(name.group(1) == null ? 2 : 1) + "\t" + file
                : "";
    }

    private static Reply ok(String text) {
        return new Reply(Outcome.OK, text);
    }
}

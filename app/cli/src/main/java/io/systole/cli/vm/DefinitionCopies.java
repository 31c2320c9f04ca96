package io.systole.cli.vm;

import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Reply;
import io.systole.control.definition.DomainHosts.Verb;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The hosts' copies of definitions, and the writes that make them equal.
final class DefinitionCopies {
    private final Hosts hosts;
    private final Map<String, List<NodeName>> keepers;
    private final Map<NodeName, Map<Call, Reply>> contents;
    private final Map<NodeName, List<Call>> firstWrites = new LinkedHashMap<>();
    private final Map<NodeName, List<Call>> otherWrites = new LinkedHashMap<>();
    private final List<String> remarks = new ArrayList<>();

    /// @param keepers by file; the host whose copy counts comes first
    DefinitionCopies(Hosts hosts, Map<String, List<NodeName>> keepers) {
        this.hosts = hosts;
        this.keepers = keepers;
        this.contents =
                hosts.read(
                        hosts.answering(),
                        host ->
                                keepers.keySet().stream()
                                        .filter(it -> keepers(it).contains(host))
                                        .map(it -> new Call(Verb.READ, it))
                                        .toList());
    }

    private List<NodeName> keepers(String file) {
        return keepers.getOrDefault(file, List.of());
    }

    private Optional<String> text(String file, NodeName host) {
        return Optional.of(Hosts.reply(contents, host, new Call(Verb.READ, file)))
                .filter(Reply::isOk)
                .map(Reply::text);
    }

    /// The first host that has the file.
    Optional<NodeName> source(String file) {
        return keepers(file).stream().filter(it -> text(file, it).isPresent()).findFirst();
    }

    Optional<String> text(String file) {
        return source(file).flatMap(it -> text(file, it));
    }

    /// Plans the writes that give each host this text.
    ///
    /// @param origin of the text, for the plan
    /// @return whether there are any
    boolean plan(String file, String text, String origin) {
        List<NodeName> targets =
                keepers(file).stream()
                        .filter(it -> !text(file, it).equals(Optional.of(text)))
                        .toList();
        if (targets.isEmpty()) return false;
        for (NodeName host : targets)
            (host.equals(keepers(file).getFirst()) ? firstWrites : otherWrites)
                    .computeIfAbsent(host, _ -> new ArrayList<>())
                    .add(new Call(Verb.WRITE, file, text));
        boolean replaces = targets.stream().anyMatch(it -> text(file, it).isPresent());
        remarks.add(
                "%s is written on %s, from %s%s."
                        .formatted(
                                file,
                                NameList.and(targets),
                                origin,
                                replaces ? "; the former file is kept as *.previous" : ""));
        return true;
    }

    List<String> remarks() {
        return Stream.concat(remarks.stream(), hosts.leftOut()).toList();
    }

    /// The copy that counts goes first, so that after an interruption no repetition spreads an old one.
    void write(String remedy) {
        hosts.change(firstWrites, remedy);
        hosts.change(otherWrites, remedy);
    }
}

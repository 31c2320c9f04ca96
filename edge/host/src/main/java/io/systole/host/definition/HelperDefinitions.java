package io.systole.host.definition;

import static java.util.stream.Collectors.joining;

import io.systole.cib.status.DefinitionVersion;
import io.systole.control.CibStore;
import io.systole.control.facts.CopyReport;
import io.systole.control.migration.PrecheckFormat;
import io.systole.control.replication.DefinitionHelper;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.GuestReportFormat;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// The [DefinitionHelper] of a real host, which sends each request to the root helper. Not thread-safe.
public final class HelperDefinitions implements DefinitionHelper {
    private final RootHelper helper;
    private final CibStore cluster;
    private final ConfigurationToken token = new ConfigurationToken();

    public HelperDefinitions(RootHelper helper, CibStore cluster) {
        this.helper = helper;
        this.cluster = cluster;
    }

    @Override
    public String unit() {
        return RootHelper.SOCKET;
    }

    @Override
    public Inspection inspect(List<String> vms) throws IOException {
        List<String> lines = ask("guests", String.join(" ", vms));
        return new Inspection(
                GuestReportFormat.parse(lines),
                lines.stream().flatMap(it -> PrecheckFormat.parse(it).stream()).toList());
    }

    @Override
    public Copies compare(Map<String, DefinitionVersion> versions) throws IOException {
        return copies(ask("copies", words(versions)));
    }

    @Override
    public Copies fetch(Map<String, DefinitionVersion> versions, List<NodeName> sources)
            throws IOException {
        return copies(ask("fetch", word(sources), words(versions)));
    }

    @Override
    public NewVersion follow(
            String vm, DefinitionVersion current, List<String> devices, List<NodeName> peers)
            throws IOException {
        List<String> lines =
                ask("follow", word(peers), words(Map.of(vm, current)), String.join(" ", devices));
        return new NewVersion(
                DefinitionVersion.parse(lines.getFirst()).orElseThrow(),
                lines.stream().skip(1).map(NodeName::new).toList());
    }

    private static Copies copies(List<String> lines) {
        return new Copies(
                lines.stream().flatMap(it -> CopyReport.parse(it).stream()).toList(),
                lines.stream()
                        .filter(it -> it.startsWith("* "))
                        .map(it -> it.substring(2))
                        .toList());
    }

    private List<String> ask(String verb, String... words) throws IOException {
        String request = verb + " " + token.of(cluster.document()) + " " + String.join(" ", words);
        List<String> lines = helper.run(RootHelper.SOCKET, request).lines().toList();
        return lines.subList(0, lines.size() - 1);
    }

    private static String words(Map<String, DefinitionVersion> versions) {
        return versions.entrySet().stream()
                .map(it -> it.getKey() + ":" + it.getValue().format().replace(' ', ':'))
                .collect(joining(" "));
    }

    private static String word(List<NodeName> hosts) {
        return hosts.stream().map(NodeName::value).collect(joining(",", "", ","));
    }
}

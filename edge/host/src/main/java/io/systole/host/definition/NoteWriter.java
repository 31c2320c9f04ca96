package io.systole.host.definition;

import static java.util.stream.Collectors.joining;

import io.systole.cib.document.Element;
import io.systole.cib.status.DefinitionVersion;
import io.systole.control.CibStore;
import io.systole.control.ClusterReply;
import io.systole.control.edit.CibValues;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.RootHelper;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Sends requests to the root helper and writes notes about VM definitions into the CIB, for [CopyRepairer] and [GuestFollower].
/// Not thread-safe.
final class NoteWriter {
    /// How often a change of the CIB is tried, because other hosts write their notes at the same time.
    private static final int ATTEMPTS = 10;

    private final NodeName host;
    private final CibStore cluster;
    private final RootHelper helper;
    private final ConfigurationToken token = new ConfigurationToken();

    NoteWriter(NodeName host, CibStore cluster, RootHelper helper) {
        this.host = host;
        this.cluster = cluster;
        this.helper = helper;
    }

    /// Returns whether this host is online. While it is still joining, its CIB may be old.
    boolean isOnline(Element document) {
        return CibValues.isOnline(document, host);
    }

    List<String> ask(String verb, Stream<String> words) throws IOException {
        String request =
                Stream.concat(Stream.of(verb, token.of(cluster.document())), words)
                        .collect(joining(" "));
        List<String> lines = helper.run(RootHelper.SOCKET, request).lines().toList();
        return lines.subList(0, lines.size() - 1);
    }

    static String word(String vm, DefinitionVersion version) {
        return vm + ":" + version.number() + ":" + version.digest();
    }

    List<NodeName> others() {
        return CibValues.hosts(cluster.document()).keySet().stream()
                .filter(it -> !it.equals(host))
                .toList();
    }

    /// Returns the other online hosts as one comma-separated word.
    String peers() {
        return others().stream()
                .filter(it -> CibValues.isOnline(cluster.document(), it))
                .map(NodeName::value)
                .collect(joining(",", "", ","));
    }

    /// @param change returns its argument if nothing is to be changed
    void change(UnaryOperator<Element> change) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Element document = cluster.document();
            Element changed = change.apply(document);
            if (changed == document) return;
            // Write only with quorum: after a network split, the configuration with the most
            // changes replaces the other.
            if (!LenientParser.isTrue(document.attribute("have-quorum", ""))
                    && !CibValues.option(document, "no-quorum-policy")
                            .equals(Optional.of("ignore")))
                throw new IOException("the cluster has no quorum");
            if (!(cluster.change(document, changed) instanceof ClusterReply.Refused(var reason)))
                return;
            if (attempt == ATTEMPTS || CibValues.hasSameConfiguration(document, cluster.document()))
                throw new IOException(reason);
        }
    }
}

package io.systole.cib.config;

import io.systole.cib.document.Element;
import io.systole.model.AgentName;
import io.systole.model.NodeName;
import java.util.List;
import java.util.stream.Stream;

/// The hosts that run Pacemaker Remote. Each is defined by its connection, a resource of the same name. Guest nodes are not hosts.
public final class RemoteNodes {
    private RemoteNodes() {}

    public static List<NodeName> in(Element cib) {
        return cib.children("configuration")
                .flatMap(it -> it.children("resources"))
                .flatMap(it -> it.children().stream())
                .flatMap(it -> it.is("group") ? it.children().stream() : Stream.of(it))
                .filter(it ->
                        it.is("primitive")
                                && new AgentName(
                                                it.attribute("class", ""),
                                                it.attribute("provider", ""),
                                                it.attribute("type", ""))
                                        .isRemoteConnection())
                .map(it -> new NodeName(it.id()))
                .toList();
    }
}

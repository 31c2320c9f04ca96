package io.systole.cib.status;

import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The hosts on which a VM was cut off from its clients by its migration. It is a meta-attribute of the VM, in the format
/// `HOST[,HOST] [ORIGIN]`, and stays after the VM has left them.
///
/// @param origin where its service last answered. Present until it answers again
public record CutOffNote(List<NodeName> hosts, Optional<NodeName> origin) {
    public static final String ATTRIBUTE = "systole-cut-off";

    /// The meta-attribute that names the host which the VM leaves, or has left, because that has lost the VM's network.
    public static final String NETWORK_LOST = "systole-network-lost";

    public static final CutOffNote NONE = new CutOffNote(List.of(), Optional.empty());

    public static CutOffNote parse(Optional<String> value) {
        if (value.isEmpty()) return NONE;
        String[] words = (value.get() + " ").split(" ", -1);
        return new CutOffNote(names(words[0]).toList(), names(words[1]).findFirst());
    }

    private static Stream<NodeName> names(String list) {
        return Stream.of(list.split(","))
                .filter(it -> !it.isEmpty())
                .map(it -> new NodeName(ForeignText.name(it)));
    }

    public String format() {
        return hosts.stream().map(NodeName::value).collect(Collectors.joining(","))
                + origin.map(it -> " " + it).orElse("");
    }

    public CutOffNote with(NodeName host, Optional<NodeName> source) {
        return new CutOffNote(
                Stream.concat(hosts.stream(), Stream.of(host)).distinct().toList(),
                origin.or(() -> source));
    }

    public CutOffNote without(NodeName host) {
        return new CutOffNote(
                hosts.stream().filter(it -> !it.equals(host)).toList(), Optional.empty());
    }

    public CutOffNote withoutOrigin() {
        return new CutOffNote(hosts, Optional.empty());
    }
}

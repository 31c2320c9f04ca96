package io.systole.control.definition;

import io.systole.model.NodeName;
import java.util.List;
import java.util.stream.Stream;

/// One fact that a host knows about a domain.
///
/// @param file empty unless the fact is about a file
public record DomainFact(NodeName host, Fact fact, String domain, String file) {
    public enum Fact {
        /// In libvirt, whether it runs or not.
        DEFINED,
        RUNNING,
        /// libvirt has a managed save image.
        SAVED,
        SNAPSHOTS,
        AUTOSTART,
        XEN_RUNNING,
        /// A file below `/etc/xen` has this name in it.
        XEN_FILE,
        /// One of the definitions that were asked about has this name in it.
        NAMED
    }

    /// @param text the reply to [DomainHosts.Verb#LIST]
    public static List<DomainFact> parse(NodeName host, String text) {
        return text.lines()
                .map(line -> (line + "\t\t").split("\t", -1))
                .flatMap(words ->
                        Stream.of(Fact.values())
                                .filter(it -> it.name().equals(words[0]))
                                .map(it -> new DomainFact(host, it, words[1], words[2])))
                .toList();
    }
}

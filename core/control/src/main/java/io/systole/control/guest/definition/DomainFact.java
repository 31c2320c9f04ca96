package io.systole.control.guest.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.model.NodeName;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/// One line of a host's list of domains, such as that a domain is defined there, runs, or starts at boot.
///
/// @param file empty unless the fact is about a file
public record DomainFact(NodeName host, Fact fact, String domain, String file) {
    public enum Fact {
        /// libvirt has the domain, whether it runs or not.
        DEFINED,
        RUNNING,
        /// libvirt has a managed save image, or `xendomains` has saved the guest to a file.
        SAVED,
        SNAPSHOTS,
        AUTOSTART,
        XEN_RUNNING,
        /// A file below `/etc/xen` names the domain.
        XEN_FILE,
        /// One of the definition files given in the call names the domain.
        NAMED
    }

    /// @param text the reply to [DomainHosts.Verb#LIST]
    public static List<DomainFact> parse(NodeName host, String text) {
        return text.lines()
                .map(line -> (line + "\t\t\t").split("\t", -1))
                .flatMap(words ->
                        Stream.of(Fact.values())
                                .filter(it -> it.name().equals(words[0]))
                                .map(it -> new DomainFact(host, it, domain(it, words), words[2])))
                .filter(it -> !it.domain().isEmpty())
                .toList();
    }

    /// Returns the domain name of a line, whose fields are `FACT DOMAIN FILE CONTENT`. A line with the content of a file,
    /// in Base64, has no name, so the name is read from that content.
    private static String domain(Fact fact, String[] words) {
        if (!words[1].isEmpty()) return words[1];
        String text = new String(Base64.getMimeDecoder().decode(words[3]), UTF_8);
        return fact == Fact.NAMED ? Definition.domainName(text) : Definition.xlName(text);
    }
}

package io.systole.control.guest.xen;

import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Selects the Xen domains that a host reports to the other hosts. These are copies (the second domains that migrations create),
/// suspended and paused guests, and guests of which some host has a copy.
public final class XenDomainFilter {
    private XenDomainFilter() {}

    /// Returns this host's reports. Each has *marks*: a copy has a unique one of its own, and a guest repeats those of its
    /// copies, to prove that it was seen after them. See [XenDomainReport].
    ///
    /// @param received     what all hosts had reported before the domains were listed
    /// @param resources the resource ids by guest name; other domains are not the cluster's
    /// @param run       an id that makes the marks of copies unique. It differs from host to host and from boot to boot, unlike
    ///                  the ids of domains
    public static List<XenDomainReport> of(
            NodeName host,
            List<XenDomainReport> received,
            List<XenDomain> domains,
            Map<String, String> resources,
            String run) {
        var reports = new ArrayList<XenDomainReport>();
        for (XenDomain domain : domains) {
            String resource = resources.get(domain.guest());
            if (resource == null) continue;
            List<String> marks =
                    (domain.isCopy()
                                    ? Stream.of(mark(domain, run))
                                    : marksOfCopies(domain, received))
                            .toList();
            if (domain.isUnusual() || (!domain.isCopy() && !marks.isEmpty()))
                reports.add(new XenDomainReport(host, resource, domain, marks));
        }
        return List.copyOf(reports);
    }

    /// Returns the unique mark of a copy. It includes the direction, because a domain arrives and later leaves under the same id.
    private static String mark(XenDomain copy, String run) {
        return run + (copy.isIncoming() ? "-in-" : "-away-") + copy.id();
    }

    private static Stream<String> marksOfCopies(XenDomain guest, List<XenDomainReport> received) {
        return received.stream()
                .filter(it -> it.isCopyOf(guest))
                .flatMap(it -> it.marks().stream());
    }
}

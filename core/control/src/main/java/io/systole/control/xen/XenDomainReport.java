package io.systole.control.xen;

import io.systole.model.NodeName;
import java.util.List;

/// A host's report to the other hosts about one of its Xen domains, from which [LeftoverRemoval] decides.
///
/// The host of a migration copy gives it a unique mark. The host of the guest reads the mark, then checks the guest, and repeats
/// the mark. So its report is known to be newer than the copy, whatever the clocks say.
///
/// @param marks for a copy, its own; for a guest, those that had been read before it was checked
public record XenDomainReport(
        NodeName host, String resource, XenDomain domain, List<String> marks) {
    public XenDomainReport {
        marks = List.copyOf(marks);
    }

    boolean isCopyOf(XenDomain guest) {
        return domain.isCopy() && domain.guest().equals(guest.name());
    }

    boolean answers(XenDomainReport copy) {
        return copy.isCopyOf(domain) && copy.marks.stream().anyMatch(marks::contains);
    }
}

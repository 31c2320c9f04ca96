package io.systole.control.xen;

import io.systole.model.NodeName;
import java.util.List;

/// What a host tells the others of one of its domains.
///
/// The host of a copy gives it a mark that is never used again. The host of the guest reads the mark, then looks at the guest, and
/// repeats the mark. So its answer is known to be newer than the copy, whatever the clocks say.
///
/// @param marks of a copy its own; of a guest those that had been read before it was looked at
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

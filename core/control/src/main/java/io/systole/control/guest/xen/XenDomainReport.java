package io.systole.control.guest.xen;

import io.systole.model.NodeName;
import java.util.List;

/// A host's report to the other hosts about one of its Xen domains, from which [LeftoverRemoval] decides.
///
/// A *copy* is the second domain that a migration creates. Its host gives the copy a unique mark. The host of the guest reads the
/// mark, then checks the guest, and repeats the mark in its own report. So the guest's report is known to be newer than the copy,
/// whatever the clocks say.
///
/// @param marks for a copy, its own mark; for a guest, the marks that its host had read before it checked the guest
public record XenDomainReport(
        NodeName host, String resource, XenDomain domain, List<String> marks) {
    public XenDomainReport {
        marks = List.copyOf(marks);
    }

    boolean isCopyOf(XenDomain guest) {
        return domain.isCopy() && domain.guest().equals(guest.name());
    }

    /// Returns whether this report is about the guest of that copy, and is newer than the copy.
    boolean isGuestSeenAfter(XenDomainReport copy) {
        return copy.isCopyOf(domain) && copy.marks.stream().anyMatch(marks::contains);
    }
}

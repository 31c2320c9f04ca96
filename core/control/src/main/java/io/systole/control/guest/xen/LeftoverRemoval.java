package io.systole.control.guest.xen;

import io.systole.model.NodeName;
import java.util.List;

/// The verdict on whether `systoled` may destroy a *copy*: the second domain of a Xen guest, which a failed migration has left.
///
/// Destroying is allowed if, after the copy was seen, the guest ran on another host and no `xl` was sending the guest. Then the
/// copy's memory is outdated, and no process is left that could complete the copy. This stays true if the migration is retried at
/// this moment, because a retry makes a domain with another id. The rule does not rely on the cluster's record of pending
/// operations.
public sealed interface LeftoverRemoval {
    /// The guest runs on the host `runsOn`, so the copy may be destroyed.
    record Allowed(NodeName runsOn) implements LeftoverRemoval {}

    /// A migration may still complete the copy.
    record MigrationUnderWay() implements LeftoverRemoval {}

    /// No host has confirmed that it has the guest. The copy may be all that is left of the guest.
    record Unanswered() implements LeftoverRemoval {}

    /// The guest is not running, so the copy may be needed. Keeping the copy also helps to wake a suspended guest:
    /// the next migration attempt fails because the copy exists, and `xl` then resumes the guest.
    record GuestStandsStill(NodeName on) implements LeftoverRemoval {}

    /// Destroying the copy might release the disks of the guest.
    record GuestOnSameHost() implements LeftoverRemoval {}

    /// The resource is unmanaged or in maintenance, so somebody may be working on it by hand.
    record Unmanaged(NodeName runsOn) implements LeftoverRemoval {}

    /// The guest runs elsewhere, but `systoled` changes nothing without quorum.
    record NoQuorum(NodeName runsOn) implements LeftoverRemoval {}

    /// Decides about a copy. [XenDomainReport] explains how a report about the guest is known to be newer than the copy.
    ///
    /// @param all what the hosts have reported
    static LeftoverRemoval of(
            XenDomainReport copy, List<XenDomainReport> all, XenResources cluster) {
        List<XenDomainReport> related =
                all.stream()
                        .filter(it -> it.resource().equals(copy.resource()))
                        .filter(it -> cluster.isOnline(it.host()))
                        .toList();
        // A domain "is sent" while an `xl` on its host is migrating or saving it.
        if (cluster.isMigrating(copy.resource())
                || copy.domain().isSent()
                || related.stream().anyMatch(it -> it.domain().isSent()))
            return new MigrationUnderWay();
        List<XenDomainReport> guests =
                related.stream().filter(it -> it.isGuestSeenAfter(copy)).toList();
        if (guests.isEmpty()) return new Unanswered();
        for (XenDomainReport guest : guests) {
            if (guest.domain().state() != XenDomain.State.RUNNING)
                return new GuestStandsStill(guest.host());
            if (guest.host().isSame(copy.host().value())) return new GuestOnSameHost();
        }
        NodeName runsOn = guests.getFirst().host();
        if (!cluster.hasQuorum()) return new NoQuorum(runsOn);
        boolean isManaged =
                cluster.isManaged(copy.resource(), copy.host())
                        && cluster.isManaged(copy.resource(), runsOn);
        return isManaged ? new Allowed(runsOn) : new Unmanaged(runsOn);
    }
}

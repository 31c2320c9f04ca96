package io.systole.scheduler.facts.storage;

import io.systole.cib.status.ForeignGuest;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.ArrayList;
import java.util.List;

/// The storage on a host that a [ForeignGuest] has open. A stop of a file system would kill that guest.
public record GuestStorage(Node host, ForeignGuest guest, Primitive storage) {
    /// @param running the resources that run on the host
    public static List<GuestStorage> on(Node host, List<Primitive> running) {
        var found = new ArrayList<GuestStorage>();
        for (ForeignGuest guest :
                host.attribute(ForeignGuest.ATTRIBUTE).map(ForeignGuest::parse).orElse(List.of()))
            for (Primitive it : running)
                if (it.agent().isStorage() && guest.mayUse(it.constraintTarget().baseId()))
                    found.add(new GuestStorage(host, guest, it));
        return found;
    }
}

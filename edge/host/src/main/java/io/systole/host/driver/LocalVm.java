package io.systole.host.driver;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.migration.Hypervisor.Guest;
import java.util.Optional;

/// A VM of the cluster with its domain and its driver on this host. [GuestDrivers] finds them.
///
/// @param copy   this host's copy of the definition; empty if that is missing or can't be read
/// @param domain the name by which the resource agent knows the guest
public record LocalVm(
        Guest guest, Optional<LocalDefinitions.Entry> copy, String domain, GuestDriver driver) {

    public String resource() {
        return guest.resource();
    }

    /// Returns empty unless the copy is valid.
    public Optional<Definition> definition() {
        return copy.flatMap(it -> it.check().definition());
    }
}

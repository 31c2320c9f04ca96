package io.systole.control.guest.facts;

import java.util.List;

/// What a running guest needs of a host's processor and QEMU.
///
/// @param domainId the hypervisor's number for the guest, which changes when it boots
/// @param machine  the machine type; empty if there is none
public record GuestNeeds(String domainId, Processor processor, String machine) {
    public sealed interface Processor {}

    /// The guest got the features of the host on which it booted, as with `host-passthrough` and under Xen.
    public record HostProcessor(List<String> disabled) implements Processor {}

    /// The guest has a model with these features.
    ///
    /// @param vendor empty if any will do
    public record Model(String vendor, List<String> features) implements Processor {
        /// For a guest that does not depend on the host's processor.
        public static final Model ANY = new Model("", List.of());
    }
}

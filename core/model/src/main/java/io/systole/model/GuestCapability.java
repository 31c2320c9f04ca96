package io.systole.model;

/// Something that Systole can do for a VM only under some hypervisors. [GuestKind] says under which.
public enum GuestCapability {
    /// A running migration shows how far it is.
    PROGRESS,
    /// A running migration can be aborted, and the guest stays on its source.
    ABORT,
    /// A migration ends when its resource agent is killed at the timeout.
    TIMEOUT,
    /// The copy that a failed migration leaves on a host is removed, by the hypervisor or by Systole.
    REMOVED_LEFTOVERS,
    /// The definition follows when the running guest changes to another disk image.
    FOLLOWED_DISKS,
    /// TPM state and UEFI variables are kept on shared storage.
    KEPT_STATE,
    /// QEMU's guest agent can check a service, and set the clock after a migration.
    GUEST_AGENT,
    /// The guest's load is measured, so that it can be balanced.
    LOAD,
    /// `systole edit --from-guest` takes the devices of the running guest into the definition.
    ADOPTED_DEVICES,
    /// The resource agent runs the service check as a part of the migration, so that dependants wait for it.
    CHECKED_ARRIVAL
}

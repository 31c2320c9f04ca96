package io.systole.model;

/// Something that Systole can do for a VM only under some hypervisors. [GuestKind] lists the capabilities of each
/// hypervisor. The constants are ordered by how much their absence matters, the most serious first.
public enum GuestCapability {
    TIMEOUT(
            "a migration ends at its timeout",
            "A migration that outlasts its timeout leaves the guest frozen, so keep the timeout of migrate_to generous."),
    ABORT(
            "a migration can be aborted",
            "A migration can't be cancelled, and recoveries wait for it."),
    /// The root helper can list the hypervisor's domains, so a host can report that one is absent.
    NOTICED_CRASH(
            "a crashed guest is noticed at once",
            "A crashed guest is noticed only by its next monitor."),
    PROGRESS("a migration shows its progress", "A migration shows no progress."),
    /// QEMU throttles the guest, accepts a longer final pause, and estimates the end of the whole migration.
    CONVERGENCE(
            "the migration of a busy guest is helped to end",
            "The final pause of a busy guest is not raised."),
    MEASURED_PAUSE(
            "the final pause of a migration is measured",
            "The pause of a migration is not measured."),
    /// Either the hypervisor or Systole removes the leftover.
    REMOVED_LEFTOVERS(
            "the leftover of a failed migration is removed",
            "A failed migration may leave a domain on its target."),
    CHANGED_DEVICES(
            "disks that are attached or detached are reported",
            "Changed devices are not reported."),
    FOLLOWED_DISKS(
            "the definition follows snapshots",
            "The definition does not follow a change of disk image."),
    ADOPTED_DEVICES("`edit --from-guest`", "`edit --from-guest` does not work."),
    KEPT_STATE(
            "TPM state and UEFI variables are kept on shared storage",
            "TPM state and UEFI variables get no copy."),
    GUEST_AGENT(
            "QEMU's guest agent checks a service, and sets the clock",
            "No guest agent checks a service or sets the clock."),
    /// The resource agent runs the service check in `migrate_from`.
    CHECKED_ARRIVAL(
            "the service check is a part of the migration",
            "After a migration, dependants don't wait for the service check."),
    LOAD("the load is measured, and can be balanced", "The load is not measured.");

    private final String feature;
    private final String consequence;

    GuestCapability(String feature, String consequence) {
        this.feature = feature;
        this.consequence = consequence;
    }

    /// Returns the row of the manual's table of features.
    public String feature() {
        return feature;
    }

    /// Returns a sentence that explains to an operator what it means to lack this capability.
    public String consequence() {
        return consequence;
    }
}

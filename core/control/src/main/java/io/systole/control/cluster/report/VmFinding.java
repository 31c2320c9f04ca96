package io.systole.control.cluster.report;

import io.systole.cib.status.DiskJob;
import io.systole.model.Commands;
import io.systole.model.ForeignText;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A risk in a VM's definition, storage or state. The VM may not restart as it was, or it can't migrate.
///
/// @param resource [#ALL] if it concerns all VMs of the host
/// @param host     where it was found; for [Kind#DISK_OUTDATED] and [Kind#NO_HOST] where the VM runs
/// @param subject  the file, the device or the error
/// @param domain   the name of the VM's domain, if it is known and differs from the resource's
/// @param hypervisor decides which commands are advised; QEMU's if it is unknown
public record VmFinding(
        String resource,
        Optional<NodeName> host,
        Kind kind,
        String subject,
        Optional<String> domain,
        Optional<GuestKind> hypervisor) {
    public static final String ALL = "*";

    public VmFinding {
        subject = ForeignText.plain(subject);
        domain = domain.map(ForeignText::plain);
    }

    public VmFinding(String resource, Optional<NodeName> host, Kind kind, String subject) {
        this(resource, host, kind, subject, Optional.empty(), Optional.empty());
    }

    /// The kinds, the worst first; [VmFinding#describe] has the meaning of each. The order matters: those up to
    /// [#LIBVIRT_CHANGED] leave the cluster unprotected, `status` shows those up to [#DISK_JOB], and those from
    /// [#NO_ACPI_SHUTDOWN] on are only advice.
    public enum Kind {
        DISK_OUTDATED,
        SHARED_DISK,
        MOUNT_HANGS,
        STATE_NOT_RESTORED,
        TPM_VOLATILE,
        PAUSED,
        STATE_LOCAL,
        STATE_NOT_SAVED,
        GUEST_UNREADABLE,
        SAVED_IMAGE,
        NO_HOST,
        COPY_OUTDATED,
        COPY_EDITED,
        GUEST_CHANGED,
        LIBVIRT_CHANGED,
        MEDIUM_CHANGED,

        /// A backup or a block job runs. The subject is the text of a [DiskJob].
        DISK_JOB,
        /// The subject describes a UUID or MAC address of another VM.
        SHARED_IDENTITY,
        /// The spanning tree protocol makes a new port wait. The subject is the bridge.
        BRIDGE_WAITS,
        /// The subject is a bridge with its MTU, which is not the usual one, nor that of all hosts.
        BRIDGE_MTU,
        SNAPSHOTS,
        CANNOT_MIGRATE,
        LOCAL_DISK,
        STORAGE_NOT_ORDERED,
        GUEST_SERVICE,
        HOOK_REFUSED,
        OWN_DEFINITION,
        /// The definition is not for QEMU, and the parameter `hypervisor` does not say so. The subject is the right URI.
        NO_HYPERVISOR,
        /// An HVM guest of `xl` lacks the parameter `shutdown_acpi`.
        NO_ACPI_SHUTDOWN,
        /// A guest of QEMU with a service check can't tell its hypervisor of a panic.
        NO_PANIC_DEVICE,
        UNMANAGED,
        NOT_CHECKED;

        /// Returns whether such a finding is only a suggestion or a remark, and no fault.
        public boolean isAdvice() {
            return this == DISK_JOB || compareTo(NO_ACPI_SHUTDOWN) >= 0;
        }

        /// Returns whether such a finding leaves the cluster unprotected.
        public boolean isDanger() {
            return compareTo(LIBVIRT_CHANGED) <= 0;
        }

        public boolean isInStatus() {
            return compareTo(DISK_JOB) <= 0;
        }

        /// Returns whether the guest's TPM state or UEFI variables could be lost.
        public boolean isOfState() {
            return this == TPM_VOLATILE || this == STATE_LOCAL || this == STATE_NOT_SAVED;
        }

        /// Returns whether the next start undoes what was changed.
        public boolean isUnsavedChange() {
            return this == GUEST_CHANGED || this == LIBVIRT_CHANGED || this == MEDIUM_CHANGED;
        }
    }

    /// Merges findings that differ only in their VM, for the kinds that many VMs share.
    public static List<VmFinding> merged(List<VmFinding> findings) {
        var alike = new LinkedHashMap<VmFinding, Set<String>>();
        for (VmFinding it : findings)
            alike.computeIfAbsent(it.commonPart(), _ -> new LinkedHashSet<>()).add(it.resource);
        return alike.entrySet().stream()
                .map(it ->
                        new VmFinding(
                                NameList.and(it.getValue()),
                                it.getKey().host,
                                it.getKey().kind,
                                it.getKey().subject,
                                it.getKey().domain,
                                it.getKey().hypervisor))
                .toList();
    }

    /// Returns what the findings that are [#merged] with this one have in common.
    public VmFinding commonPart() {
        if (kind == Kind.UNMANAGED
                || kind == Kind.SHARED_DISK
                || kind == Kind.SHARED_IDENTITY
                || kind == Kind.NO_HYPERVISOR
                || kind == Kind.NO_ACPI_SHUTDOWN
                || kind == Kind.NO_PANIC_DEVICE)
            return new VmFinding(ALL, Optional.empty(), kind, subject);
        return kind == Kind.COPY_OUTDATED || kind == Kind.OWN_DEFINITION
                ? new VmFinding(ALL, host, kind, subject)
                : this;
    }

    public String where() {
        return host.map(NodeName::value).orElse("its host");
    }

    /// Returns the finding as a sentence without its full stop.
    public String describe() {
        // In the templates, %1$s is the VM, %2$s the host and %3$s the subject.
        String template =
                switch (kind) {
                    case DISK_OUTDATED -> "a start of %1$s would lose data: %3$s";
                    case SHARED_DISK, SHARED_IDENTITY -> "%1$s has %3$s";
                    case BRIDGE_WAITS ->
                            "the bridge %3$s on %2$s makes each new port wait for the spanning tree";
                    case BRIDGE_MTU -> "not all hosts have the bridge %3$s, as %2$s has";
                    case MOUNT_HANGS -> "the mount %3$s does not answer on %2$s";
                    case STATE_NOT_RESTORED ->
                            "%1$s was started on %2$s without libvirt's hook, and its TPM state or UEFI variables are not the saved ones";
                    case GUEST_UNREADABLE ->
                            "the hypervisor's answer about %1$s on %2$s can't be read (%3$s)";
                    case HOOK_REFUSED ->
                            "%2$s can't keep the TPM state or UEFI variables of any VM: %3$s";
                    case TPM_VOLATILE -> "libvirt deletes the TPM state of %1$s when it stops";
                    case PAUSED -> "%1$s is paused on %2$s (%3$s)";
                    case STATE_LOCAL -> "only %2$s has the %3$s of %1$s";
                    case STATE_NOT_SAVED ->
                            "the TPM state or UEFI variables of %1$s can't be saved on %2$s (%3$s)";
                    case SAVED_IMAGE ->
                            "%1$s has a saved image on %2$s, which the cluster does not resume";
                    case NO_HOST -> "%3$s";
                    case COPY_OUTDATED -> "%2$s lacks the current definition of %1$s";
                    case COPY_EDITED -> "the definition of %1$s was changed by hand on %2$s";
                    case GUEST_CHANGED, MEDIUM_CHANGED ->
                            "%1$s differs from its definition: it has %3$s";
                    case LIBVIRT_CHANGED ->
                            "libvirt's own definition of %1$s on %2$s differs from the cluster's: it has %3$s";
                    case DISK_JOB ->
                            "%1$s can't migrate from %2$s until "
                                    + DiskJob.parse(subject)
                                            .map(DiskJob::describe)
                                            .orElse("its job")
                                    + " has ended";
                    case OWN_DEFINITION ->
                            "libvirt on %2$s has a definition of its own for %1$s, which the cluster runs elsewhere";
                    case SNAPSHOTS -> "libvirt refuses to migrate %1$s while it has snapshots";
                    case CANNOT_MIGRATE -> "%1$s %3$s";
                    case LOCAL_DISK -> "%3$s of %1$s seems to be local to %2$s";
                    case STORAGE_NOT_ORDERED ->
                            "%1$s uses the storage of %3$s, but does not depend on it";
                    case GUEST_SERVICE ->
                            "%3$s on %2$s stops or saves the cluster's guests when it is stopped";
                    case NO_HYPERVISOR ->
                            "the parameter hypervisor is missing for %1$s, so Systole treats a guest of %3$s as one of QEMU";
                    case NO_ACPI_SHUTDOWN ->
                            "without PV drivers in the guest, each stop of %1$s is a power cut (shutdown_acpi is not set)";
                    case NO_PANIC_DEVICE ->
                            "only its check would notice a panic of the kernel in %1$s";
                    case UNMANAGED ->
                            "the definition of %1$s does not follow snapshots, and hosts don't repair their copies";
                    case NOT_CHECKED -> "not checked for %1$s: %3$s";
                };
        return template.formatted(resource, where(), subject);
    }

    /// Returns what would happen, and what to do.
    public String advice() {
        GuestKind guest = hypervisor.orElseGet(() -> GuestKind.ofLibvirt(""));
        // Only some hypervisors let `edit --from-guest` copy a guest's devices into its definition.
        boolean adopts = guest.has(GuestCapability.ADOPTED_DEVICES);
        String command =
                kind == Kind.PAUSED
                        ? guest.tool().resume(domain.orElse(resource))
                        : guest.tool().discardSavedImage(subject);
        String template =
                switch (kind) {
                    case DISK_OUTDATED ->
                            host.isPresent() && adopts
                                    ? "Update the definition: systole edit %1$s --from-guest"
                                    : "Name the right image in the definition: systole edit %1$s";
                    case SHARED_DISK ->
                            "Two guests that write to one disk destroy it. Give one of them a copy, or mark the disk as <shareable/>: systole edit %1$s";
                    case SHARED_IDENTITY ->
                            "Guests with one UUID can't be on one host, and those with one MAC address lose each other's traffic. For another address: `systole edit %1$s`. For another UUID, remove the VM and add it again.";
                    case BRIDGE_WAITS ->
                            "A guest that migrates there has no network for up to 30 s. Switch STP off on that bridge, for example by `nmcli connection modify %3$s bridge.stp no`.";
                    case BRIDGE_MTU ->
                            "A guest that migrates to a host with a smaller MTU loses its large packets. Set the same on all hosts.";
                    case MOUNT_HANGS ->
                            "Guests that use it stand still, or can't start. Check its server and the network.";
                    case STATE_NOT_RESTORED ->
                            "The saved ones are intact. To get them back: `systole restart %1$s`. To keep those of the guest instead: systole edit %1$s --from-guest";
                    case GUEST_UNREADABLE ->
                            "Its definition does not follow snapshots, and its state is not saved. Take no snapshot, and check the hypervisor on %2$s.";
                    case HOOK_REFUSED ->
                            "Other guests are not affected. The audit log or `journalctl -k` on %2$s shows what AppArmor or SELinux has denied. Allow that, then run there: /usr/lib/systole/helper try-hook";
                    case TPM_VOLATILE, STATE_LOCAL ->
                            "Keep a copy on shared storage, without a restart: systole edit %1$s --sync";
                    case PAUSED -> "Remove the cause, then run on %2$s: %4$s";
                    case STATE_NOT_SAVED ->
                            "After a host failure it would start with older ones. Repair the storage; systoled keeps trying.";
                    case SAVED_IMAGE ->
                            "Once the disk has changed, resuming it damages the disk. Discard it on %2$s: %4$s";
                    case NO_HOST ->
                            "Make that available, or change the definition: systole edit %1$s";
                    case COPY_OUTDATED ->
                            "Its systoled fetches it within seconds. If this stays: systole edit --sync";
                    case COPY_EDITED ->
                            "To keep the change: systole edit %1$s --sync --from %2$s. To discard it, name another host.";
                    case GUEST_CHANGED, MEDIUM_CHANGED, LIBVIRT_CHANGED ->
                            adopts
                                    ? "The next start undoes that. To keep it: systole edit %1$s --from-guest"
                                    : "The next start undoes that. To keep it, change the definition by hand: systole edit %1$s";
                    case DISK_JOB ->
                            DiskJob.parse(subject)
                                    .map(it ->
                                            "If that is stuck, run on %2$s: " + it.abortCommand())
                                    .orElse("`virsh domjobinfo` on %2$s shows it.");
                    case OWN_DEFINITION ->
                            "A backup tool there takes the guest for shut off, and may read its disks or start it a second time. Remove that definition: systole edit --sync";
                    case SNAPSHOTS -> "On %2$s, see: virsh snapshot-list %3$s";
                    case CANNOT_MIGRATE ->
                            "A drain would keep trying to migrate it. Remove the cause, or its meta-attribute allow-migrate.";
                    case LOCAL_DISK ->
                            "Another host would not have its data. Move it to shared storage.";
                    case STORAGE_NOT_ORDERED ->
                            "The cluster may stop that storage under the guest. Order and colocate %1$s with %3$s.";
                    case GUEST_SERVICE ->
                            "On %2$s run `systemctl disable %3$s`, which takes effect at the next boot. With --now it would stop the guests.";
                    case NO_HYPERVISOR ->
                            "Migrations then fail, and the hosts' checks ask the wrong driver. Set on-change=keep, so that the change restarts nothing, and then the parameter hypervisor=%3$s.";
                    case NO_ACPI_SHUTDOWN ->
                            "Set on-change=keep, so that the change restarts nothing, and then the parameter shutdown_acpi=true. For a guest with PV drivers, shutdown_acpi=false silences this suggestion.";
                    case NO_PANIC_DEVICE ->
                            "With `<panic model='isa'/>` among its devices, and the driver pvpanic in the guest, it is recovered in seconds. Add the device with `systole edit`; it takes effect at the next start.";
                    case UNMANAGED ->
                            "Let Systole manage it, without a restart: systole edit --sync";
                    case NOT_CHECKED -> "Make sure that each host provides it.";
                };
        return template.formatted(resource, where(), Commands.quoted(subject), command);
    }

    /// Returns [#describe] as a full sentence.
    public String sentence() {
        String text = describe();
        // A name at the beginning of the sentence keeps its case.
        boolean beginsWithName =
                Stream.of(resource, where(), subject, "libvirt")
                                .anyMatch(it -> !it.isEmpty() && text.startsWith(it))
                        && kind != Kind.NO_HOST;
        return (beginsWithName
                        ? text
                        : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1))
                + ".";
    }
}

package io.systole.control.guest.facts;

import io.systole.cib.status.OutdatedDisk;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.DefinitionNotes.PendingEdit;
import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.migration.PrecheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Classifies the differences between a host's guests and their definitions: outdated disks, pending edits, or findings for the
/// operator. The guest counts as right, unless somebody has edited the definition for the next start.
///
/// `GuestFollower` calls this for each report of its host, and writes the verdicts to the CIB. A report compares one guest
/// with the host's *file*, its copy of the definition, and has that file's digest. An edit is noted with the digest from
/// before it, and has *reached* a file that has another digest.
public final class GuestTracker {
    /// @param notes   what the CIB should say
    /// @param isEdited the file has just been edited by hand
    /// @param findings the differences that only an operator can settle
    public record Verdict(
            DefinitionNotes notes, boolean isEdited, List<PrecheckResult.Found> findings) {}

    private Map<String, GuestReport> earlier = Map.of();

    /// Stores the reports for the next comparison. Call this once their verdicts are in the CIB.
    public void remember(List<GuestReport> reports) {
        earlier = reports.stream().collect(Collectors.toMap(GuestReport::vm, it -> it));
    }

    /// Classifies each difference in the report. One that a pending edit explains is skipped, another disk image makes the
    /// definition outdated, and any other is a finding.
    ///
    /// @param awaitsRestart  the definition was edited since the guest's start
    /// @param areCopiesEqual no host reports a copy of the definition that differs from the others
    public Verdict judge(
            GuestReport report,
            DefinitionNotes notes,
            boolean awaitsRestart,
            BooleanSupplier areCopiesEqual) {
        List<PendingEdit> byHand = editsByHand(report);
        List<PendingEdit> pending =
                Stream.concat(
                                notes.pendingEdits().stream()
                                        .filter(it -> awaitsRestart && !isInEffect(it, report)),
                                byHand.stream())
                        .toList();
        var outdated = new ArrayList<OutdatedDisk>();
        var findings = new ArrayList<PrecheckResult.Found>();
        for (DeviceChange change : report.changes()) {
            if (change.kind() == DeviceChange.Kind.MIRROR
                    || isEditedInFile(change.key(), pending, report)) continue;

            if (change.isOfImage()) outdated.add(change.asOutdatedDisk());
            else
                findings.add(
                        new PrecheckResult.Found(
                                report.vm(),
                                change.kind() == DeviceChange.Kind.MEDIUM
                                        ? Kind.MEDIUM_CHANGED
                                        : Kind.GUEST_CHANGED,
                                change.describe()));
        }
        // This host's file matches the guest's disks, but another host may still name the old
        // image. So the noted disks stay outdated until the definition is known to be current.
        if (outdated.isEmpty()
                && !notes.outdatedDisks().isEmpty()
                && !isCurrent(report, notes, areCopiesEqual))
            notes.outdatedDisks().stream()
                    .filter(OutdatedDisk::isCertain)
                    .filter(disk ->
                            !isEditedInFile(DeviceChange.keyOfDisk(disk.target()), pending, report))
                    // Without a version, the note is dropped if the file still names the old image:
                    // the guest has then returned to it, as after a block commit.
                    .filter(disk ->
                            notes.version().isPresent()
                                    || !report.images().contains(disk.defined()))
                    .map(disk -> withPresentImage(disk, report))
                    .forEach(outdated::add);
        return new Verdict(
                notes.withOutdatedDisks(outdated)
                        .withFurtherOutdatedDisks(report.destinations())
                        .withPendingEdits(pending.stream()),
                !byHand.isEmpty(),
                findings);
    }

    /// Swaps the images of a noted disk if the guest has returned to the defined one, so that the operator is sent to the image
    /// with the latest data.
    private static OutdatedDisk withPresentImage(OutdatedDisk disk, GuestReport report) {
        boolean hasReturned =
                report.images().contains(disk.defined()) && !report.images().contains(disk.used());
        return hasReturned
                ? new OutdatedDisk(
                        disk.target(), /* defined= */ disk.used(), /* used= */ disk.defined())
                : disk;
    }

    /// Whether the edit has reached the file, and the guest matches it already. Any other edit is pending until the
    /// restart.
    private static boolean isInEffect(PendingEdit edit, GuestReport report) {
        return edit.isWritten(report.digest())
                && report.changes().stream().noneMatch(it -> it.key().equals(edit.device()));
    }

    /// Whether a pending edit of the device has reached this host's file, and so explains a difference from the guest.
    private static boolean isEditedInFile(
            String device, List<PendingEdit> pending, GuestReport report) {
        return pending.stream()
                .anyMatch(it -> it.device().equals(device) && it.isWritten(report.digest()));
    }

    /// Whether this host has the version that the CIB names or, if it names none, whether all copies are equal.
    private static boolean isCurrent(
            GuestReport report, DefinitionNotes notes, BooleanSupplier areCopiesEqual) {
        return notes.version()
                .map(it -> it.digest().equals(report.digest()))
                .orElseGet(areCopiesEqual::getAsBoolean);
    }

    /// Returns the differences that have appeared together with a manually changed file, and so count as edits. If the guest
    /// itself has changed in the same second, that change is mistaken for an edit, unless it is a snapshot (`OVERLAY`).
    private List<PendingEdit> editsByHand(GuestReport report) {
        GuestReport before = earlier.get(report.vm());
        if (before == null || before.digest().equals(report.digest()) || !report.isByHand())
            return List.of();
        return report.changes().stream()
                .filter(it ->
                        it.kind() != DeviceChange.Kind.OVERLAY
                                && before.changes().stream()
                                        .noneMatch(old -> old.key().equals(it.key())))
                .map(it -> PendingEdit.of(it.key(), before.digest()))
                .toList();
    }
}

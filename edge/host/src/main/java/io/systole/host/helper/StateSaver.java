package io.systole.host.helper;

import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.migration.PrecheckResult.Found;
import io.systole.host.driver.LibvirtGuests;
import io.systole.host.files.FileErrors;
import io.systole.host.files.FileStamp;
import io.systole.host.state.StateKeeper;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Saves the TPM state and UEFI variables of running guests when they change. It works in the background, so that one VM's storage
/// holds up no other VM. Not thread-safe.
final class StateSaver {
    /// Files that seem unchanged are saved again after this time: a copy may have been deleted, or a change may have kept the
    /// mtime.
    private static final Duration SAVE_AGAIN = Duration.ofSeconds(30);

    /// A save that has met a problem is repeated after this time.
    private static final Duration RETRY = Duration.ofSeconds(5);

    /// A save that is running or has ended. Its result is the problem that it has met, if any.
    ///
    /// @param copy where the copies are kept
    /// @param stamps of the local files when the save began
    /// @param former the result of the save before, which counts until this one has ended
    private record Save(
            StateCopy copy,
            List<Optional<FileStamp>> stamps,
            Instant at,
            Optional<Found> former,
            CompletableFuture<Optional<Found>> result) {
        /// Returns the problem that the latest finished save has met, if any.
        Optional<Found> finding() {
            return result.getNow(former);
        }

        /// Whether no new save is due: this one is recent, and neither the place of the copies nor the local files have
        /// changed.
        boolean isCurrent(StateCopy wanted, List<Optional<FileStamp>> now) {
            Duration lifetime = finding().isPresent() ? RETRY : SAVE_AGAIN;
            return copy.equals(wanted)
                    && stamps.equals(now)
                    && Duration.between(at, Instant.now()).abs().compareTo(lifetime) < 0;
        }
    }

    private final StateKeeper keeper;
    private final LibvirtGuests guests;
    private final Map<String, Save> saves = new HashMap<>();
    private final ExecutorService threads =
            Executors.newFixedThreadPool(4, Thread.ofPlatform().daemon().factory());

    StateSaver(StateKeeper keeper, LibvirtGuests guests) {
        this.keeper = keeper;
        this.guests = guests;
    }

    /// Begins a save if one is due, and returns what was wrong with the last one.
    ///
    /// @param definition the VM's definition file
    /// @param guest the XML of the running guest
    Optional<Found> update(String vm, Definition definition, Definition guest) {
        if (definition.stateCopy().isEmpty()) return Optional.empty();
        StateCopy copy = definition.stateCopy().get();
        Optional<Save> last = Optional.ofNullable(saves.get(vm));
        Optional<Found> finding = last.flatMap(Save::finding);
        if (last.filter(it -> !it.result.isDone()).isPresent()) return finding;
        try {
            List<Optional<FileStamp>> stamps = keeper.stamps(guest, copy);
            if (last.filter(it -> it.isCurrent(copy, stamps)).isEmpty())
                saves.put(
                        vm,
                        new Save(
                                copy,
                                stamps,
                                Instant.now(),
                                finding,
                                CompletableFuture.supplyAsync(
                                        () -> save(vm, definition, guest, copy), threads)));
            return finding;
        } catch (IOException failure) {
            return notSaved(vm, failure);
        }
    }

    /// Forgets the VMs that no longer run here.
    void retain(Collection<String> vms) {
        saves.entrySet()
                .removeIf(it -> !vms.contains(it.getKey()) && it.getValue().result.isDone());
    }

    private Optional<Found> save(
            String vm, Definition definition, Definition guest, StateCopy copy) {
        try {
            // Nothing is saved if the guest was started without the hook, and so with other state
            // than that of the copies.
            if (!keeper.saveRunning(guest, copy))
                return Optional.of(new Found(vm, Kind.STATE_NOT_RESTORED, ""));
            // The hook looks up the state copy in the running domain's metadata. If that differs
            // from the definition, `note` writes the definition's copy there.
            if (!guest.stateCopy().equals(definition.stateCopy()))
                guests.note(definition.hypervisor(), guest.name(), copy);
            return Optional.empty();
        } catch (IOException | RuntimeException failure) {
            return notSaved(vm, failure);
        }
    }

    private static Optional<Found> notSaved(String vm, Exception failure) {
        return Optional.of(new Found(vm, Kind.STATE_NOT_SAVED, FileErrors.describe(failure)));
    }
}

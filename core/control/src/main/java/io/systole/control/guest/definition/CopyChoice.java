package io.systole.control.guest.definition;

import io.systole.cib.status.DefinitionVersion;
import io.systole.model.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/// Chooses which host's copy of a VM definition replaces the others in `systole edit`. It refuses if that could overwrite a newer
/// copy or a manual edit.
public sealed interface CopyChoice {
    record Chosen(NodeName host, DefinitionCopy copy) implements CopyChoice {}

    /// No host has the file.
    record None() implements CopyChoice {}

    /// A person must decide between the copies on these hosts.
    record Conflict(NodeName one, NodeName other) implements CopyChoice {}

    /// The host that the operator has chosen has an older version than the host `by`.
    record Superseded(NodeName by) implements CopyChoice {}

    /// The reachable hosts have only versions older than the one that the CIB names.
    record OnlyOutdated(Chosen newest) implements CopyChoice {}

    /// Chooses the operator's host. Without one, it chooses the newest version, unless the copy on the VM's host was edited
    /// by hand: that copy is then chosen.
    ///
    /// @param copies by host, the VM's host first
    /// @param current the version that the CIB names
    /// @param named the host that the operator has chosen
    static CopyChoice among(
            SequencedMap<NodeName, DefinitionCopy> copies,
            Optional<DefinitionVersion> current,
            Optional<NodeName> named) {
        List<Chosen> all =
                copies.entrySet().stream()
                        .map(it -> new Chosen(it.getKey(), it.getValue()))
                        .toList();
        Optional<Chosen> newest =
                all.stream()
                        .filter(it -> it.copy.version().isPresent())
                        .max(
                                Comparator.comparingLong(
                                        it -> it.copy.version().orElseThrow().number()));
        // `a.supersedes(b)` means that Systole has written both copies, and `a` is not older. With
        // the newest as `a`, it shows whether Systole has written `b` or it was edited by hand.
        Predicate<Chosen> isVersioned =
                it -> newest.filter(best -> best.copy.supersedes(it.copy)).isPresent();
        Optional<Chosen> candidate =
                named.isPresent()
                        ? all.stream().filter(it -> it.host.equals(named.get())).findFirst()
                        : all.stream()
                                .findFirst()
                                .flatMap(own -> isVersioned.test(own) ? newest : Optional.of(own));
        if (candidate.isEmpty()) return new None();
        Chosen chosen = candidate.get();
        Predicate<Chosen> isRecorded =
                it -> current.isPresent() && it.copy.version().equals(current);
        // Only an operator may replace the recorded version on the VM's host, because a version
        // that the CIB does not know may name an image that the guest has abandoned.
        Chosen onVmHost = all.getFirst();
        if (named.isEmpty()
                && isRecorded.test(onVmHost)
                && !onVmHost.copy.digest().equals(chosen.copy.digest()))
            return new Conflict(onVmHost.host, chosen.host);
        // The operator may choose an older version than the newest only if the CIB names it.
        if (isVersioned.test(chosen)
                && !isRecorded.test(chosen)
                && !chosen.copy.digest().equals(newest.orElseThrow().copy.digest()))
            return new Superseded(newest.get().host);
        // Unless the operator has chosen, a different copy is a conflict if it is newer than the
        // chosen manual edit, or is itself a manual edit of a definition that Systole manages.
        for (Chosen other : named.isPresent() ? List.<Chosen>of() : all) {
            if (other.copy.digest().equals(chosen.copy.digest())) continue;
            boolean isLater =
                    !isVersioned.test(chosen)
                            && other.copy.modified().isAfter(chosen.copy.modified());
            if (isLater || (current.isPresent() && !isVersioned.test(other)))
                return new Conflict(chosen.host, other.host);
        }
        // The CIB names a version that no reachable host has, and whose content is different.
        boolean isOutdated =
                isVersioned.test(chosen)
                        && current.filter(it ->
                                        !newest.orElseThrow().copy.isAtLeast(it)
                                                && !it.digest().equals(chosen.copy.digest()))
                                .isPresent();
        return isOutdated ? new OnlyOutdated(chosen) : chosen;
    }
}

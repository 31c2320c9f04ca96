package io.systole.control.guest.facts;

import io.systole.cib.status.DefinitionVersion;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of comparing a host's copy of a managed VM definition with the current version in the CIB.
///
/// @param isShared the file is on shared storage; not looked up for a current copy
/// @param version  of the copy, if Systole has written it
public record CopyReport(
        String vm, State state, boolean isShared, Optional<DefinitionVersion> version) {
    public enum State {
        CURRENT,
        /// The copy has the current content, but not its version number.
        UNNUMBERED,
        MISSING,
        OLDER,
        /// The copy is newer than the version in the CIB. The program that wrote the copy has ended before it could update the
        /// CIB, or an earlier configuration was restored.
        NEWER,
        /// The copy differs from the current version, and Systole has not written it.
        EDITED;

        public static State of(Optional<DefinitionCopy> copy, DefinitionVersion current) {
            if (copy.isEmpty()) return MISSING;
            Optional<DefinitionVersion> own = copy.get().version();
            if (own.filter(it -> it.number() > current.number()).isPresent()) return NEWER;
            if (copy.get().digest().equals(current.digest()))
                return own.equals(Optional.of(current)) ? CURRENT : UNNUMBERED;
            return own.isPresent() ? OLDER : EDITED;
        }
    }

    /// Returns whether to look for a better copy on the other hosts. This includes a copy that seems edited, because another host
    /// may recognize it as an old version.
    public boolean needsFetch() {
        return state != State.CURRENT && state != State.NEWER && !isShared;
    }

    /// Returns the VM's notes, updated by this report.
    ///
    /// @param others all hosts but the reporting one
    public DefinitionNotes appliedTo(DefinitionNotes notes, NodeName host, List<NodeName> others) {
        return switch (state) {
            case CURRENT, UNNUMBERED -> notes.withHost(host, /* isOutdated= */ false);
            case OLDER -> notes.withHost(host, /* isOutdated= */ true);
            case NEWER ->
                    notes.withVersion(
                            version.orElseThrow(), /* lacking= */ isShared ? List.of() : others);
            // The file will appear when the cluster starts the VM's storage on this host.
            case MISSING -> isShared ? notes.withHost(host, /* isOutdated= */ false) : notes;
            case EDITED -> notes;
        };
    }

    /// Returns the line that the root helper prints.
    public String format() {
        return "%s %s %s %s"
                .formatted(vm, state, isShared, version.map(DefinitionVersion::format).orElse("-"));
    }

    public static Optional<CopyReport> parse(String line) {
        String[] words = line.split(" ", 4);
        return Stream.of(State.values())
                .filter(it -> words.length == 4 && it.name().equals(words[1]))
                .findFirst()
                .map(it ->
                        new CopyReport(
                                words[0],
                                it,
                                Boolean.parseBoolean(words[2]),
                                DefinitionVersion.parse(words[3])));
    }
}

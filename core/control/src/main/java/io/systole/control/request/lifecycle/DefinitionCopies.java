package io.systole.control.request.lifecycle;

import io.systole.cib.status.DefinitionVersion;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// Reads the hosts' copies of VM definitions, and plans and performs the writes that make them equal.
final class DefinitionCopies {
    /// The hosts on which a definition file is read and written, and whether it is on shared storage.
    ///
    /// @param hosts the VM's own host comes first
    record FileHosts(List<NodeName> hosts, boolean isShared) {}

    /// The version that [#plan] has chosen for a file.
    ///
    /// @param lacking the hosts that don't receive this version
    /// @param isWritten whether any host needs a write, even if only to record the version number
    record Planned(DefinitionVersion version, List<NodeName> lacking, boolean isWritten) {
        /// Returns the notes with this version. If they have it already, a host that has fetched it is not listed as outdated again.
        DefinitionNotes recordedIn(DefinitionNotes notes) {
            var outdated = new ArrayList<>(lacking);
            if (notes.version().equals(Optional.of(version)))
                outdated.retainAll(notes.outdatedHosts());
            return notes.withVersion(version, List.copyOf(outdated));
        }
    }

    private final TargetHosts hosts;
    private final Map<String, FileHosts> fileHosts;

    /// What each host has answered when its copies were read.
    private final Map<NodeName, Map<Call, Reply>> contents;

    /// The planned writes on the first host of each file, and on the others; see [#write].
    private final Map<NodeName, List<Call>> firstWrites = new LinkedHashMap<>();

    private final Map<NodeName, List<Call>> otherWrites = new LinkedHashMap<>();
    private final List<String> remarks = new ArrayList<>();

    /// @param fileHosts the hosts of each definition file, by its path
    DefinitionCopies(TargetHosts hosts, Map<String, FileHosts> fileHosts) {
        this.hosts = hosts;
        this.fileHosts = fileHosts;
        this.contents =
                hosts.read(
                        hosts.answering(),
                        host ->
                                fileHosts.keySet().stream()
                                        .filter(it -> fileHosts(it).hosts().contains(host))
                                        .map(it -> new Call(Verb.READ_COPY, it))
                                        .toList());
    }

    private FileHosts fileHosts(String file) {
        return Objects.requireNonNull(fileHosts.get(file));
    }

    boolean isShared(String file) {
        return fileHosts(file).isShared();
    }

    /// Returns whether each host of the file has the text of this copy.
    boolean isEverywhere(String file, DefinitionCopy copy) {
        return of(file).values().stream().filter(it -> it.digest().equals(copy.digest())).count()
                == fileHosts(file).hosts().size();
    }

    /// Returns the existing copies of the file, in the order of its hosts.
    SequencedMap<NodeName, DefinitionCopy> of(String file) {
        var copies = new LinkedHashMap<NodeName, DefinitionCopy>();
        for (NodeName host : fileHosts(file).hosts())
            DefinitionCopy.of(TargetHosts.reply(contents, host, new Call(Verb.READ_COPY, file)))
                    .ifPresent(it -> copies.put(host, it));
        return copies;
    }

    /// Plans the writes that give each host this text. If the latest version has the same text, its number is reused; otherwise
    /// the text gets the next version number.
    ///
    /// @param inCib  the version that the CIB names
    /// @param origin where the text comes from, as the plan shows it
    Planned plan(String file, String text, Optional<DefinitionVersion> inCib, String origin) {
        var copies = of(file);
        var known =
                new ArrayList<>(
                        Stream.concat(
                                        inCib.stream(),
                                        copies.values().stream()
                                                .flatMap(it -> it.versions().stream()))
                                .toList());
        // If the CIB names no version yet, give the replaced texts lower version numbers. A host
        // that is off now can then see later that its copy is outdated.
        for (DefinitionCopy old : copies.values())
            if (inCib.isEmpty()
                    && !old.text().equals(text)
                    && known.stream().noneMatch(it -> it.digest().equals(old.digest())))
                known.add(DefinitionCopy.next(old.text(), known.stream()).version().orElseThrow());
        DefinitionCopy next = DefinitionCopy.next(text, known.stream());
        DefinitionVersion version = next.version().orElseThrow();
        List<NodeName> all = fileHosts(file).hosts();
        // The hosts that get another text. On others at most the version number is written.
        var changed = new ArrayList<NodeName>();
        boolean isWritten = false;
        for (NodeName host : all) {
            Optional<DefinitionCopy> former = Optional.ofNullable(copies.get(host));
            if (former.flatMap(DefinitionCopy::version).equals(Optional.of(version))) continue;
            (host.equals(all.getFirst()) ? firstWrites : otherWrites)
                    .computeIfAbsent(host, _ -> new ArrayList<>())
                    .add(next.write(file, former));
            isWritten = true;
            if (former.filter(it -> it.digest().equals(version.digest())).isEmpty())
                changed.add(host);
        }
        if (!changed.isEmpty())
            remarks.add(
                    "%s is written on %s, from %s%s."
                            .formatted(
                                    file,
                                    NameList.and(changed),
                                    origin,
                                    changed.stream().anyMatch(copies::containsKey)
                                            ? "; the former file is kept as *.previous"
                                            : ""));
        return new Planned(
                version, fileHosts(file).isShared() ? List.of() : hosts.unreachable(), isWritten);
    }

    List<String> remarks() {
        return Stream.concat(remarks.stream(), hosts.unreachableWarning()).toList();
    }

    /// Writes the copies, first on the VM's host. That host's `systoled` may update the definition at the same time, and also
    /// begins there. So in a race, one of the two writers fails before it changes another host.
    ///
    /// @param remedy the advice that follows the message if a write fails
    void write(String remedy) {
        hosts.change(firstWrites, remedy);
        hosts.change(otherWrites, remedy);
    }
}

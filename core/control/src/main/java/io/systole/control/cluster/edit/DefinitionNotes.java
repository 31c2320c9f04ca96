package io.systole.control.cluster.edit;

import static java.util.stream.Collectors.joining;

import io.systole.cib.document.Element;
import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The state of a VM's definition that Systole records in the VM's meta-attributes.
///
/// @param version       the current version; empty if Systole does not manage the definition
/// @param outdatedHosts the hosts that don't have that version yet
/// @param outdatedDisks disks for which the definition names an old image. The VM is not started while there is one
/// @param pendingEdits  devices in which the guest differs from its definition on purpose, until its next start
public record DefinitionNotes(
        Optional<DefinitionVersion> version,
        List<NodeName> outdatedHosts,
        List<OutdatedDisk> outdatedDisks,
        List<PendingEdit> pendingEdits) {
    public static final DefinitionNotes NONE =
            new DefinitionNotes(Optional.empty(), List.of(), List.of(), List.of());

    private static final String PENDING_EDITS = "systole-pending-edits";

    /// An edit of one device in the definition, which the running guest gets only at its next start.
    ///
    /// @param device the name of the edited device, as `DeviceChange` gives it
    /// @param before the beginning of the file's digest before the edit. An edit is noted in the CIB before the file is written,
    ///               and counts only once the file has another digest
    public record PendingEdit(String device, String before) {
        public static PendingEdit of(String device, String digest) {
            return new PendingEdit(device, digest.substring(0, 8));
        }

        /// Returns whether the edit has reached the file, whose present digest is given.
        public boolean isWritten(String digest) {
            return !digest.startsWith(before);
        }
    }

    public static DefinitionNotes of(Element document, String vm) {
        return ResourceSettings.find(document, vm).map(DefinitionNotes::of).orElse(NONE);
    }

    /// Returns the notes of all VMs that have any, by VM.
    public static Map<String, DefinitionNotes> all(Element document) {
        var all = new LinkedHashMap<String, DefinitionNotes>();
        ResourceSettings.all(document).forEach(it -> all.put(it.id(), of(it)));
        all.values().removeIf(NONE::equals);
        return all;
    }

    private static DefinitionNotes of(Element vm) {
        return new DefinitionNotes(
                ResourceSettings.value(vm, DefinitionVersion.ATTRIBUTE)
                        .flatMap(DefinitionVersion::parse),
                words(vm, DefinitionVersion.OUTDATED_HOSTS).map(NodeName::new).toList(),
                ResourceSettings.value(vm, OutdatedDisk.ATTRIBUTE)
                        .map(OutdatedDisk::parse)
                        .orElse(List.of()),
                // Each pending edit is stored as DEVICE@DIGEST.
                words(vm, PENDING_EDITS)
                        .map(it -> it.split("@", 2))
                        .filter(it -> it.length == 2)
                        .map(it -> new PendingEdit(it[0], it[1]))
                        .toList());
    }

    /// Returns the space-separated words of a meta-attribute.
    private static Stream<String> words(Element vm, String name) {
        return ResourceSettings.value(vm, name).stream()
                .flatMap(it -> Stream.of(it.split(" ")))
                .filter(it -> !it.isEmpty());
    }

    /// Returns the CIB with these notes. If the CIB has them already, `document` itself is returned.
    public Element in(Element document, String vm) {
        Element changed =
                set(
                        document,
                        vm,
                        DefinitionVersion.ATTRIBUTE,
                        version.map(DefinitionVersion::format).orElse(""));
        changed =
                set(
                        changed,
                        vm,
                        DefinitionVersion.OUTDATED_HOSTS,
                        outdatedHosts.stream().map(NodeName::value).collect(joining(" ")));
        changed = set(changed, vm, OutdatedDisk.ATTRIBUTE, OutdatedDisk.format(outdatedDisks));
        return set(
                changed,
                vm,
                PENDING_EDITS,
                pendingEdits.stream().map(it -> it.device + "@" + it.before).collect(joining(" ")));
    }

    /// Sets a meta-attribute of the VM, or removes it if the value is empty.
    private static Element set(Element document, String vm, String name, String value) {
        if (ResourceSettings.value(document, vm, name).orElse("").equals(value)) return document;
        return value.isEmpty()
                ? ResourceSettings.without(document, vm, name)
                : ResourceSettings.with(document, vm, name, value);
    }

    /// Returns the notes with this version, unless a later one is recorded.
    ///
    /// @param lacking the hosts that don't have this version yet
    public DefinitionNotes withVersion(DefinitionVersion current, List<NodeName> lacking) {
        if (version.filter(it -> it.number() > current.number()).isPresent()) return this;
        return new DefinitionNotes(Optional.of(current), lacking, outdatedDisks, pendingEdits);
    }

    /// Returns the notes with the host added to `outdatedHosts`, or removed from them.
    public DefinitionNotes withHost(NodeName host, boolean isOutdated) {
        if (outdatedHosts.contains(host) == isOutdated) return this;
        var hosts = new ArrayList<>(outdatedHosts);
        if (!hosts.remove(host)) hosts.add(host);
        return new DefinitionNotes(version, List.copyOf(hosts), outdatedDisks, pendingEdits);
    }

    /// Returns the outdated disks that the guest has certainly left.
    public List<OutdatedDisk> abandonedDisks() {
        return outdatedDisks.stream().filter(OutdatedDisk::isCertain).toList();
    }

    public DefinitionNotes withOutdatedDisks(List<OutdatedDisk> disks) {
        return new DefinitionNotes(version, outdatedHosts, disks, pendingEdits);
    }

    /// Adds those of the disks that are not noted as outdated yet.
    public DefinitionNotes withFurtherOutdatedDisks(List<OutdatedDisk> disks) {
        List<String> noted = outdatedDisks.stream().map(OutdatedDisk::target).toList();
        return withOutdatedDisks(
                Stream.concat(
                                outdatedDisks.stream(),
                                disks.stream().filter(it -> !noted.contains(it.target())))
                        .toList());
    }

    public DefinitionNotes withPendingEdits(Stream<PendingEdit> edits) {
        return new DefinitionNotes(
                version, outdatedHosts, outdatedDisks, edits.distinct().toList());
    }
}

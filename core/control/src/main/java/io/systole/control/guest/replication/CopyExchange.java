package io.systole.control.guest.replication;

import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.definition.DomainComparison;
import io.systole.control.guest.definition.DomainEditor;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.definition.PathLocation;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.facts.CopyReport;
import io.systole.control.guest.facts.DefinitionPrecheck;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.replication.DefinitionHelper.NewVersion;
import io.systole.model.GuestCapability;
import io.systole.model.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The part of the root helper that fetches copies of VM definitions from other hosts, and pushes new versions to them. A copy is
/// written only if it [DefinitionCopy#supersedes] the existing one: Systole has written both, and the new one is not older.
/// So if `systoled`, which is not root, names a wrong version, it can prevent a write but can't force one. Each
/// [DefinitionCopy#write] also names the copy that it replaces, and fails if the file has changed since that was read.
///
/// @param all all hosts of the cluster
public record CopyExchange(
        NodeName here, List<NodeName> all, DomainHosts hosts, ThisHost thisHost) {
    /// What the exchange needs of the host that it runs on.
    public interface ThisHost {
        /// Returns empty if the file is missing.
        Optional<DefinitionCopy> copy(Guest vm) throws IOException;

        /// Returns whether the VM's definition is on shared storage.
        boolean isShared(Guest vm);

        /// Runs the action for all hosts at once, and returns those for which it has succeeded in time. The others may continue.
        List<NodeName> inParallel(
                List<NodeName> hosts, Duration timeout, Predicate<NodeName> action);
    }

    /// The timeout for pushing a new version to a host. A slower host fetches the version later by itself.
    private static final Duration PUSH_TIMEOUT = Duration.ofSeconds(4);

    private static String file(Guest vm) {
        return vm.definition().orElse("");
    }

    /// Compares this host's copy with the version that the CIB names. Whether the file is on shared storage is looked up
    /// only for a copy that is not current.
    public CopyReport report(Guest vm, DefinitionVersion current) throws IOException {
        Optional<DefinitionCopy> copy = thisHost.copy(vm);
        CopyReport.State state = CopyReport.State.of(copy, current);
        return new CopyReport(
                vm.resource(),
                state,
                state != CopyReport.State.CURRENT && thisHost.isShared(vm),
                copy.flatMap(DefinitionCopy::version));
    }

    /// Gets these versions, or later ones, from the first host that has them. A host that has the file on shared storage is no
    /// source, because this host then lacks only the mount.
    ///
    /// @return the errors
    public List<String> fetch(Map<Guest, DefinitionVersion> wanted, List<NodeName> sources)
            throws IOException {
        // Skip files on shared storage: while it is not mounted, they would land in the mount
        // point.
        var remaining =
                new ArrayList<>(
                        wanted.keySet().stream().filter(it -> !thisHost.isShared(it)).toList());
        var errors = new LinkedHashSet<String>();
        for (NodeName source : sources) {
            var calls = new ArrayList<Call>();
            for (Guest vm : remaining)
                calls.addAll(
                        List.of(
                                new Call(Verb.READ_COPY, file(vm)),
                                new Call(Verb.LOCATE, file(vm))));
            // The replies come in the order of the calls: the copy and the location for each VM.
            var replies = hosts.execute(source, calls).iterator();
            var writes = new LinkedHashMap<Guest, Call>();
            for (Guest vm : remaining) {
                Reply reply = replies.next();
                boolean isSharedThere = PathLocation.of(replies.next()).isSharedFileSystem();
                if (reply.isError()) errors.add(source + ": " + reply.text().strip());
                Optional<DefinitionCopy> own = thisHost.copy(vm);
                if (isSharedThere) continue;
                DefinitionCopy.of(reply)
                        .filter(it -> it.isAtLeast(Objects.requireNonNull(wanted.get(vm))))
                        .filter(it -> own.isEmpty() || it.supersedes(own.get()))
                        .ifPresent(it -> writes.put(vm, it.write(file(vm), own)));
            }
            for (Reply it : hosts.execute(here, List.copyOf(writes.values())))
                if (!it.isOk()) errors.add(it.text().strip());
            remaining.removeAll(writes.keySet());
        }
        return List.copyOf(errors);
    }

    /// Compares the disk images in this host's copy with those in the copy of a *witness*: the first of these hosts that
    /// has `current` or a later version. Returns the disks that differ. It returns none under a hypervisor whose changes of
    /// images Systole does not follow.
    ///
    /// If this host's copy has moved the [StateCopy] to another directory, that move is undone by a further version. The guest
    /// has gone on saving to the witness's directory, and nothing would bring the other one up to date while it is stopped.
    ///
    /// @throws IOException if a witness that might have the version can't be read
    public List<OutdatedDisk> compareImages(
            Guest vm, DefinitionVersion current, List<NodeName> witnesses) throws IOException {
        Optional<DefinitionCopy> own = thisHost.copy(vm);
        if (own.isEmpty() || !vm.kind().has(GuestCapability.FOLLOWED_DISKS)) return List.of();
        var errors = new ArrayList<String>();
        for (NodeName witness : witnesses) {
            Reply reply = read(witness, file(vm));
            if (reply.isError()) errors.add(witness + ": " + reply.text().strip());
            var theirs = DefinitionCopy.of(reply).filter(it -> it.isAtLeast(current));
            if (theirs.isEmpty()) continue;
            Definition used = parse(vm, theirs.get());
            if (theirs.get().version().equals(Optional.of(current)) && own.get().isAtLeast(current))
                undoMoveOfState(vm, own.get(), used);
            return DomainComparison.between(parse(vm, own.get()), used).stream()
                    .filter(DeviceChange::isOfImage)
                    .map(DeviceChange::asOutdatedDisk)
                    .toList();
        }
        if (!errors.isEmpty()) throw new IOException(errors.getFirst());
        return List.of();
    }

    private void undoMoveOfState(Guest vm, DefinitionCopy own, Definition used) throws IOException {
        Definition unrecorded = parse(vm, own);
        var directories =
                Stream.of(unrecorded, used)
                        .flatMap(it -> it.stateCopy().stream())
                        .map(StateCopy::directory);
        if (directories.distinct().count() < 2) return;
        String text = DomainEditor.keepingState(unrecorded, used.stateCopy()).text();
        writeHere(vm, DefinitionCopy.next(text, own.versions().stream()), own);
    }

    private void writeHere(Guest vm, DefinitionCopy next, DefinitionCopy former)
            throws IOException {
        Reply written =
                hosts.execute(here, List.of(next.write(file(vm), Optional.of(former)))).getFirst();
        if (!written.isOk()) throw new IOException(written.text().strip());
    }

    private static Definition parse(Guest vm, DefinitionCopy copy) throws IOException {
        return new DefinitionPrecheck(Definition.Kind.of(vm.kind()), copy.text())
                .definition()
                .orElseThrow(() -> new IOException(file(vm) + " is invalid"));
    }

    private Reply read(NodeName host, String file) {
        return hosts.execute(host, List.of(new Call(Verb.READ_COPY, file))).getFirst();
    }

    /// Writes the next version of the definition on this host and the others. In that version, `devices` have the images that the
    /// running guest uses. The result names the hosts that still lack the version; with a file on shared storage there are
    /// none.
    ///
    /// @param others the other hosts to fetch from and push to
    public NewVersion follow(
            Guest vm,
            DefinitionVersion current,
            Definition guest,
            List<String> devices,
            List<NodeName> others)
            throws IOException {
        String file = file(vm);
        if (thisHost.copy(vm).filter(it -> it.isAtLeast(current)).isEmpty())
            fetch(Map.of(vm, current), others);
        DefinitionCopy base =
                thisHost.copy(vm)
                        .filter(it -> it.isAtLeast(current))
                        .orElseThrow(() ->
                                new IOException(
                                        file
                                                + " is not the current version, or was changed by hand"));
        Definition definition = parse(vm, base);
        String text =
                DomainEditor.adopting(
                                definition,
                                guest,
                                it -> it.isOfImage() && devices.contains(it.key()))
                        .text();
        // If the definition has these images already, no new version is made.
        DefinitionCopy next =
                text.equals(definition.text())
                        ? base
                        : DefinitionCopy.next(text, base.versions().stream());
        writeHere(vm, next, base);
        var lacking = new ArrayList<>(thisHost.isShared(vm) ? List.of() : all);
        lacking.remove(here);
        lacking.removeAll(
                thisHost.inParallel(
                        others.stream().filter(lacking::contains).toList(),
                        PUSH_TIMEOUT,
                        it -> push(next, file, it)));
        return new NewVersion(next.version().orElseThrow(), lacking);
    }

    /// Replaces the host's copy if it has one that `next` supersedes, and returns whether that was done.
    private boolean push(DefinitionCopy next, String file, NodeName host) {
        return DefinitionCopy.of(read(host, file))
                .filter(next::supersedes)
                .filter(former ->
                        hosts.execute(host, List.of(next.write(file, Optional.of(former))))
                                .getFirst()
                                .isOk())
                .isPresent();
    }
}

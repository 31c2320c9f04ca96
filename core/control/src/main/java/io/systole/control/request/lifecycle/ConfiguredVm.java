package io.systole.control.request.lifecycle;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.EditedDefinitions;
import io.systole.control.guest.definition.CopyChoice;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.Definition.Kind;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.model.GuestCapability;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// A VM of the cluster whose definition `systole edit` changes or synchronizes.
///
/// @param guest the VM's resource with its agent's parameters, whether or not the VM runs
/// @param host  the host on which it runs, if any
/// @param home  `host`, or the local host if the VM does not run
/// @param notes the state of its definition as the CIB records it; edits that took effect at a start are left out
record ConfiguredVm(Guest guest, Optional<NodeName> host, NodeName home, DefinitionNotes notes) {
    /// Returns the named VMs with their present hosts and notes.
    ///
    /// @param names the ids of the resources; empty for all
    static List<ConfiguredVm> among(TargetHosts hosts, List<String> names) {
        Element document = hosts.cluster.document();
        var active = ActiveOnHost.in(document);
        var all = DefinitionNotes.all(document);
        List<String> edited = EditedDefinitions.awaitingRestart(document);
        List<NodeName> online = hosts.online();
        var vms = new ArrayList<ConfiguredVm>();
        for (Guest guest : hosts.guests()) {
            String id = guest.resource();
            if (!names.isEmpty() && !names.contains(id)) continue;
            Optional<NodeName> host =
                    online.stream().filter(it -> active.on(it).contains(id)).findFirst();
            DefinitionNotes notes = all.getOrDefault(id, DefinitionNotes.NONE);
            vms.add(
                    new ConfiguredVm(
                            guest,
                            host,
                            host.orElse(hosts.here),
                            edited.contains(id) ? notes : notes.withPendingEdits(Stream.empty())));
        }
        if (vms.isEmpty() && !names.isEmpty())
            throw VmFailure.refusal(names.getFirst() + " has left the cluster meanwhile.");
        return vms;
    }

    String id() {
        return guest.resource();
    }

    String file() {
        return guest.definition().orElseThrow();
    }

    Kind kind() {
        return Kind.of(guest.kind());
    }

    /// Returns libvirt's XML of the domain on the VM's host; empty if the VM does not run, libvirt does not know it, or its
    /// kind does not support `edit --from-guest` (`ADOPTED_DEVICES`).
    ///
    /// @param verb `DUMP_LIVE` for the domain as it runs, or `DUMP` for the XML with which libvirt would start it
    Optional<Definition> dump(TargetHosts hosts, Verb verb, String domain) {
        return host.filter(_ -> guest.kind().has(GuestCapability.ADOPTED_DEVICES))
                .map(it -> hosts.attempt(it, new Call(verb, domain)))
                .filter(DomainHosts.Reply::isOk)
                .map(it -> DefinitionLoader.ofGuest(it.text(), domain));
    }

    /// Chooses the authoritative copy of the definition.
    ///
    /// @param named    the host that `--from` names
    /// @param isForced whether an outdated copy is acceptable
    /// @return empty if no host has one
    /// @throws VmFailure if it is unclear which copy is authoritative
    Optional<CopyChoice.Chosen> choose(
            SequencedMap<NodeName, DefinitionCopy> copies,
            Optional<NodeName> named,
            boolean isForced) {
        return switch (CopyChoice.among(copies, notes.version(), named)) {
            case CopyChoice.Chosen it -> Optional.of(it);
            case CopyChoice.None _ -> {
                if (named.isEmpty() || copies.isEmpty()) yield Optional.empty();
                throw new VmFailure(
                        VmFailure.Kind.NOT_FOUND,
                        "%s does not have %s.".formatted(named.get(), file()));
            }
            case CopyChoice.Conflict(var one, var other) ->
                    throw VmFailure.refusal(
                            "%1$s differs between %2$s and %3$s, and the one on %3$s may be newer or edited by hand. Compare them, then name the right one: systole edit %4$s --sync --from HOST"
                                    .formatted(file(), one, other, id()));
            case CopyChoice.Superseded(var by) ->
                    throw VmFailure.refusal(
                            "%s has a newer version of %s than %s. To go back to the older one: systole edit %s --file FILE"
                                    .formatted(by, file(), named.orElseThrow(), id()));
            case CopyChoice.OnlyOutdated(var newest) -> {
                if (isForced) yield Optional.of(newest);
                throw VmFailure.refusal(
                        "No host that answers has the current version of %s, and the older one on %s may name outdated disks. Bring back a host that has it, or check that copy and add --force."
                                .formatted(file(), newest.host()));
            }
        };
    }
}

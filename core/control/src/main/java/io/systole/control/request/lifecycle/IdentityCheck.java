package io.systole.control.request.lifecycle;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.definition.GuestIdentity;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Refuses a definition that takes a [GuestIdentity] from another VM of the cluster, for `systole add` and `systole edit`.
final class IdentityCheck {
    private final Map<GuestIdentity, String> owners = new HashMap<>();

    /// Reads the definitions of all VMs but these, each from any host that has it.
    IdentityCheck(TargetHosts hosts, List<String> except) {
        var lacking = new ArrayList<>(hosts.guests());
        lacking.removeIf(it ->
                except.contains(it.resource()) || !it.definition().orElse("").startsWith("/"));
        var definitions = new LinkedHashMap<String, Definition>();
        for (NodeName host : hosts.online()) {
            List<Guest> asked = List.copyOf(lacking);
            List<Reply> replies =
                    hosts.attemptAll(
                            host,
                            asked.stream()
                                    .map(it ->
                                            new Call(Verb.READ_COPY, it.definition().orElseThrow()))
                                    .toList());
            for (int i = 0; i < asked.size(); i++)
                if (replies.get(i).isOk()
                        && Definition.parse(
                                        Definition.Kind.of(asked.get(i).kind()),
                                        DefinitionCopy.of(replies.get(i)).orElseThrow().text())
                                instanceof Definition it) {
                    definitions.put(asked.get(i).resource(), it);
                    lacking.remove(asked.get(i));
                }
        }
        definitions.forEach((vm, definition) ->
                identities(definition).forEach(it -> owners.putIfAbsent(it, vm)));
    }

    private static List<GuestIdentity> identities(Definition definition) {
        return GuestIdentity.of(definition, path -> path.replaceAll("/+(\\./)*", "/"));
    }

    /// Notes the identities of a VM.
    ///
    /// @param former its definition so far. What that has, too, is no reason to refuse an edit
    /// @throws VmFailure if another VM has one of them
    void claim(String vm, Definition definition, Optional<Definition> former) {
        List<GuestIdentity> kept = former.map(IdentityCheck::identities).orElse(List.of());
        var taken = new ArrayList<String>();
        for (GuestIdentity it : identities(definition)) {
            String owner = owners.putIfAbsent(it, vm);
            if (owner != null && !kept.contains(it)) taken.add(it.describe(owner));
        }
        if (!taken.isEmpty())
            throw VmFailure.refusal(
                    "%s has %s. A copy of a VM needs its own disks, UUID and MAC addresses. Mark a disk that guests share on purpose as <shareable/>, or add --force."
                            .formatted(vm, NameList.and(taken)));
    }
}

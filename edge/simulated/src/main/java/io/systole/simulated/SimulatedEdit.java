package io.systole.simulated;

import io.systole.cib.document.Element;
import io.systole.control.CibStore;
import io.systole.control.definition.CopyChoice;
import io.systole.control.definition.Definition;
import io.systole.control.definition.DefinitionCopy;
import io.systole.control.definition.DomainHosts;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Reply;
import io.systole.control.definition.DomainHosts.Verb;
import io.systole.control.edit.ActiveOnHost;
import io.systole.control.edit.CibValues;
import io.systole.control.edit.DefinitionNotes;
import io.systole.control.edit.DefinitionNotes.PendingEdit;
import io.systole.control.edit.EditedDefinitions;
import io.systole.control.replication.WrittenEdit;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// An operator's `systole edit` of a simulated VM. It takes the steps of the real command: it reads each host's copy of the
/// definition, notes the pending edit in the CIB, writes the next version on the hosts that answer, and records that
/// version in the CIB. After a failed step it gives up.
///
/// The edit changes the number of CPUs. If the VM is down and its definition names an outdated disk, the edit also puts in
/// the image that the guest last used. If no copy of the current version can be read, the operator writes a new definition
/// with the image that has the latest data.
///
/// @param here the host on which the command runs
record SimulatedEdit(
        SimulatedCluster cluster,
        CibStore cib,
        DomainHosts hosts,
        NodeName here,
        String vm,
        SimulatedGuest guest)
        implements Runnable {
    private static final int MAX_ATTEMPTS = 10;

    @Override
    public void run() {
        DefinitionNotes notes = DefinitionNotes.of(cib.document(), vm);
        Optional<NodeName> active = ActiveOnHost.hosts(cib.document(), vm).stream().findFirst();
        NodeName home = active.orElse(here);
        List<NodeName> all =
                Stream.concat(Stream.of(home), CibValues.hosts(cib.document()).keySet().stream())
                        .distinct()
                        .toList();
        var copies = new LinkedHashMap<NodeName, DefinitionCopy>();
        var unreachable = new ArrayList<NodeName>();
        for (NodeName host : all) {
            Reply reply = hosts.execute(host, List.of(new Call(Verb.READ_COPY, vm))).getFirst();
            if (reply.isError()) unreachable.add(host);
            DefinitionCopy.of(reply).ifPresent(it -> copies.put(host, it));
        }
        // The edit needs the VM's host, or this host if the VM is down.
        if (unreachable.contains(home)) return;

        // The fallback without a usable copy is a new definition with one CPU. Its placeholder
        // digest matches no file.
        String text = guest.definition(1, guest.image());
        String digestBefore = "-".repeat(8);
        if (CopyChoice.among(copies, notes.version(), /* named= */ Optional.empty())
                instanceof CopyChoice.Chosen chosen) {
            Definition former = SimulatedGuest.parse(chosen.copy().text());
            String image =
                    active.isEmpty() && !notes.outdatedDisks().isEmpty()
                            ? notes.outdatedDisks().getFirst().used()
                            : SimulatedGuest.image(former);
            // The number of CPUs cycles through 1, 2 and 3, so each edit changes it.
            text = guest.definition(former.cpus() % 3 + 1, image);
            digestBefore = chosen.copy().digest();
        }
        var pending =
                Stream.concat(
                                notes.pendingEdits().stream(),
                                Stream.of(PendingEdit.of("cpus", digestBefore)))
                        .toList();
        UnaryOperator<Element> notePendingEdit =
                it ->
                        DefinitionNotes.of(it, vm)
                                .withPendingEdits(pending.stream())
                                .in(EditedDefinitions.withRestartNeeded(it, vm, cluster.now()), vm);
        if (!change(notePendingEdit)) return;

        // The new version is numbered above those in the CIB and in all copies.
        var next =
                DefinitionCopy.next(
                        text,
                        Stream.concat(
                                notes.version().stream(),
                                copies.values().stream().flatMap(it -> it.versions().stream())));
        for (NodeName host : all) {
            if (unreachable.contains(host)) continue;
            var write = next.write(vm, Optional.ofNullable(copies.get(host)));
            if (!hosts.execute(host, List.of(write)).getFirst().isOk()) return;
        }
        var written =
                new WrittenEdit(
                        SimulatedGuest.parse(text),
                        next.version().orElseThrow(),
                        /* lacking= */ unreachable,
                        /* acceptsOutdated= */ false);
        change(it -> written.appliedTo(DefinitionNotes.of(it, vm)).in(it, vm));
    }

    /// Applies the change to the present CIB, and tries again if it is refused. Returns whether it was accepted.
    private boolean change(UnaryOperator<Element> change) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Element document = cib.document();
            if (cib.change(document, change.apply(document)).isAccepted()) return true;
        }
        return false;
    }
}

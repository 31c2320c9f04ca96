package io.systole.host.helper;

import io.systole.cib.status.DefinitionVersion;
import io.systole.control.definition.Definition;
import io.systole.control.definition.DefinitionCopy;
import io.systole.control.definition.DomainEditor;
import io.systole.control.definition.DomainHosts;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Reply;
import io.systole.control.definition.DomainHosts.Verb;
import io.systole.control.definition.PathLocation;
import io.systole.control.facts.CopyReport;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.vm.StorageResources;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The part of the root helper that fetches copies of VM definitions from other hosts, and pushes new versions to them. A copy is
/// written only if it [DefinitionCopy#supersedes] the existing one. So a caller that names a wrong version can prevent a write,
/// but can't force one.
record CopyExchange(
        ConfiguredVms cluster,
        LocalDefinitions definitions,
        DomainHosts hosts,
        StorageResources.OnHost storage) {
    /// The timeout for pushing a new version to a host. A slower host fetches the version later by itself.
    private static final Duration PUSH_TIMEOUT = Duration.ofSeconds(4);

    private Optional<DefinitionCopy> local(Guest vm) throws IOException {
        return definitions.of(vm).map(LocalDefinitions.Entry::copy);
    }

    CopyReport report(Guest vm, DefinitionVersion current) throws IOException {
        Optional<DefinitionCopy> copy = local(vm);
        CopyReport.State state = CopyReport.State.of(copy, current);
        return new CopyReport(
                vm.resource(),
                state,
                state != CopyReport.State.CURRENT && isShared(vm),
                copy.flatMap(DefinitionCopy::version));
    }

    private boolean isShared(Guest vm) {
        return storage.isShared(ConfiguredVms.file(vm));
    }

    /// Gets these versions, or later ones, from the first host that has them.
    ///
    /// @return the errors
    List<String> fetch(Map<Guest, DefinitionVersion> wanted, List<NodeName> sources)
            throws IOException {
        // Skip files on shared storage: while it is not mounted, they would land in the mount
        // point.
        var open = new ArrayList<>(wanted.keySet().stream().filter(it -> !isShared(it)).toList());
        var errors = new LinkedHashSet<String>();
        for (NodeName source : sources) {
            var calls = new ArrayList<Call>();
            for (Guest vm : open)
                calls.addAll(
                        List.of(
                                new Call(Verb.READ_COPY, ConfiguredVms.file(vm)),
                                new Call(Verb.LOCATE, ConfiguredVms.file(vm))));
            var replies = hosts.execute(source, calls).iterator();
            var writes = new LinkedHashMap<Guest, Call>();
            for (Guest vm : open) {
                Reply reply = replies.next();
                boolean isSharedThere = PathLocation.of(replies.next()).isSharedFileSystem();
                if (reply.isError()) errors.add(source + ": " + reply.text().strip());
                Optional<DefinitionCopy> own = local(vm);
                DefinitionCopy.of(reply)
                        .filter(it ->
                                !isSharedThere
                                        && it.isAtLeast(Objects.requireNonNull(wanted.get(vm)))
                                        && own.map(it::supersedes).orElse(true))
                        .ifPresent(it -> writes.put(vm, it.write(ConfiguredVms.file(vm), own)));
            }
            for (Reply it : hosts.execute(cluster.host, List.copyOf(writes.values())))
                if (!it.isOk()) errors.add(it.text().strip());
            open.removeAll(writes.keySet());
        }
        return List.copyOf(errors);
    }

    /// @param lacking the hosts that don't have the version
    record NewVersion(DefinitionVersion version, List<NodeName> lacking) {}

    /// Writes the next version of the definition on this host and the others. In that version, `devices` have the images that the
    /// running guest uses.
    NewVersion follow(
            Guest vm,
            DefinitionVersion current,
            Definition guest,
            List<String> devices,
            List<NodeName> others)
            throws IOException {
        String file = ConfiguredVms.file(vm);
        if (local(vm).filter(it -> it.isAtLeast(current)).isEmpty())
            fetch(Map.of(vm, current), others);
        LocalDefinitions.Entry base =
                definitions
                        .of(vm)
                        .filter(it -> it.copy().isAtLeast(current))
                        .orElseThrow(() ->
                                new IOException(
                                        file
                                                + " is not the current version, or was changed by hand"));
        Definition definition =
                base.check().definition().orElseThrow(() -> new IOException(file + " is invalid"));
        String text =
                DomainEditor.adopting(
                                definition,
                                guest,
                                it -> it.isOfImage() && devices.contains(it.key()))
                        .text();
        DefinitionCopy next =
                text.equals(definition.text())
                        ? base.copy()
                        : DefinitionCopy.next(text, base.copy().versions().stream());
        Reply written =
                hosts.execute(cluster.host, List.of(next.write(file, Optional.of(base.copy()))))
                        .getFirst();
        if (!written.isOk()) throw new IOException(written.text().strip());
        var lacking = new ArrayList<>(isShared(vm) ? List.of() : cluster.hosts);
        lacking.remove(cluster.host);
        var pushes = new LinkedHashMap<NodeName, CompletableFuture<Boolean>>();
        for (NodeName host : others)
            if (lacking.contains(host))
                pushes.put(
                        host,
                        CompletableFuture.supplyAsync(
                                        () -> push(next, file, host), Thread::startVirtualThread)
                                .completeOnTimeout(
                                        false, PUSH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        lacking.removeIf(it -> pushes.containsKey(it) && pushes.get(it).join());
        return new NewVersion(next.version().orElseThrow(), lacking);
    }

    private boolean push(DefinitionCopy next, String file, NodeName host) {
        return DefinitionCopy.of(
                        hosts.execute(host, List.of(new Call(Verb.READ_COPY, file))).getFirst())
                .filter(next::supersedes)
                .filter(former ->
                        hosts.execute(host, List.of(next.write(file, Optional.of(former))))
                                .getFirst()
                                .isOk())
                .isPresent();
    }
}

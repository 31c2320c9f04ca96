package io.systole.random.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.status.DefinitionVersion;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.model.NodeName;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The directory of definitions on one simulated host. It outlasts a loss of power.
public final class SimulatedCopies {
    static final String DIRECTORY = "/etc/vms";

    private final Map<String, DefinitionCopy> copies = new LinkedHashMap<>();
    private final Map<String, DefinitionCopy> backup = new LinkedHashMap<>();
    private final SimulatedCluster cluster;
    private final NodeName host;

    SimulatedCopies(SimulatedCluster cluster, NodeName host) {
        this.cluster = cluster;
        this.host = host;
    }

    public Optional<DefinitionCopy> of(String vm) {
        return Optional.ofNullable(copies.get(vm));
    }

    /// Deletes all definitions, so that the agents on this host fail for lack of them.
    public void delete() {
        copies.keySet().forEach(vm -> cluster.resourceFaults().removeDefinition(vm, host));
        copies.clear();
    }

    public void backUp() {
        backup.putAll(copies);
    }

    public void restore() {
        backup.forEach(this::put);
    }

    void put(String vm, DefinitionCopy copy) {
        if (copies.put(vm, copy) == null) cluster.resourceFaults().restoreDefinition(vm, host);
    }

    void forget(String vm) {
        copies.remove(vm);
        backup.remove(vm);
        cluster.resourceFaults().removeDefinition(vm, host);
    }

    static String path(String vm) {
        return DIRECTORY + "/" + vm + ".xml";
    }

    static String vm(String path) {
        return path.substring(DIRECTORY.length() + 1, path.lastIndexOf('.'));
    }

    /// Returns the reply that [DefinitionCopy#of] parses, with 0 as the time of the file.
    Reply read(String vm) throws IOException {
        checkUp();
        return of(vm).map(it ->
                        new Reply(
                                DomainHosts.Outcome.OK,
                                String.join(
                                        "\n",
                                        "0",
                                        it.digest(),
                                        String.join(
                                                ",",
                                                it.versions().stream()
                                                        .map(DefinitionVersion::format)
                                                        .toList()),
                                        it.text())))
                .orElse(new Reply(DomainHosts.Outcome.ABSENT, ""));
    }

    /// Writes the list of versions, then the definition.
    Reply write(String vm, String[] parts, HostSteps caller) throws IOException {
        String expectedDigest = parts[0];
        var versions = DefinitionCopy.parseVersions(parts[1]);
        String text = parts[2];
        var next =
                new DefinitionCopy(
                        text, DefinitionCopy.digest(text.getBytes(UTF_8)), Instant.EPOCH, versions);
        caller.take(
                StepFault.Step.WRITE_VERSIONS,
                () -> {
                    checkUnchanged(vm, expectedDigest, next);
                    return copies.computeIfPresent(
                            vm,
                            (_, it) ->
                                    new DefinitionCopy(
                                            it.text(),
                                            it.digest(),
                                            it.modified(),
                                            next.versions()));
                });
        return caller.take(
                StepFault.Step.WRITE,
                () -> {
                    // The real script needs no second check, because it holds a lock.
                    checkUnchanged(vm, expectedDigest, next);
                    put(vm, next);
                    return new Reply(DomainHosts.Outcome.OK, "");
                });
    }

    /// Fails unless the file has the expected digest, or has the new content already. `host.sh` accepts both, too.
    private void checkUnchanged(String vm, String expected, DefinitionCopy next)
            throws IOException {
        checkUp();
        String digest = of(vm).map(DefinitionCopy::digest).orElse("");
        if (!digest.equals(expected) && !digest.equals(next.digest()))
            throw new IOException(vm + " has changed meanwhile");
    }

    void checkUp() throws IOException {
        if (!cluster.host(host).isUp()) throw new IOException("no route to " + host);
    }
}

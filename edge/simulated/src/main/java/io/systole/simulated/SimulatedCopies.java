package io.systole.simulated;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.status.DefinitionVersion;
import io.systole.control.definition.DefinitionCopy;
import io.systole.control.definition.DomainHosts;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Reply;
import io.systole.model.NodeName;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The directory of definitions on one simulated host. It outlasts a loss of power.
public final class SimulatedCopies {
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

    /// Answers a call as the script `host.sh` does on a real host. A file has the name of its VM.
    ///
    /// @param caller runs each step, so that a fault of the calling host can interrupt the call between two steps
    Reply answer(Call call, HostSteps caller) throws IOException {
        String vm = call.subject();
        return switch (call.verb()) {
            case LOCATE -> new Reply(DomainHosts.Outcome.OK, "ext4 " + vm);
            case READ_COPY -> caller.take(StepFault.Step.READ, () -> read(vm));
            case WRITE -> write(vm, call.text().split("\n", 3), caller);
            default -> throw new IllegalArgumentException(call.verb() + " is not simulated");
        };
    }

    /// Returns the reply that [DefinitionCopy#of] parses, with 0 as the time of the file.
    private Reply read(String vm) throws IOException {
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
    private Reply write(String vm, String[] parts, HostSteps caller) throws IOException {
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

    private void checkUp() throws IOException {
        if (!cluster.host(host).isUp()) throw new IOException("no route to " + host);
    }
}

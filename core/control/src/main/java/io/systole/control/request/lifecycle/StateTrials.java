package io.systole.control.request.lifecycle;

import static java.util.stream.Collectors.joining;

import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tries on the hosts whether they can keep TPM state and UEFI variables, before a plan relies on it. Each trial runs once for a
/// command, and leaves the hosts as they were.
final class StateTrials {
    private final TargetHosts hosts;
    private final Map<Call, Map<NodeName, Reply>> replies = new HashMap<>();

    StateTrials(TargetHosts hosts) {
        this.hosts = hosts;
    }

    /// Returns why libvirt's hook doesn't work on all online hosts, as sentences.
    Optional<String> hookObstacle() {
        return failure(run(new Call(Verb.TRY_HOOK, ""), hosts.online()), "libvirt's hook fails")
                .map(it ->
                        // This phrase in the error means that the host has denied the hook's
                        // execution.
                        it.contains("may not run")
                                ? it
                                        + " Other guests are not affected. The audit log or `journalctl -k` there shows what AppArmor or SELinux has denied: allow that."
                                : it);
    }

    /// Returns why these hosts can't share a directory for state copies, as sentences.
    Optional<String> directoryObstacle(String directory, List<NodeName> users) {
        // Each host replies with the owner that root's files get there, which NFS may map to
        // another user.
        Map<NodeName, Reply> owners = run(new Call(Verb.TRY_STATE_DIRECTORY, directory), users);
        Optional<String> failure = failure(owners, "its directory can't be used");
        if (failure.isPresent() || owners.values().stream().distinct().count() <= 1) return failure;
        return Optional.of(
                "root's files in %s belong to %s, so one host could not read what another saves. Export the storage to all hosts with the same options."
                        .formatted(
                                directory,
                                owners.values().stream()
                                        .distinct()
                                        .map(it ->
                                                it.text().strip() + " on " + hostsWith(it, owners))
                                        .collect(joining(", but to "))));
    }

    private Map<NodeName, Reply> run(Call trial, List<NodeName> on) {
        return replies.computeIfAbsent(trial, _ -> hosts.attempt(on, trial));
    }

    /// Describes the first error, with all hosts that have it.
    private static Optional<String> failure(Map<NodeName, Reply> replies, String what) {
        return replies.values().stream()
                .filter(Reply::isError)
                .findFirst()
                .map(first ->
                        "%s on %s (%s)."
                                .formatted(
                                        what,
                                        hostsWith(first, replies),
                                        first.text().strip().replace("\n", "; ")));
    }

    private static String hostsWith(Reply reply, Map<NodeName, Reply> replies) {
        return NameList.and(
                replies.keySet().stream().filter(it -> reply.equals(replies.get(it))).toList());
    }
}

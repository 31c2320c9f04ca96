package io.systole.cli.vm;

import io.systole.cli.access.ClusterCommand;
import io.systole.cli.access.RemoteAccess;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.control.definition.DomainHosts;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Outcome;
import io.systole.control.definition.DomainHosts.Reply;
import io.systole.control.edit.CibValues;
import io.systole.control.execution.OperatedCluster;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/// Sends the file and hypervisor calls of `systole add` and `systole edit` to the hosts, in parallel, and turns errors into a
/// [Failure]. Each online cluster node must answer; offline hosts and remote nodes are used only if they answer.
final class TargetHosts {
    static final List<String> EXIT_CODES =
            List.of(
                    " 0:done; with --plan: there is nothing to change",
                    " 1:a file could not be written, or the cluster refused the change",
                    "10:with --plan: something would change, without an outage",
                    "11:something would be interrupted, and --yes is missing",
                    "12:the cluster can't run the VM as it is, for example on a local disk",
                    "64:invalid usage, or the name is taken",
                    "66:there is no such domain, VM or file",
                    "69:a host does not answer, or this is not a host of the cluster",
                    "75:timed out while still in progress",
                    "77:not root",
                    "78:the definition is invalid");

    private static final String UNCHANGED = "Nothing has been changed.";

    final OperatedCluster cluster;

    /// The host on which the command runs or, if that is not known, the first host of the cluster.
    final NodeName here;

    private final DomainHosts domainHosts;
    private final List<NodeName> answering;

    private TargetHosts(OperatedCluster cluster, DomainHosts domainHosts) {
        this.cluster = cluster;
        this.domainHosts = domainHosts;
        this.answering = new ArrayList<>(cluster.snapshot().hosts());
        this.here =
                cluster.cluster()
                        .thisHost()
                        .orElse(Optional.empty())
                        .orElseGet(answering::getFirst);
    }

    static TargetHosts of(ClusterCommand command) {
        String name = "`systole %s`".formatted(command.command().name());
        var notHere =
                new Failure(
                        Failure.UNAVAILABLE,
                        name
                                + " copies files, so it needs a real host: run it as root on a host of the cluster, without --server or SYSTOLE_SERVER.");
        if (command.access() instanceof RemoteAccess) throw notHere;
        OperatedCluster cluster = command.connect();
        DomainHosts domainHosts = cluster.cluster().domainHosts().orElseThrow(() -> notHere);
        if (!domainHosts.isAllowed())
            throw new Failure(
                    Failure.NOT_ALLOWED,
                    "Only root may use %s, because it writes files on all hosts.".formatted(name));
        // Until this host has joined, all hosts seem offline and all VMs stopped.
        if (!CibValues.isAnyHostOnline(cluster.document()))
            throw new Failure(
                    Failure.UNAVAILABLE, "Try again when this host has joined the cluster.");
        return new TargetHosts(cluster, domainHosts);
    }

    List<NodeName> answering() {
        return List.copyOf(answering);
    }

    List<NodeName> online() {
        return answering.stream().filter(it -> CibValues.isOnline(cluster.document(), it)).toList();
    }

    /// Sends a command's first call to all hosts. Hosts that don't answer are left out of [#answering] from then on.
    Map<NodeName, Reply> survey(Call call) {
        var replies = new LinkedHashMap<NodeName, Reply>();
        inParallel(answering, _ -> List.of(call))
                .forEach((host, all) -> {
                    boolean isNeeded =
                            CibValues.isOnline(cluster.document(), host)
                                    && !CibValues.isRemote(cluster.document(), host);
                    if (!all.getFirst().isError()) replies.put(host, all.getFirst());
                    else if (isNeeded) throw failure(host, call, all.getFirst(), UNCHANGED);
                });
        answering.retainAll(replies.keySet());
        return replies;
    }

    /// Returns the hosts that have not answered.
    List<NodeName> unreachable() {
        return cluster.snapshot().hosts().stream().filter(it -> !answering.contains(it)).toList();
    }

    /// Returns a warning if a host has not answered.
    Stream<String> unreachableWarning() {
        List<NodeName> others = unreachable();
        return others.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        "Warning: no copy for %s (no answer). A host fetches it when it is back, and starts the VM only then."
                                .formatted(NameList.and(others)));
    }

    /// Sends one call and returns the reply, even an error. It throws only if the host is unreachable.
    Reply attempt(NodeName host, Call call) {
        Reply reply = domainHosts.execute(host, List.of(call)).getFirst();
        if (reply.outcome() == Outcome.UNREACHABLE) throw failure(host, call, reply, UNCHANGED);
        return reply;
    }

    /// Like [#attempt(NodeName, Call)], for several hosts at once.
    Map<NodeName, Reply> attempt(List<NodeName> hosts, Call call) {
        var replies = new LinkedHashMap<NodeName, Reply>();
        inParallel(hosts, _ -> List.of(call))
                .forEach((host, all) -> {
                    if (all.getFirst().outcome() == Outcome.UNREACHABLE)
                        throw failure(host, call, all.getFirst(), UNCHANGED);
                    replies.put(host, all.getFirst());
                });
        return replies;
    }

    /// Sends the calls and returns the replies by host and call. Each reply is `OK` or `ABSENT`; an error throws a [Failure].
    Map<NodeName, Map<Call, Reply>> read(
            List<NodeName> hosts, Function<NodeName, List<Call>> calls) {
        return ask(hosts, calls, UNCHANGED);
    }

    /// Sends calls that change the hosts. An error throws a [Failure].
    ///
    /// @param remedy the sentence that follows an error
    void change(Map<NodeName, List<Call>> calls, String remedy) {
        ask(List.copyOf(calls.keySet()), it -> calls.getOrDefault(it, List.of()), remedy);
    }

    private Map<NodeName, Map<Call, Reply>> ask(
            List<NodeName> hosts, Function<NodeName, List<Call>> calls, String remedy) {
        var replies = new LinkedHashMap<NodeName, Map<Call, Reply>>();
        inParallel(hosts, calls)
                .forEach((host, all) -> {
                    var own = new LinkedHashMap<Call, Reply>();
                    List<Call> asked = calls.apply(host);
                    for (int i = 0; i < all.size(); i++) {
                        if (all.get(i).isError())
                            throw failure(host, asked.get(i), all.get(i), remedy);
                        own.put(asked.get(i), all.get(i));
                    }
                    replies.put(host, own);
                });
        return replies;
    }

    /// Looks up one reply in the result of [#read]. A call that was not sent counts as `ABSENT`.
    static Reply reply(Map<NodeName, Map<Call, Reply>> replies, NodeName host, Call call) {
        return replies.getOrDefault(host, Map.of())
                .getOrDefault(call, new Reply(Outcome.ABSENT, ""));
    }

    private Map<NodeName, List<Reply>> inParallel(
            List<NodeName> hosts, Function<NodeName, List<Call>> calls) {
        var asked = new LinkedHashMap<NodeName, CompletableFuture<List<Reply>>>();
        for (NodeName host : hosts) {
            List<Call> own = calls.apply(host);
            if (!own.isEmpty())
                asked.put(
                        host,
                        CompletableFuture.supplyAsync(
                                () -> domainHosts.execute(host, own), Thread::startVirtualThread));
        }
        var replies = new LinkedHashMap<NodeName, List<Reply>>();
        asked.forEach((host, future) -> replies.put(host, future.join()));
        return replies;
    }

    private static Failure failure(NodeName host, Call call, Reply reply, String remedy) {
        String error = reply.text().strip().replace("\n", "; ");
        if (reply.outcome() == Outcome.UNREACHABLE && error.startsWith(Reply.LATE))
            return new Failure(
                    Failure.UNAVAILABLE,
                    "%s gives %s. It may be overloaded, or its libvirt or a mount may hang. See: systole status\n%s"
                            .formatted(host, error, remedy));
        if (reply.outcome() == Outcome.UNREACHABLE)
            return new Failure(
                    Failure.UNAVAILABLE,
                    "%1$s can't be reached (%2$s). `ssh %1$s true` must work for root without a prompt.\n%3$s"
                            .formatted(host, error, remedy));
        String what =
                switch (call.verb()) {
                    case LIST -> "The hypervisor can't be asked";
                    case DUMP, DUMP_LIVE, READ, READ_COPY, LOCATE, VALIDATE ->
                            call.subject() + " can't be read";
                    case CHECK -> call.subject() + " can't be checked";
                    case WRITE -> call.subject() + " can't be written";
                    case SAVE_STATE -> "The state of %s can't be saved".formatted(call.subject());
                    case RESET_STATE -> "The saved %s can't be given up".formatted(call.subject());
                    case TRY_STATE_DIRECTORY -> call.subject() + " can't be used";
                    case TRY_HOOK, INSTALL_HOOK -> "libvirt's hook can't be installed";
                    case REDEFINE, UNDEFINE ->
                            "libvirt's own definition of %s can't be replaced"
                                    .formatted(call.subject());
                    case DISABLE_AUTOSTART ->
                            "The autostart of %s can't be switched off".formatted(call.subject());
                };
        return new Failure(
                ExitCodes.FAILED, "%s on %s (%s).\n%s".formatted(what, host, error, remedy));
    }
}

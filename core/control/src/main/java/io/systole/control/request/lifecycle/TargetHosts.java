package io.systole.control.request.lifecycle;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Outcome;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Sends the file and hypervisor calls of `systole add` and `systole edit` to the hosts, in parallel, and turns errors into a
/// [VmFailure]. Each online cluster node must answer; offline hosts and remote nodes are used only if they answer.
public final class TargetHosts {
    private static final String UNCHANGED = "Nothing has been changed.";

    public final OperatedCluster cluster;

    /// The host on which the command runs or, if that is not known, the first host of the cluster.
    final NodeName here;

    private final DomainHosts domainHosts;
    private final List<NodeName> answering;

    public TargetHosts(OperatedCluster cluster, DomainHosts domainHosts) {
        // Until this host has joined, all hosts seem offline and all VMs stopped.
        if (!CibValues.isAnyHostOnline(cluster.document()))
            throw new VmFailure(
                    VmFailure.Kind.UNREACHABLE, "Try again when this host has joined the cluster.");
        this.cluster = cluster;
        this.domainHosts = domainHosts;
        this.answering = new ArrayList<>(cluster.snapshot().hosts());
        this.here =
                cluster.cluster()
                        .thisHost()
                        .orElse(Optional.empty())
                        .orElseGet(answering::getFirst);
    }

    /// Returns the VMs that have a definition.
    public List<Guest> guests() {
        return PrecheckPolicy.defined(cluster.snapshot(), here);
    }

    /// Has a host switch to Systole's scheduler, and returns what it has printed.
    ///
    /// @param option `--plan`, `--yes`, or empty
    public String useSystole(NodeName host, String option) {
        var call = new Call(Verb.USE_SYSTOLE, option);
        Reply reply = domainHosts.execute(host, List.of(call)).getFirst();
        if (reply.outcome() == Outcome.ABSENT)
            throw new VmFailure(
                    VmFailure.Kind.UNREACHABLE,
                    "Install Systole's package on %s first. %s".formatted(host, UNCHANGED));
        if (reply.isError()) throw failure(host, call, reply, "Repeat the command to continue.");
        return reply.text().strip();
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

    /// Sends several calls to a host and returns the replies, whatever they are.
    List<Reply> attemptAll(NodeName host, List<Call> calls) {
        return domainHosts.execute(host, calls);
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

    /// Sends the calls and returns the replies by host and call. Each reply is `OK` or `ABSENT`; an error throws a [VmFailure].
    Map<NodeName, Map<Call, Reply>> read(
            List<NodeName> hosts, Function<NodeName, List<Call>> calls) {
        return ask(hosts, calls, UNCHANGED);
    }

    /// Sends calls that change the hosts. An error throws a [VmFailure].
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
        var asked = new LinkedHashMap<NodeName, List<Call>>();
        hosts.forEach(it -> asked.put(it, calls.apply(it)));
        asked.values().removeIf(List::isEmpty);
        return domainHosts.executeAll(asked);
    }

    private static VmFailure failure(NodeName host, Call call, Reply reply, String remedy) {
        String error = reply.text().strip().replace("\n", "; ");
        if (reply.outcome() == Outcome.UNREACHABLE && error.startsWith(Reply.LATE))
            return new VmFailure(
                    VmFailure.Kind.UNREACHABLE,
                    "%s gives %s. It may be overloaded, or its libvirt or a mount may hang. See: systole status\n%s"
                            .formatted(host, error, remedy));
        if (reply.outcome() == Outcome.UNREACHABLE)
            return new VmFailure(
                    VmFailure.Kind.UNREACHABLE,
                    "%1$s can't be reached (%2$s). `ssh %1$s true` must work for root without a prompt.\n%3$s"
                            .formatted(host, error, remedy));
        String what =
                switch (call.verb()) {
                    case LIST -> "The hypervisor can't be asked";
                    case DUMP, DUMP_LIVE, READ, READ_COPY, LOCATE, VALIDATE ->
                            call.subject() + " can't be read";
                    case USE_SYSTOLE -> "The scheduler can't be switched";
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
        return new VmFailure(
                VmFailure.Kind.FAILED, "%s on %s (%s).\n%s".formatted(what, host, error, remedy));
    }
}

package io.systole.control.cluster.quorum;

import io.systole.model.NodeName;
import java.util.Collection;
import java.util.List;

/// The quorum votes of a cluster, as Corosync reports them.
///
/// @param hosts      the present members, whether or not Pacemaker runs there
/// @param device     the votes of the quorum device; 0 without one
/// @param expected   all votes, with those that are missing
/// @param needed     for the quorum; 1 with `two_node`
/// @param waitForAll a host that starts has no quorum before it has seen all others
/// @param tieBreaker exactly half of the votes may be a quorum, depending on which hosts have them
public record Votes(
        List<Voter> hosts,
        int device,
        int expected,
        int needed,
        boolean waitForAll,
        boolean tieBreaker) {

    /// @param hasDevice whether the quorum device votes for this host
    public record Voter(NodeName host, int votes, boolean hasDevice) {}

    public Votes {
        hosts = List.copyOf(hosts);
    }

    /// Returns whether no vote is missing, and none depends on a quorum device.
    public boolean areAllFromMembers() {
        return device == 0 && expected == hosts.stream().mapToInt(Voter::votes).sum();
    }

    /// Returns a configuration with one vote for each host, and `two_node` for two hosts.
    public static Votes oneEach(List<NodeName> members, int configured) {
        return new Votes(
                members.stream()
                        .map(host -> new Voter(host, /* votes= */ 1, /* hasDevice= */ false))
                        .toList(),
                /* device= */ 0,
                /* expected= */ configured,
                /* needed= */ configured <= 2 ? 1 : configured / 2 + 1,
                /* waitForAll= */ false,
                /* tieBreaker= */ false);
    }

    public boolean has(NodeName host) {
        return hosts.stream().anyMatch(voter -> voter.host().equals(host));
    }

    public Votes without(Collection<NodeName> gone) {
        return new Votes(
                hosts.stream().filter(voter -> !gone.contains(voter.host())).toList(),
                device,
                expected,
                needed,
                waitForAll,
                tieBreaker);
    }

    /// Returns the votes of these members. One that has none so far gets one.
    public Votes of(List<NodeName> members) {
        boolean hasDevice = hosts.stream().allMatch(Voter::hasDevice);
        List<Voter> voters =
                members.stream()
                        .map(host ->
                                hosts.stream()
                                        .filter(it -> it.host().equals(host))
                                        .findFirst()
                                        .orElse(new Voter(host, /* votes= */ 1, hasDevice)))
                        .toList();
        return new Votes(voters, device, expected, needed, waitForAll, tieBreaker);
    }

    /// Returns the number of present votes. The quorum device counts only if it votes for every host, because each host computes
    /// the quorum for itself.
    public int total() {
        boolean hasDevice = !hosts.isEmpty() && hosts.stream().allMatch(Voter::hasDevice);
        return hosts.stream().mapToInt(Voter::votes).sum() + (hasDevice ? device : 0);
    }

    public boolean isTwoNode() {
        return needed == 1 && expected > 1;
    }

    public boolean isQuorum() {
        return total() >= needed;
    }

    /// Returns whether exactly half of the votes are present, so that the tie breaker decides.
    public boolean isTie() {
        return tieBreaker && !isQuorum() && 2 * total() == expected;
    }
}

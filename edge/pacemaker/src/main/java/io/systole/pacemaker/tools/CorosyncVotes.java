package io.systole.pacemaker.tools;

import io.systole.control.cluster.quorum.Votes;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the quorum votes of the hosts and of the quorum device with `corosync-quorumtool`.
public final class CorosyncVotes {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /// `-i` prints addresses, because looking up names may take long.
    private static final List<String> COMMAND = List.of("corosync-quorumtool", "-s", "-i");

    /// `2  1  A,V,NMW 10.0.0.2`: id, votes, and what the quorum device does for this member. The device itself has the id 0.
    private static final Pattern MEMBER = Pattern.compile("(?m)^ *(\\d+) +(\\d{1,9}) +(\\S+)");

    private CorosyncVotes() {}

    /// @param ids the hosts' node ids in the CIB, which are also Corosync's
    public static Optional<Votes> ask(Programs programs, Map<NodeName, String> ids) {
        // Pacemaker gives the group haclient access to Corosync, but Corosync checks only a
        // process's primary group. So the second attempt switches to haclient with `sg`.
        return ask(programs, COMMAND, ids)
                .or(() ->
                        ask(
                                programs,
                                List.of(
                                        "sg",
                                        "haclient",
                                        "-c",
                                        "PATH=$PATH:/usr/sbin " + String.join(" ", COMMAND)),
                                ids));
    }

    private static Optional<Votes> ask(
            Programs programs, List<String> command, Map<NodeName, String> ids) {
        try {
            return read(programs.run(LIMIT, command).output(), ids);
        } catch (ToolException unknown) {
            return Optional.empty();
        }
    }

    private static Optional<Votes> read(String text, Map<NodeName, String> ids) {
        var names = new HashMap<String, NodeName>();
        ids.forEach((host, id) -> names.put(id, host));
        var voters = new ArrayList<Votes.Voter>();
        int device = 0;
        for (var member : MEMBER.matcher(text).results().toList()) {
            int votes = Integer.parseInt(member.group(2));
            NodeName host = names.get(member.group(1));
            if (member.group(1).equals("0")) device = votes;
            // An unknown member might be the very host that the caller is interested in.
            else if (host == null) return Optional.empty();
            // `A,V` means that the quorum device is alive and votes for this member.
            else voters.add(new Votes.Voter(host, votes, member.group(3).startsWith("A,V,")));
        }
        Optional<Integer> expected = figure(text, "Expected votes");
        Optional<Integer> needed = figure(text, "Quorum");
        if (voters.isEmpty() || expected.isEmpty() || needed.isEmpty()) return Optional.empty();
        return Optional.of(
                new Votes(
                        voters,
                        device,
                        expected.get(),
                        needed.get(),
                        text.contains("WaitForAll"),
                        text.contains("AutoTieBreaker")));
    }

    private static Optional<Integer> figure(String text, String name) {
        return Pattern.compile("(?m)^" + name + ": +(\\d{1,9})")
                .matcher(text)
                .results()
                .map(it -> Integer.valueOf(it.group(1)))
                .findFirst();
    }
}

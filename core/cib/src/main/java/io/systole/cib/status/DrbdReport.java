package io.systole.cib.status;

import io.systole.model.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state of one DRBD resource on one host. `systoled` keeps those of its host in a transient attribute:
/// `r0 current connected stonith 0,1 -|r1 current connected resource 2 kvm3 ahead`.
///
/// @param resource DRBD's name for it
/// @param minors the numbers of its devices
/// @param lostPeers the peers that it does not reach although it is connected to another
/// @param isAhead whether it has writes that none of the peers it has lost has received
public record DrbdReport(
        String resource,
        Disk disk,
        Link link,
        Fencing fencing,
        List<String> minors,
        List<String> lostPeers,
        boolean isAhead) {
    public static final String ATTRIBUTE = "#systole-drbd";
    private static final String AHEAD = "ahead";

    /// The states of a volume, the worst last.
    public enum Disk {
        /// The host has no disk by design.
        CLIENT,
        /// As far as this host knows.
        CURRENT,
        BEHIND,
        /// It acknowledges no writes, and the hosts with the quorum go on without it.
        INQUORATE,
        FAILED
    }

    public enum Link {
        CONNECTED,
        CONNECTING,
        /// DRBD has given up, as after a split brain or `drbdadm disconnect`.
        STANDALONE
    }

    /// What keeps the copies from diverging when the link fails.
    public enum Fencing {
        NONE,
        /// A handler forbids the promotion of the peer, while writes go on.
        RESOURCE,
        /// The same, and writes wait for the handler.
        STONITH,
        QUORUM,
        /// The handler of DRBD 8.4 under DRBD 9. It always fails, so writes may wait for ever.
        BROKEN,
        UNKNOWN
    }

    /// DRBD's names of hosts may have a domain where Pacemaker's have none, or the reverse.
    public boolean reaches(NodeName host) {
        return link == Link.CONNECTED
                && lostPeers.stream()
                        .noneMatch(it -> shortName(it).equalsIgnoreCase(shortName(host.value())));
    }

    private static String shortName(String host) {
        return host.split("\\.", 2)[0];
    }

    public static String format(List<DrbdReport> reports) {
        return reports.stream()
                .map(it ->
                        String.join(
                                        " ",
                                        it.resource,
                                        word(it.disk),
                                        word(it.link),
                                        word(it.fencing),
                                        word(it.minors),
                                        word(it.lostPeers))
                                + (it.isAhead ? " " + AHEAD : ""))
                .collect(Collectors.joining("|"));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String word(List<String> list) {
        return list.isEmpty() ? "-" : String.join(",", list);
    }

    /// Returns the reports by resource. Skips unknown entries, because a later version may have written them.
    public static Map<String, DrbdReport> parse(String value) {
        var reports = new LinkedHashMap<String, DrbdReport>();
        for (String entry : value.split("\\|", -1)) {
            String[] words = entry.split(" ", -1);
            if (words.length < 6) continue;
            Optional<Disk> disk = constant(Disk.values(), words[1]);
            Optional<Link> link = constant(Link.values(), words[2]);
            if (disk.isPresent() && link.isPresent())
                reports.put(
                        words[0],
                        new DrbdReport(
                                words[0],
                                disk.get(),
                                link.get(),
                                constant(Fencing.values(), words[3]).orElse(Fencing.UNKNOWN),
                                list(words[4]),
                                list(words[5]),
                                words.length > 6 && words[6].equals(AHEAD)));
        }
        return reports;
    }

    private static <E extends Enum<E>> Optional<E> constant(E[] all, String word) {
        return Stream.of(all).filter(it -> word(it).equals(word)).findFirst();
    }

    private static List<String> list(String word) {
        return word.equals("-") ? List.of() : List.of(word.split(","));
    }
}

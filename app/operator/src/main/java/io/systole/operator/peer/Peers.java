package io.systole.operator.peer;

import io.systole.control.cluster.report.ReportType;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.security.GeneralSecurityException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Announces this `systoled` to the other hosts, and finds their daemons. Each daemon publishes `ADDRESS FINGERPRINT` in a node
/// attribute. Pacemaker logs the value, so it must hold no secret.
public final class Peers {
    private static final ReportType<Peer> TYPE =
            new ReportType<>("systoled", Peers::read, it -> it.address() + " " + it.fingerprint());

    /// The address of a daemon that sends requests but can't be reached itself.
    private static final String UNREACHABLE = "-";

    private final PacemakerTools tools;

    public Peers(PacemakerTools tools) {
        this.tools = tools;
    }

    /// Publishes this daemon's identity, which lasts until Pacemaker stops on this host.
    public void announce(Identity self) throws ToolException, GeneralSecurityException {
        tools.publish(
                TYPE,
                new Peer(self.address().orElse(UNREACHABLE), self.certificate().fingerprint()));
    }

    /// Returns the reachable daemons of the other hosts.
    public Map<NodeName, Peer> others(NodeName thisHost) throws ToolException {
        var others = new TreeMap<NodeName, Peer>(Comparator.comparing(NodeName::value));
        others.putAll(tools.reports(TYPE));
        others.entrySet()
                .removeIf(it ->
                        thisHost.isSame(it.getKey().value())
                                || it.getValue().address().equals(UNREACHABLE));
        return others;
    }

    /// Returns whether a host of the cluster has published this fingerprint.
    boolean knows(String fingerprint) throws ToolException {
        return tools.reports(TYPE).values().stream()
                .anyMatch(peer -> peer.fingerprint().equals(fingerprint));
    }

    /// Parses an announcement. Returns empty for an unknown format, which another version may have written.
    private static Optional<Peer> read(NodeName host, String text) {
        String[] words = text.split(" ", -1);
        if (words.length != 2) return Optional.empty();
        // A daemon may publish only `:PORT`, and is then reached by the name of its host.
        String address = words[0].startsWith(":") ? host + words[0] : words[0];
        return Optional.of(new Peer(address, words[1]));
    }
}

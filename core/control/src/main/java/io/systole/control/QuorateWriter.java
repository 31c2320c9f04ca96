package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.control.cluster.quorum.QuorumLoss;
import io.systole.control.cluster.view.Snapshot;
import java.io.IOException;

/// Changes the configuration for a task that runs on all hosts. It needs the quorum, because after a network split the
/// configuration with the most changes replaces the other.
public record QuorateWriter(CibStore cluster) {
    /// Returns false if the configuration has changed meanwhile. The task then decides anew.
    ///
    /// @param what names the change in an error
    public boolean commit(Snapshot basis, Element changed, String what) throws IOException {
        if (!basis.cib().hasQuorum() && basis.quorumLoss() != QuorumLoss.IGNORE)
            throw new IOException(what + " needs the quorum");
        ClusterReply reply = cluster.change(basis.document(), changed);
        if (reply instanceof ClusterReply.Refused(var reason))
            throw new IOException(what + " was refused: " + reason);
        return reply.equals(ClusterReply.accepted());
    }
}

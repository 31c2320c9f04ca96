package io.systole.scheduler.facts.status;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.status.NodeState;
import io.systole.cib.status.StateOrigin;

/// Recognizes a peer that Pacemaker has recorded as switched off without knowing it.
///
/// For example, xen1 starts, sees xen2 in Corosync, and loses it before any join. Its new CIB has no status, so it records xen2 as
/// down, although the VMs still run there. Other nodes that are down look different: after a shutdown a node keeps its `lrm`
/// section, and after a fencing the other nodes have histories, or its state names the fencing as its origin.
final class ForgottenPeers {
    private ForgottenPeers() {}

    /// @param state of a cluster node that counts as cleanly offline
    static boolean includes(Cib cib, NodeState state) {
        return cib.status().nodes().stream().allMatch(it -> it.resources().isEmpty())
                && cib.root()
                        .children("status")
                        .flatMap(it -> it.children("node_state"))
                        .filter(it -> it.attribute("id").equals(state.id()))
                        .anyMatch(ForgottenPeers::isBlank);
    }

    private static boolean isBlank(Element state) {
        return state.child("lrm").isEmpty() && StateOrigin.of(state) == StateOrigin.MEMBERSHIP;
    }
}

package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.view.FenceDevices;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.List;

/// Access to Pacemaker's fencer: fences hosts, and reports the fencing history and the devices.
public interface Fencer {
    /// Cuts the power of a host at once, with all that runs there. A live cluster returns when that is done.
    ClusterReply fence(NodeName host, FenceAction action);

    /// Fences a host, but waits at most `timeout`. The fencing then continues, and [#fencings] reports its result.
    default ClusterReply fence(NodeName host, FenceAction action, Duration timeout) {
        return fence(host, action);
    }

    /// Confirms that a lost host is powered off, so that its resources are started elsewhere.
    ClusterReply confirmOff(NodeName host);

    /// Returns the fencing history, the latest first. The cluster forgets it when all hosts are restarted.
    Reported<List<PastFencing>> fencings();

    /// Returns the fence devices that can reach a host. A live cluster leaves out those that this host may not use.
    ///
    /// @param document the CIB, for a cluster that has no fencer to ask
    default Reported<List<String>> fenceDevices(NodeName host, Element document) {
        return new Reported.Known<>(FenceDevices.reaching(document, host));
    }
}

package io.systole.control.status;

import io.systole.model.NodeName;
import java.util.List;

/// What would follow if a host were lost now.
sealed interface HostLoss {
    NodeName host();

    record Survived(NodeName host) implements HostLoss {}

    /// The quorum holds and the host can be fenced, but the scheduler was not asked.
    record Untried(NodeName host) implements HostLoss {}

    record NoQuorum(NodeName host) implements HostLoss {}

    record NotFenced(NodeName host, HostFencing.FencingTrouble trouble) implements HostLoss {}

    record StayDown(NodeName host, List<String> resources) implements HostLoss {}

    /// They run elsewhere, and would be stopped for what is lost. All that is lost runs again.
    record GiveWay(NodeName host, List<String> resources) implements HostLoss {}

    record NoPrimary(NodeName host, List<String> resources) implements HostLoss {}

    record Overfilled(NodeName host, long wanted, long free) implements HostLoss {}
}

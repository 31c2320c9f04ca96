package io.systole.control.status;

import io.systole.model.NodeName;
import java.util.List;

/// The predicted outcome of losing one host now. [HostLosses] computes it.
sealed interface HostLoss {
    NodeName host();

    record Survived(NodeName host) implements HostLoss {}

    /// The quorum holds and the host can be fenced, but the loss was not simulated.
    record Untried(NodeName host) implements HostLoss {}

    record NoQuorum(NodeName host) implements HostLoss {}

    record NotFenced(NodeName host, HostFencing.FencingTrouble trouble) implements HostLoss {}

    record StayDown(NodeName host, List<String> resources) implements HostLoss {}

    /// All resources of the lost host would be recovered, but `resources` would be stopped on other hosts to make room.
    record GiveWay(NodeName host, List<String> resources) implements HostLoss {}

    record NoPrimary(NodeName host, List<String> resources) implements HostLoss {}

    record Overfilled(NodeName host, long wanted, long free) implements HostLoss {}
}

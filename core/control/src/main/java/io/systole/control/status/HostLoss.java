package io.systole.control.status;

import io.systole.model.NodeName;
import io.systole.scheduler.hostfact.MemoryShortfall;
import java.util.List;

/// The predicted outcome of losing one host now. [HostLosses] computes it.
sealed interface HostLoss {
    NodeName host();

    /// All resources would be recovered.
    record Survived(NodeName host) implements HostLoss {}

    /// The quorum holds and the host can be fenced, but the loss was not simulated.
    record Untried(NodeName host) implements HostLoss {}

    /// The other hosts would lose the quorum, or SBD would reset them.
    record NoQuorum(NodeName host) implements HostLoss {}

    /// The host can't be fenced, so nothing would be recovered.
    record NotFenced(NodeName host, HostFencing.FencingTrouble trouble) implements HostLoss {}

    /// The `resources` would not start on another host.
    record StayDown(NodeName host, List<String> resources) implements HostLoss {}

    /// All resources of the lost host would be recovered, but `resources` would be stopped on other hosts to make room.
    record GiveWay(NodeName host, List<String> resources) implements HostLoss {}

    /// The `resources` would be left without a promoted instance.
    record NoPrimary(NodeName host, List<String> resources) implements HostLoss {}

    /// All VMs would start, but some on hosts whose measured memory is too small.
    record LacksMemory(NodeName host, List<MemoryShortfall> overfills) implements HostLoss {}

    /// The host's VMs need `wanted` MB, but the other hosts have only `free` MB.
    record Overfilled(NodeName host, long wanted, long free) implements HostLoss {}
}

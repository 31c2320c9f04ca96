package io.systole.pacemaker.handover;

import io.systole.control.assessment.risk.UnfinishedExchange;
import io.systole.model.Policy;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The scheduler of each host, the policy and any unfinished exchange, as `systole scheduler status` shows them.
///
/// @param policy the cluster option `scheduling-policy`, which only Systole reads
public record SchedulerStatus(
        List<HostScheduler> hosts, Policy policy, Optional<UnfinishedExchange> exchange) {
    public SchedulerStatus {
        hosts = List.copyOf(hosts);
    }

    /// Returns the DC, or empty during an election.
    public Optional<HostScheduler> dc() {
        return hosts.stream().filter(HostScheduler::isDc).findFirst();
    }

    public Optional<HostScheduler> host(String name) {
        return hosts.stream().filter(host -> host.host().equals(name)).findFirst();
    }

    /// Returns the online hosts that run Pacemaker's own scheduler, in the order of their exchange: the DC last.
    public List<String> stockHosts() {
        return names(RunningScheduler.Stock.class);
    }

    /// Returns the online hosts that run Systole, the DC last.
    List<String> systoleHosts() {
        return names(RunningScheduler.Systole.class);
    }

    /// Returns the offline hosts, whose scheduler is unknown.
    public List<String> offlineHosts() {
        return names(RunningScheduler.Unknown.class);
    }

    private List<String> names(Class<? extends RunningScheduler> kind) {
        return hosts.stream()
                .filter(host -> kind.isInstance(host.scheduler()))
                .sorted(Comparator.comparing(HostScheduler::isDc))
                .map(HostScheduler::host)
                .toList();
    }
}

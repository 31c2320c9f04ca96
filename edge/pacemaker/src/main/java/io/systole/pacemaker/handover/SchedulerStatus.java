package io.systole.pacemaker.handover;

import io.systole.control.diagnosis.UnfinishedExchange;
import io.systole.model.Policy;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The schedulers of all hosts.
///
/// @param policy what the cluster option `scheduling-policy` says; only Systole reads it
public record SchedulerStatus(
        List<HostScheduler> hosts, Policy policy, Optional<UnfinishedExchange> exchange) {
    public SchedulerStatus {
        hosts = List.copyOf(hosts);
    }

    /// The host whose scheduler decides at present; none while the cluster elects one.
    public Optional<HostScheduler> dc() {
        return hosts.stream().filter(HostScheduler::isDc).findFirst();
    }

    public Optional<HostScheduler> host(String name) {
        return hosts.stream().filter(host -> host.host().equals(name)).findFirst();
    }

    /// Hosts that are online, and on which Pacemaker's own scheduler runs, in the order of their exchange: the DC last.
    public List<String> stockHosts() {
        return names(RunningScheduler.Stock.class);
    }

    /// The same for Systole.
    List<String> systoleHosts() {
        return names(RunningScheduler.Systole.class);
    }

    /// Hosts that are offline: which scheduler they will have is not known.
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

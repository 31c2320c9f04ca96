package io.systole.hosts.chaos;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.machine.PowerSwitch.Fencing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks what must follow an outage: the guest's dependants boot after it, and no migration goes before its start.
final class RecoveryJudge {
    private final List<Outage> outages;
    private final List<Operation> operations;
    private final List<Fencing> fencings;

    RecoveryJudge(Cluster cluster, List<Outage> outages) {
        this.outages = outages;
        operations = cluster.operations();
        fencings = cluster.power().fencings();
    }

    List<String> findings() {
        var findings = new ArrayList<String>();
        for (Outage outage : outages) {
            Instant start = startThatEnded(outage);
            ChaosCluster.NEEDS.forEach((dependant, needed) -> {
                if (needed.contains(outage.guest()) && !hasBootedAfter(dependant, start))
                    findings.add("%s, but %s did not boot after it".formatted(outage, dependant));
            });
            migrationBefore(start, outage)
                    .ifPresent(it -> findings.add("%s, and waited for %s".formatted(outage, it)));
        }
        return findings;
    }

    private Instant startThatEnded(Outage outage) {
        return begun("start", outage.from(), outage.until()).stream()
                .filter(operation -> operation.resource().equals(outage.guest()))
                .map(Operation::at)
                .max(Instant::compareTo)
                .orElse(outage.until());
    }

    private boolean hasBootedAfter(String guest, Instant time) {
        return outages.stream()
                .anyMatch(it -> it.guest().equals(guest) && startThatEnded(it).isAfter(time));
    }

    /// Only from the fencing on is it sure that the cluster knows of the outage.
    private Optional<Operation> migrationBefore(Instant start, Outage outage) {
        return fencings.stream()
                .filter(fencing -> fencing.host().equals(outage.host()))
                .filter(fencing -> !fencing.at().isBefore(outage.from()))
                .flatMap(fencing -> begun("migrate_to", fencing.at(), start).stream())
                .findFirst();
    }

    private List<Operation> begun(String action, Instant from, Instant until) {
        return operations.stream()
                .filter(operation -> operation.action().equals(action) && !operation.hasEnded())
                .filter(operation -> operation.at().isAfter(from) && operation.at().isBefore(until))
                .toList();
    }
}

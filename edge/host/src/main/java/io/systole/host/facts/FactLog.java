package io.systole.host.facts;

import io.systole.cib.status.HostFact;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Logs the changes of those [HostFact]s that need an operator: defects and stray guests.
final class FactLog {
    private final NodeName host;
    private final Consumer<String> log;
    private List<HostFact> logged = List.of();

    FactLog(NodeName host, Consumer<String> log) {
        this.host = host;
        this.log = log;
    }

    /// Logs a line for each new stray guest, but only one for all new defects: a new host may lack a thousand definitions.
    void update(List<HostFact> published) {
        List<HostFact> facts =
                published.stream()
                        .filter(it ->
                                it instanceof HostFact.Unfit || it instanceof HostFact.Running)
                        .toList();
        if (facts.equals(logged)) return;
        var known = Set.copyOf(logged);
        var problems = new ArrayList<MigrationProblem>();
        for (HostFact fact : facts)
            switch (fact) {
                case HostFact.Unfit it -> {
                    if (!known.contains(it)) problems.add(MigrationProblem.of(host, it));
                }
                case HostFact.Busy _, HostFact.Domain _ -> {}
                case HostFact.Running it -> {
                    if (logged.stream()
                            .noneMatch(old ->
                                    old instanceof HostFact.Running
                                            && old.resource().equals(it.resource())))
                        log.accept(
                                "%s runs here, and the cluster is told not to start it elsewhere. `systole status` has the next step."
                                        .formatted(it.resource()));
                }
            }
        if (!problems.isEmpty())
            log.accept(
                    problems.getFirst().sentence()
                            + " "
                            + problems.getFirst().advice()
                            + (problems.size() > 1
                                    ? " `systole doctor` shows %d more."
                                            .formatted(problems.size() - 1)
                                    : ""));
        if (facts.isEmpty()) log.accept("This host no longer reports a defect or a stray guest.");
        logged = facts;
    }
}

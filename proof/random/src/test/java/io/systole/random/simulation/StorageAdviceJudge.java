package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.risk.RiskKind;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.Behavior;
import io.systole.model.Commands;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.random.AdvisedShell;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.status.InterpretedStatus;
import io.systole.scheduler.order.verification.PlanVerifier;
import io.systole.simulated.SimulatedCluster;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// No advice of `doctor` lets a drain take a VM from its [TrueStorage], and its fix for missing constraints supplies them.
record StorageAdviceJudge(SimulatedCluster cluster, Consumer<String> broken) {
    /// Tries each fix on a copy, because the other judges rely on the settings. Only new constraints go into the cluster itself.
    void followAdvice() {
        var now =
                new Snapshot(
                        cluster.document(),
                        cluster.now(),
                        _ -> Policy.CONTINUITY,
                        cluster.reports());
        var view = ClusterView.withoutAdvice(now);
        if (!view.isSettled()
                || now.observe().primitives().stream().anyMatch(it -> it.failed() || !it.managed()))
            return;
        for (var finding :
                Assessment.thorough(view, ClusterStatus.of(now, view, Map.of()), cluster)
                        .findings()) {
            Optional<AdvisedShell> shell =
                    Optional.of(new AdvisedShell(cluster.document(), Policy.CONTINUITY));
            for (Commands step : finding.next().steps())
                shell =
                        shell.flatMap(it ->
                                Stream.of(step.pacemaker(), step.systole())
                                        .filter(line -> !line.isEmpty())
                                        .findFirst()
                                        .flatMap(it::run));
            Element advised = shell.map(AdvisedShell::cib).orElse(cluster.document());
            if (CibValues.hasSameConfiguration(advised, cluster.document())) continue;
            checkDrains(now.with(advised), finding.kind());
            if (finding.kind() == RiskKind.UNTIED_DISK
                    && TrueStorage.in(advised).keySet().containsAll(finding.subjects())) {
                if (now.with(advised).observe().storageUses().stream()
                        .anyMatch(it ->
                                finding.subjects().contains(it.user()) && !it.lacks().isEmpty()))
                    broken.accept(
                            "the advised constraints do not tie " + finding.subjects().getFirst());
                cluster.change(cluster.document(), advised);
            }
        }
    }

    private void checkDrains(Snapshot advised, RiskKind advice) {
        for (NodeName host :
                TrueStorage.in(advised.document()).keySet().stream()
                        .flatMap(it -> cluster.running().host(it).stream())
                        .distinct()
                        .toList()) {
            Schedule plan =
                    advised.with(CibValues.withAttribute(advised.document(), host, "standby", "on"))
                            .schedule();
            Situation truth =
                    InterpretedStatus.read(
                            Inventory.expand(
                                    CibReader.fromTree(
                                            TrueStorage.withAllConstraints(
                                                    plan.input().cib().root())),
                                    cluster.now(),
                                    Policy.CONTINUITY.without(Behavior.TIE_TO_STORAGE)));
            for (var harm :
                    PlanVerifier.violations(
                            truth, Constraints.resolve(truth.inventory(), truth), plan.graph()))
                broken.accept(
                        "after the fix for %s, a drain does harm: %s"
                                .formatted(advice.id(), harm.words()));
        }
    }
}

package io.systole.control.cluster.view;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.transition.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The healthy live migrations that are under way in a cluster, as a risk under Pacemaker's rules.
///
/// A migration has three steps: `migrate_to`, `migrate_from`, and a stop on the source. Each change of the CIB aborts the
/// transition: the running step ends, and the scheduler decides again. Pacemaker's rules then restart the VM unless they happen to
/// choose the same target, and may restart its dependants. The policy `continuity` always finishes the migration instead.
///
/// So a plan must start from [#finished], and a change must wait while it [#endangers] a resource.
public final class UnfinishedMigrations {
    private static final List<TaskName> STEPS =
            List.of(Task.MIGRATE_TO, Task.MIGRATE_FROM, Task.STOP);

    /// A change that would interrupt resources only because of the moment at which it is made.
    ///
    /// @param migration the migration to wait for
    public record Danger(RecordedMigration migration, List<String> interrupted) {
        /// Returns the cause, to be used within a sentence.
        public String cause() {
            return "%s is migrating to %s, and Pacemaker's scheduling rules would interrupt %s if the cluster were changed now"
                    .formatted(
                            migration.resource(),
                            migration.target(),
                            String.join(", ", interrupted));
        }

        /// Returns the cause and the next step, to be used within a sentence.
        public String refusal() {
            return cause() + ". Try again after `systole wait`";
        }
    }

    private final Snapshot cluster;
    private final OperationHistories histories;
    private final List<RecordedMigration> departures;

    public UnfinishedMigrations(Snapshot cluster) {
        this.cluster = cluster;
        this.histories = OperationHistories.of(cluster.document());
        this.departures = histories.migrations().stream().filter(this::isUnderWay).toList();
    }

    /// Returns the CIB as it will be when the migrations have succeeded. Under `continuity` it is unchanged, because plans
    /// finish the migrations by themselves.
    Element finished() {
        return departures.isEmpty() || cluster.policy() != Policy.PACEMAKER
                ? cluster.document()
                : after(STEPS.size(), cluster.document());
    }

    /// Returns the harm of writing the configuration of `changed` now, or at a later step of the migrations.
    public Optional<Danger> endangers(Element changed) {
        if (departures.isEmpty()) return Optional.empty();
        Element written =
                cluster.document()
                        .changingChild(
                                "configuration", old -> changed.child("configuration").orElse(old));
        // `continuity` finishes a migration after any change. But the policy in the CIB does not
        // prove that it decides, because Pacemaker's own scheduler ignores that option.
        if (departures.stream().allMatch(RecordedMigration::isPlannedByContinuity)
                && cluster.with(written).policy() != Policy.PACEMAKER) return Optional.empty();
        // Collect the outages if the change takes effect after the first or the second step. Those
        // that it would also cause after the last step are not due to its timing.
        var interrupted = new LinkedHashSet<String>();
        for (int steps = 1; steps < STEPS.size(); steps++)
            interrupted.addAll(outages(after(steps, written)));
        if (!interrupted.isEmpty())
            outages(after(STEPS.size(), written)).forEach(interrupted::remove);
        if (interrupted.isEmpty()) return Optional.empty();
        RecordedMigration awaited =
                departures.stream()
                        .filter(it -> interrupted.contains(it.resource()))
                        .findFirst()
                        .orElse(departures.getFirst());
        return Optional.of(new Danger(awaited, List.copyOf(interrupted)));
    }

    /// Returns the resources that Pacemaker's rules would interrupt in this CIB. The start of a migrating VM counts, too:
    /// those rules may pair its `migrate_to` with the `migrate_from` of an earlier migration, take the VM for stopped, and
    /// start a second copy.
    private List<String> outages(Element document) {
        Schedule plan = new Snapshot(document, cluster.now(), _ -> Policy.PACEMAKER).schedule();
        List<String> migrating = departures.stream().map(RecordedMigration::resource).toList();
        Stream<String> started =
                plan.graph().steps().stream()
                        .filter(step -> step.operation().equals(Task.START))
                        .flatMap(step -> step.resource().stream())
                        .map(Step.ResourceName::id)
                        .filter(migrating::contains);
        return Stream.concat(plan.impact().outages().stream().map(Outage::resource), started)
                .toList();
    }

    // ---- Which migrations are under way.

    /// Whether this is a `migrate_to` of a migration that has neither failed nor ended, between hosts that are online.
    private boolean isUnderWay(RecordedMigration it) {
        if (!it.isDeparture() || !it.namesBothNodes() || it.hasFailed()) return false;
        if (it.isPending()) return areBothOnline(it);
        Optional<HistoryEntry> arrival = histories.arrivalOf(it);
        if (arrival.filter(HistoryEntry::hasFailed).isPresent()) return false;
        List<HistoryEntry> onSource =
                roleChanges(it.source(), it)
                        .filter(entry -> HistoryOrder.isNewer(entry, it.entry()))
                        .toList();
        // After `migrate_to`, the only later operation on the source may be the pending stop.
        if (!onSource.stream()
                .allMatch(entry -> entry.isPending() && entry.task().equals(Task.STOP)))
            return false;
        // A later start, stop or migration on the target shows that this migration is over.
        boolean isSuperseded =
                roleChanges(it.target(), it)
                        .filter(entry -> !entry.task().equals(Task.MIGRATE_FROM))
                        .anyMatch(entry -> HistoryOrder.compareAcrossNodes(entry, it.entry()) > 0);
        boolean isStepRunning =
                !onSource.isEmpty() || arrival.filter(HistoryEntry::isPending).isPresent();
        return !isSuperseded && areBothOnline(it) && (isStepRunning || hasNextStep(it));
    }

    private boolean areBothOnline(RecordedMigration migration) {
        return Stream.of(migration.source(), migration.target())
                .allMatch(host -> CibValues.isOnline(cluster.document(), new NodeName(host)));
    }

    /// Returns the starts, stops and migration steps of the migrating resource on the host.
    private Stream<HistoryEntry> roleChanges(String host, RecordedMigration migration) {
        return histories.entries(host, migration.resource()).stream()
                .filter(it -> it.task().equals(Task.START) || STEPS.contains(it.task()));
    }

    /// Whether the next plan has a step for the resource. That distinguishes the moment between two steps from a migration
    /// that nothing continues, for example in maintenance mode.
    private boolean hasNextStep(RecordedMigration migration) {
        return cluster.schedule().graph().steps().stream()
                .flatMap(step -> step.resource().stream())
                .anyMatch(it ->
                        InstanceName.base(it.id()).equals(InstanceName.base(migration.resource())));
    }

    // ---- The histories after their steps.

    /// Returns the CIB in which at least the first `steps` steps of each migration have succeeded, and none is running.
    private Element after(int steps, Element document) {
        Element result = document;
        for (RecordedMigration it : departures) {
            boolean isStopping =
                    roleChanges(it.source(), it)
                            .anyMatch(entry -> entry.isPending() && entry.task().equals(Task.STOP));
            boolean isArriving = !it.isPending() && histories.arrivalOf(it).isPresent();
            // A step that has begun counts as done: 1 is migrate_to, 2 migrate_from, 3 the stop.
            int done = Math.max(steps, isStopping ? 3 : isArriving ? 2 : 1);
            result = withHistory(result, it.source(), it, done == 3 ? Task.STOP : Task.MIGRATE_TO);
            if (done > 1) result = withHistory(result, it.target(), it, Task.MIGRATE_FROM);
        }
        return result;
    }

    /// Replaces the resource's history on the host by one successful step, which has the parameters of the migration.
    private static Element withHistory(
            Element document, String host, RecordedMigration migration, TaskName task) {
        String resource = migration.resource();
        Element entry =
                Element.of("lrm_rsc_op", migration.entry().attributes(), List.of())
                        .with("id", resource + "_last_0")
                        .with("operation_key", resource + "_" + task + "_0")
                        .with("operation", task.toString())
                        .with("on_node", host)
                        .with("transition-magic", "0:0;" + migration.transitionKey())
                        .with("call-id", "1")
                        .with("rc-code", "0")
                        .with("op-status", "0");
        Element history =
                document.child("status")
                        .orElseThrow()
                        .selfAndDescendants()
                        .filter(it -> it.is("lrm_resource") && it.id().equals(resource))
                        .findFirst()
                        .orElseThrow()
                        .withChildren(List.of(entry));
        UnaryOperator<Element> replace = list -> TreeEdit.childWithId(list, history, _ -> history);
        return document.changingChild(
                "status",
                status -> {
                    var states = new ArrayList<>(status.children());
                    states.replaceAll(state ->
                            state.attribute("uname", "").equalsIgnoreCase(host)
                                    ? changingChild(
                                            state,
                                            "lrm",
                                            lrm -> changingChild(lrm, "lrm_resources", replace))
                                    : state);
                    return status.withChildren(states);
                });
    }

    private static Element changingChild(
            Element parent, String name, UnaryOperator<Element> change) {
        return TreeEdit.child(parent, it -> it.is(name), Element.of(name), change);
    }
}

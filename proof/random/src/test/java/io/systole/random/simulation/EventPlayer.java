package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.cluster.workflow.ForcedMigrations;
import io.systole.control.guest.migration.AbortPolicy;
import io.systole.control.request.change.CancelShutdown;
import io.systole.control.request.change.ShutDownCluster;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.placement.observe.RunningMigration;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Carries out the [Event]s that change the cluster or make it fail, and notes in [Health] what follows from them.
record EventPlayer(
        SimulatedCluster cluster,
        Layout layout,
        Health health,
        EventJudge events,
        CheckJudge checks) {
    void perform(Event event) {
        Instant now = cluster.now();
        switch (event.kind()) {
            case NEXT -> throw new IllegalArgumentException("only a script decides outcomes");
            case SETTLE,
                    WAIT,
                    WITHOUT,
                    MISREAD,
                    OVERLOOK_LOSSES,
                    MEASURE,
                    OLD_PROCESSOR,
                    START_FOREIGN_GUEST,
                    END_FOREIGN_GUESTS,
                    FOLLOW_UP,
                    EXPECT_CONTROL,
                    EXPECT_SERVICE,
                    EXPECT_DRAINS,
                    COMPARE_VERDICTS,
                    FOLLOW_ADVICE,
                    EXPECT_RETURN,
                    RECOVER,
                    TRY_LOSS,
                    TRY_SHUTDOWN ->
                    throw new IllegalArgumentException(event + " is for the judges");
            case MANAGE_DEFINITIONS,
                    PLANT,
                    SNAPSHOT,
                    COMMIT,
                    PIVOT,
                    CHANGE_STATE,
                    EDIT,
                    EDIT_FROM_GUEST,
                    MOVE_STATE,
                    ADD_VM,
                    REMOVE_VM,
                    STOP_AND_REMOVE_VM,
                    HAND_TO_LIBVIRT,
                    DELETE_DEFINITIONS,
                    BACK_UP_DEFINITIONS,
                    RESTORE_DEFINITIONS,
                    FAULT,
                    KILL_DAEMON,
                    DETACH_CIB,
                    EXPECT_CURRENT ->
                    throw new IllegalArgumentException(
                            event + " needs manage-definitions as the first line");
            case DRAIN -> drain(event.host(0));
            case UNDRAIN -> {
                health.drained.remove(event.host(0));
                change(it -> Drain.end(it, event.host(0), now));
            }
            case MIGRATE ->
                    change(it -> MigrationRule.begin(it, event.text(0), event.host(1), now));
            case BAN -> {
                for (String part : ResourceSettings.primitives(cluster.document(), event.text(0)))
                    health.banned.add(new Health.Place(part, event.host(1)));
                var ban =
                        new PlacementPin(PlacementPin.Kind.AVOID, event.host(1), Optional.empty());
                change(it -> ban.in(it, event.text(0)));
            }
            case UNMANAGE -> {
                List<String> parts = ResourceSettings.primitives(cluster.document(), event.text(0));
                health.unmanaged.addAll(parts);
                parts.forEach(health.released::remove);
                change(it -> ResourceSettings.managed(it, event.text(0), false));
            }
            case RELEASE_ALL -> {
                health.released.addAll(health.unmanaged);
                health.banned.clear();
                for (String resource : layout.resources())
                    change(it ->
                            ResourceSettings.managed(
                                    PlacementPin.removed(it, resource), resource, true));
            }
            case CLEAN_UP -> {
                forgetHistory(event.text(0));
                if (health.faulty.contains(event.text(0))) health.erased.add(event.text(0));
                cluster.cleanUp(event.text(0));
                change(it -> FailedCheckNotes.without(it, event.text(0)));
                checks.dismissed(event.text(0));
            }
            case SET_PARAMETER -> {
                if (event.text(1).equals("config")) health.faulty.add(event.text(0));
                change(it ->
                        ResourceSettings.withParameter(
                                it, event.text(0), event.text(1), event.text(2)));
            }
            case CRASH -> {
                health.faulty.add(event.text(0));
                cluster.resourceFaults()
                        .crash(event.text(0))
                        .filter(it -> !it.isNoticed())
                        .ifPresent(_ -> health.unwatched.add(event.text(0)));
                if (hasPausedCopy(event.text(0))) health.frozen.add(event.text(0));
            }
            case ABORT, ABORT_TOO_LATE ->
                    abortable(event.text(0))
                            .ifPresent(migration -> {
                                health.everFailed.add(migration.resource());
                                if (event.kind() == Event.Kind.ABORT)
                                    health.failedDepartures.put(
                                            migration.resource(), migration.source());
                                cluster.resourceFaults()
                                        .abortMigration(
                                                migration.resource(),
                                                event.kind() == Event.Kind.ABORT);
                            });
            case REMOVE_XML -> {
                health.everFailed.add(event.text(0));
                health.hidden.add(event.text(0));
                health.undefined.add(new Health.Place(event.text(0), event.host(1)));
                excuseForgotten();
                cluster.resourceFaults().removeDefinition(event.text(0), event.host(1));
            }
            case RESTORE_XML -> {
                health.undefined.remove(new Health.Place(event.text(0), event.host(1)));
                cluster.resourceFaults().restoreDefinition(event.text(0), event.host(1));
            }
            case REMOVE_AGENT -> {
                health.withoutAgent.add(new Health.Place(event.text(0), event.host(1)));
                cluster.resourceFaults().removeAgent(event.text(0), event.host(1));
            }
            case REPORT_FACTS -> {
                var delay = event.duration(0);
                health.hasPromptFacts = delay.isZero();
                cluster.facts().start(delay);
            }
            case FREEZE_FACTS -> {
                health.hasStaleFacts = true;
                excuseForgotten();
                cluster.facts().freeze(event.host(0));
            }
            case FORCE -> {
                health.forced.add(event.text(0));
                change(it ->
                        ForcedMigrations.withForcedVms(
                                new Snapshot(it, now, _ -> Policy.CONTINUITY),
                                List.of(event.text(0))));
            }
            case START_BY_HAND ->
                    cluster.resourceFaults().startByHand(event.text(0), event.host(1));
            case DESTROY -> cluster.resourceFaults().crash(event.text(0), event.host(1));
            case CHECK -> addCheck(event.text(0), event.text(1));
            case LOSE_SERVICE -> cluster.services().killInMigration(event.text(0));
            case BREAK_SERVICE -> cluster.services().breakDown(event.text(0));
            case SUPERVISE -> supervise();
            case INCOMPATIBLE ->
                    health.incompatible.add(new Health.Place(event.text(0), event.host(1)));

            case SICKEN -> {
                health.faulty.add(event.text(0));
                health.everFailed.add(event.text(0));
                cluster.resourceFaults().makeUnhealthy(event.text(0));
            }
            case FALSE_ALARM -> falseAlarm(event.text(0), Integer.parseInt(event.text(1)));
            case LOSE_POWER -> {
                health.disturbed.add(event.host(0));
                cluster.membership().losePower(event.host(0));
            }
            case SHUT_DOWN -> {
                if (health.leaving.add(event.host(0))
                        || !CibValues.isShuttingDown(cluster.document(), event.host(0)))
                    health.shutdowns.put(event.host(0), now);
                cluster.membership().shutDown(event.host(0));
            }
            case KILL_CONTROLLER -> killController(cluster.host(event.host(0)));
            case BOOT -> cluster.membership().boot(event.host(0));
            case HANG_STORAGE ->
                    cluster.storage()
                            .hang(
                                    event.text(0),
                                    event.arguments().size() > 2
                                            ? List.of(event.host(2))
                                            : cluster.hosts().stream()
                                                    .map(SimulatedHost::name)
                                                    .toList(),
                                    event.duration(1));
            case DISCONNECT ->
                    cluster.storage().disconnect(event.text(0), event.host(1), event.duration(2));
            case RESYNC ->
                    cluster.storage().resync(event.text(0), event.host(1), event.duration(2));
            case SHUT_DOWN_CLUSTER -> shutDownCluster();
            case CANCEL_SHUTDOWN -> change(it -> new CancelShutdown().in(it, now));
            case LIMIT_STARTS -> {
                health.hasStartLimit = true;
                change(it -> CibValues.withOption(it, "start-limit", event.text(0)));
            }
            case BOOT_ALL ->
                    cluster.hosts().forEach(host -> cluster.membership().boot(host.name()));
        }
    }

    Optional<RunningMigration> abortable(String vm) {
        if (!cluster.migrations().containsKey(vm)) return Optional.empty();
        var now = new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
        return now.observe()
                .runningMigration(vm)
                .filter(it -> AbortPolicy.obstacle(it, now).isEmpty());
    }

    private void shutDownCluster() {
        UnaryOperator<Element> request =
                it ->
                        new ShutDownCluster(/* powersOff= */ false, /* within= */ Optional.empty())
                                .in(new Snapshot(it, cluster.now(), _ -> Policy.CONTINUITY));
        ClusterShutdown.in(request.apply(cluster.document()), cluster.now())
                .ifPresent(it -> cluster.markHosts(it.mark()));
        change(request);
    }

    private void supervise() {
        health.isSupervised = true;
        cluster.superviseMigrations(health.policy);
        for (String vm : layout.machines())
            change(it -> ResourceSettings.changing(it, vm, resource -> withLongTimeout(resource)));
    }

    private static Element withLongTimeout(Element vm) {
        var operation =
                Element.of("op", "id", vm.id() + "-long", "name", "migrate_to", "interval", "0");
        return TreeEdit.child(
                vm,
                it -> it.is("operations"),
                Element.of("operations"),
                all ->
                        TreeEdit.child(
                                all,
                                it -> it.attribute("name", "").equals("migrate_to"),
                                operation,
                                it -> it.with("timeout", "20m")));
    }

    private void addCheck(String vm, String script) {
        checks.watch();
        if (script.equals("packaged")) {
            var check = new CheckSettings("tcp://db:3306", CheckSettings.DEFAULT_TIMEOUT);
            change(it -> check.in(new Snapshot(it, cluster.now(), _ -> Policy.CONTINUITY), vm));
            return;
        }
        change(it -> ResourceSettings.with(it, vm, "migration-check", "20"));
        change(it ->
                ResourceSettings.withParameter(
                        it,
                        vm,
                        "monitor_scripts",
                        script.equals("own") ? "/bin/own" : CheckSettings.SCRIPT));
    }

    void drain(NodeName host) {
        health.drained.add(host);
        change(it -> Drain.begin(it, host, cluster.now()));
    }

    /// Without reports, only the history distinguishes a paused copy from the VM itself.
    private void forgetHistory(String resource) {
        if (!hasPausedCopy(resource) || !health.everFailed.contains(resource)) return;
        if (!health.isReported(resource)) health.faulty.add(resource);
        health.forgotten.add(resource);
    }

    /// Notes the guests that have ended beside a paused copy which the cluster has no record of, or may not stop.
    void noteFrozen() {
        for (String vm : layout.machines())
            if (health.everFailed.contains(vm)
                    && cluster.running().hosts(vm).isEmpty()
                    && hasPausedCopy(vm)
                    && (health.unmanaged.contains(vm)
                            || health.forgotten.contains(vm)
                            || OperationHistories.of(cluster.document()).migrations(vm).stream()
                                    .noneMatch(RecordedMigration::hasFailed)))
                health.frozen.add(vm);
    }

    /// For the moment at which the reports about a VM end.
    private void excuseForgotten() {
        for (String vm : health.forgotten)
            if (hasPausedCopy(vm) && !health.isReported(vm)) health.faulty.add(vm);
    }

    boolean hasPausedCopy(String resource) {
        var running = cluster.running();
        return cluster.hosts().stream()
                .map(SimulatedHost::name)
                .anyMatch(host -> running.isThere(resource, host) && !running.runs(resource, host));
    }

    private void falseAlarm(String resource, int timeouts) {
        health.alarms.merge(resource, 1, Integer::sum);
        if (timeouts == 0) cluster.resourceFaults().falseAlarm(resource);
        else cluster.resourceFaults().hangMonitor(resource, timeouts);
    }

    private void killController(SimulatedHost host) {
        // The end of a stop that is under way is never reported.
        for (SimulatedHost.Call call : host.calls())
            if (call.call().is(Task.STOP)) health.faulty.add(call.call().resource());
        layout.machines().forEach(this::forgetHistory);
        health.erased.addAll(health.faulty);
        health.lastControllerLoss = cluster.now();
        events.dropped(host.name());
        health.unawaited.addAll(cluster.running().on(host.name()));
        checks.historyLost(host.name());
        health.leaving.remove(host.name());
        cluster.membership().killController(host.name());
    }

    private void change(UnaryOperator<Element> edit) {
        Element document = cluster.document();
        cluster.change(document, edit.apply(document));
    }
}

package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.Documents;
import io.systole.random.definition.DefinitionHost;
import io.systole.random.definition.SimulatedDefinitions;
import io.systole.random.definition.SimulatedGuest;
import io.systole.random.definition.SimulatedOperator;
import io.systole.random.definition.StepFault;
import io.systole.simulated.AgentCall;
import io.systole.simulated.Fault;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A simulated cluster whose VMs have managed definitions, before the [DefinitionJudge]. It carries out [Event]s and records them.
/// The other judges don't take part, because they would object to a VM that is kept down for its disk.
final class DefinitionCluster {
    /// Long enough for a boot, a fencing, a migration and the repair of all copies.
    private static final Duration RECOVERY = Duration.ofSeconds(90);

    private final Element configuration;
    private final long pace;
    private final SimulatedCluster cluster;
    private final SimulatedDefinitions definitions;
    private final DefinitionJudge judge;
    private final List<Event> events =
            new ArrayList<>(List.of(Event.of(Event.Kind.MANAGE_DEFINITIONS)));
    private final EventLog log = new EventLog();

    DefinitionCluster(Element configuration, long pace) {
        this.configuration = configuration;
        this.pace = pace;
        cluster =
                new SimulatedCluster(
                        configuration, SimulatedCluster.Setup.usual(pace).with(this::called));
        definitions = new SimulatedDefinitions(cluster);
        judge = new DefinitionJudge(cluster, definitions, this::broken);
        cluster.powerOn();
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    SimulatedDefinitions definitions() {
        return definitions;
    }

    DefinitionJudge judge() {
        return judge;
    }

    Script script() {
        return new Script(configuration, pace, events);
    }

    void apply(Event.Kind kind, Object... arguments) {
        apply(Event.of(kind, arguments));
    }

    void apply(Event event) {
        events.add(event);
        if (event.kind() != Event.Kind.WAIT) log(event.toString());
        Instant now = cluster.now();
        switch (event.kind()) {
            case WAIT -> pass(millis(event, 0));
            case DRAIN -> change(it -> Drain.begin(it, event.host(0), now));
            case UNDRAIN -> change(it -> Drain.end(it, event.host(0), now));
            case CRASH -> cluster.resourceFaults().crash(event.text(0));
            case CLEAN_UP -> cluster.cleanUp(event.text(0));
            case LOSE_POWER -> cluster.membership().losePower(event.host(0));
            case BOOT_ALL -> bootAll();
            case REPORT_FACTS -> cluster.facts().start(millis(event, 0));
            case PLANT ->
                    definitions.alterHelpers(it ->
                            new PlantedHelper(
                                    it, Event.constant(PlantedHelper.Defect.class, event.text(0))));
            case SNAPSHOT ->
                    inGuest(
                            event,
                            DefinitionJudge.Count.CHANGES_OF_IMAGES,
                            SimulatedGuest::snapshot);
            case COMMIT ->
                    inGuest(event, DefinitionJudge.Count.CHANGES_OF_IMAGES, SimulatedGuest::commit);
            case BEGIN_COPY -> definitions.guest(event.text(0)).beginCopy();
            case STOP_VM -> change(it -> TargetRole.stopped(it, event.text(0)));
            case START_VM -> change(it -> TargetRole.started(it, event.text(0)));
            case EXPECT_RUNNING -> {
                if (cluster.running().host(event.text(0)).isEmpty())
                    broken(event.text(0) + " does not run");
            }
            case PIVOT ->
                    inGuest(event, DefinitionJudge.Count.CHANGES_OF_IMAGES, SimulatedGuest::pivot);
            case CHANGE_STATE ->
                    inGuest(
                            event,
                            DefinitionJudge.Count.CHANGES_OF_STATE,
                            SimulatedGuest::changeState);
            case EDIT -> {
                judge.count(DefinitionJudge.Count.EDITS);
                operator(event.host(1)).edit(event.text(0));
            }
            case EDIT_FROM_GUEST -> operator(event.host(1)).adoptFromGuest(event.text(0));
            case MOVE_STATE -> operator(event.host(1)).moveState(event.text(0), event.text(2));
            case ADD_VM -> add(event.text(0), event.host(1));
            case REMOVE_VM, STOP_AND_REMOVE_VM ->
                    operator(event.host(1))
                            .remove(event.text(0), event.kind() == Event.Kind.STOP_AND_REMOVE_VM);
            case HAND_TO_LIBVIRT ->
                    cluster.running()
                            .host(event.text(0))
                            .filter(_ -> judge.isReleased(event.text(0)))
                            .ifPresent(it -> definitions.handToLibvirt(event.text(0), it));
            case DELETE_DEFINITIONS -> host(event).copies().delete();
            case BACK_UP_DEFINITIONS -> host(event).copies().backUp();
            case RESTORE_DEFINITIONS -> {
                host(event).copies().restore();
                judge.restored(event.host(0));
            }
            case FAULT ->
                    host(event)
                            .inject(
                                    new StepFault(
                                            Event.constant(StepFault.Step.class, event.text(1)),
                                            Integer.parseInt(event.text(2)),
                                            Event.constant(StepFault.Effect.class, event.text(3)),
                                            millis(event, 4)));
            case KILL_DAEMON -> host(event).killDaemon(millis(event, 1));
            case DETACH_CIB -> host(event).detachCib(millis(event, 1));
            case EXPECT_CURRENT -> expectCurrent();
            default -> throw new IllegalArgumentException(event + " is not for definitions");
        }
        judge.update();
    }

    private SimulatedOperator operator(NodeName host) {
        return definitions.host(host).operator(this::log);
    }

    private void add(String vm, NodeName host) {
        judge.beginsAddition(vm);
        operator(host).add(vm);
    }

    private DefinitionHost host(Event event) {
        return definitions.host(event.host(0));
    }

    private static Duration millis(Event event, int index) {
        return Duration.ofMillis(Long.parseLong(event.text(index)));
    }

    /// libvirt changes no image during a migration.
    private void inGuest(
            Event event, DefinitionJudge.Count count, Consumer<SimulatedGuest> change) {
        String vm = event.text(0);
        if (cluster.running().host(vm).isEmpty()
                || (count == DefinitionJudge.Count.CHANGES_OF_IMAGES
                        && cluster.migrations().containsKey(vm))) return;
        judge.count(count);
        change.accept(definitions.guest(vm));
    }

    private void expectCurrent() {
        List<String> vms = cluster.resources().vms();
        // The injected faults expire, and may take another host with them.
        pass(Duration.ofSeconds(40));
        bootAll();
        for (SimulatedHost host : cluster.hosts())
            change(it -> Drain.end(it, host.name(), cluster.now()));
        pass(RECOVERY);
        NodeName first = cluster.hosts().getFirst().name();
        // The operator repeats the commands that were interrupted, and takes each VM back.
        for (String vm : vms) {
            if (TargetRole.isStopped(cluster.document(), vm)
                    || (!judge.isConfigured(vm)
                            && ResourceRelease.resources(cluster.document()).contains(vm))) {
                operator(first).remove(vm, /* isStopping= */ false);
                pass(RECOVERY);
            }
            if (!judge.isConfigured(vm)
                    || ResourceRelease.resources(cluster.document()).contains(vm)) {
                add(vm, first);
                pass(RECOVERY);
            }
        }
        for (String vm : vms) {
            if (judge.needsOperator(vm)) {
                judge.count(DefinitionJudge.Count.LEFT_TO_OPERATOR);
                operator(first).edit(vm);
            } else if (judge.isDefinedInLibvirt(vm)) operator(first).edit(vm);
            cluster.cleanUp(vm);
        }
        pass(RECOVERY);
        vms.forEach(judge::expectCurrent);
    }

    private void bootAll() {
        cluster.hosts().forEach(it -> cluster.membership().boot(it.name()));
    }

    private void pass(Duration time) {
        Instant end = cluster.now().plus(time);
        while (cluster.hasEventUntil(end)) {
            cluster.step();
            judge.update();
        }
        cluster.runTo(end);
    }

    private void change(UnaryOperator<Element> edit) {
        cluster.change(cluster.document(), edit.apply(cluster.document()));
    }

    private Optional<Fault> called(AgentCall call, NodeName host) {
        if (!call.is(Task.MONITOR)) log(Script.nameOf(call, host));
        return Optional.empty();
    }

    private void log(String line) {
        Instant at = cluster.now();
        Element document = cluster.document();
        log.add(() ->
                at
                        + " "
                        + line
                        + "  "
                        + cluster.resources().vms().stream()
                                .map(it -> describe(DefinitionNotes.of(document, it)))
                                .toList());
    }

    private static String describe(DefinitionNotes notes) {
        return "version %d, not on %s %s"
                .formatted(
                        notes.version().map(DefinitionVersion::number).orElse(0L),
                        notes.outdatedHosts(),
                        OutdatedDisk.format(notes.outdatedDisks()))
                .strip();
    }

    private void broken(String what) {
        log("finding");
        throw new Finding(
                what, "recent events:%n  %s".formatted(log), Documents.text(cluster.document()));
    }
}

package io.systole.random.definition;

import io.systole.cib.status.ImageClearance;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.guest.replication.CopyRepairer;
import io.systole.control.guest.replication.DefinitionHelper;
import io.systole.control.guest.replication.GuestFollower;
import io.systole.control.guest.replication.ImageExaminer;
import io.systole.model.NodeName;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/// One simulated host in the protocol of definitions: its copies, and its `systoled` with the real [GuestFollower],
/// [CopyRepairer] and [ImageExaminer].
public final class DefinitionHost {
    /// A status that nobody reads.
    private static final TaskStatus UNREAD =
            new TaskStatus() {
                @Override
                public void failed(String problem, String advice) {}

                @Override
                public void succeeded() {}
            };

    private final SimulatedCluster cluster;
    private final SimulatedDefinitions definitions;
    private final SimulatedTime time;
    private final NodeName name;
    private final SimulatedCopies copies;
    private final HostSteps steps;
    private final HostCib cib;
    private final SimulatedLibvirt libvirt;

    /// A fault of a command does not count for [#lastFault], so it excuses nothing.
    private final HostSteps commandSteps;

    /// Identifies the running daemon. It differs from [HostSteps#generation] once that daemon has died.
    private int generation = -1;

    private Instant downUntil = Instant.EPOCH;

    DefinitionHost(
            SimulatedCluster cluster,
            SimulatedDefinitions definitions,
            SimulatedTime time,
            SimulatedThreads threads,
            NodeName name) {
        this.cluster = cluster;
        this.definitions = definitions;
        this.time = time;
        this.name = name;
        copies = new SimulatedCopies(cluster, name);
        steps = new HostSteps(cluster, cluster.host(name), threads);
        cib = new HostCib(cluster, steps);
        libvirt = new SimulatedLibvirt(cluster, definitions, copies, name);
        commandSteps = new HostSteps(cluster, cluster.host(name), threads);
    }

    public SimulatedCopies copies() {
        return copies;
    }

    public void inject(StepFault fault) {
        (fault.step() == StepFault.Step.COMMAND ? commandSteps : steps).inject(fault);
    }

    /// Kills `systoled`, which is started again after this time.
    public void killDaemon(Duration downtime) {
        steps.killTasks();
        steps.hinder(downtime);
        downUntil = time.now().plus(downtime);
    }

    /// Gives the host a CIB of its own for this time. Its changes are then lost.
    public void detachCib(Duration duration) {
        cib.detach(duration);
    }

    /// Returns when the last injected fault has ended here, or will end.
    public Instant lastFault() {
        return steps.lastFault();
    }

    /// Whether a fault still waits for a step of a command.
    public boolean hasUnusedCommandFault() {
        return commandSteps.isArmed();
    }

    public SimulatedLibvirt libvirt() {
        return libvirt;
    }

    public SimulatedOperator operator(Consumer<String> log) {
        return new SimulatedOperator(
                new CommandConnection(cluster, name, cib, commandSteps),
                new SimulatedHelper(cluster, definitions, name, commandSteps),
                definitions,
                log);
    }

    private SimulatedHelper helper() {
        return new SimulatedHelper(cluster, definitions, name, steps);
    }

    /// Starts the daemon whenever it is due, as systemd does.
    void keepDaemonRunning() {
        time.after(Duration.ofSeconds(1), this::keepDaemonRunning);
        if (generation == steps.generation()
                || !cluster.host(name).isUp()
                || time.now().isBefore(downUntil)) return;
        generation = steps.generation();
        // For `lastFault`, the fault lasts until this restart.
        steps.hinder(Duration.ZERO);
        // A test may have wrapped the helper.
        DefinitionHelper helper = definitions.altered(helper());
        var follower =
                new GuestFollower(
                        name,
                        cib,
                        helper,
                        /* areCopiesEqual= */ _ -> true,
                        time::now,
                        UNREAD,
                        /* log= */ _ -> {});
        var repairer =
                new CopyRepairer(
                        name,
                        cib,
                        vm -> cluster.cleanUp(vm, name),
                        helper,
                        time::now,
                        UNREAD,
                        /* log= */ _ -> {});
        var examiner =
                new ImageExaminer(
                        name,
                        cib,
                        helper,
                        it -> cluster.report(name, ImageClearance.ATTRIBUTE, it),
                        time::now,
                        UNREAD,
                        /* log= */ _ -> {});
        repeat(generation, ImageExaminer.PAUSE, examiner::update);
        repeat(generation, GuestFollower.PAUSE, follower::update);
        repeat(generation, CopyRepairer.PAUSE, repairer::update);
    }

    /// Runs the task again and again, until its daemon dies.
    private void repeat(int daemonGeneration, Duration pause, Runnable task) {
        if (daemonGeneration != steps.generation()) return;
        steps.run(() -> {
            task.run();
            time.after(pause, () -> repeat(daemonGeneration, pause, task));
        });
    }
}

package io.systole.operator;

import io.systole.control.Cluster;
import io.systole.control.past.history.CibUpdate;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The tasks of `systoled` without their threads. It is in the daemon's package in order to reach them.
public final class SteppedDaemon {
    private final List<Runnable> steps = new ArrayList<>();

    public SteppedDaemon(
            NodeName host,
            Cluster cluster,
            Programs programs,
            RootHelper helper,
            Path journal,
            Period kept,
            InstantSource clock,
            Consumer<String> log) {
        var tasks = new FailingTasks(log);
        var history = new HistoryWriter(journal, kept, clock, tasks);
        cluster.watch(it -> history.write(new CibUpdate(it, /* patch= */ Optional.empty())));
        steps.add(new RequestDriver(cluster, _ -> true, clock, tasks.task("requests", ""))::step);
        new HostTasks(
                        host,
                        cluster,
                        () -> true,
                        new PacemakerTools(programs),
                        helper,
                        tasks,
                        clock,
                        log,
                        task -> steps.add(task.step()))
                .start(new Balancer(cluster, _ -> true, clock, tasks.task("balance", ""), log));
    }

    /// Runs each task once.
    public void step() {
        steps.forEach(Runnable::run);
    }
}

package io.systole.random.definition;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Runs the tasks of one simulated host that concern definitions, and injects [StepFault]s into their steps. A *step* here
/// is one access of such a task to a file, a host or the CIB, not a step of a transition.
final class HostSteps {
    /// A fault is dropped if its step is not taken within this time.
    private static final Duration EXPIRY = Duration.ofSeconds(15);

    /// Ends a task whose host or daemon has died.
    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    interface Action<T> {
        T run() throws IOException;
    }

    /// A fault that waits for its step. `seen` counts the matching steps that have passed.
    private static final class Armed {
        final StepFault fault;
        final Instant expiry;
        int seen;

        Armed(StepFault fault, Instant expiry) {
            this.fault = fault;
            this.expiry = expiry;
        }
    }

    private final SimulatedCluster cluster;
    private final SimulatedHost host;
    private final SimulatedThreads threads;
    private final List<Armed> armed = new ArrayList<>();
    private Instant lastFault = Instant.EPOCH;
    private int kills;

    HostSteps(SimulatedCluster cluster, SimulatedHost host, SimulatedThreads threads) {
        this.cluster = cluster;
        this.host = host;
        this.threads = threads;
    }

    void inject(StepFault fault) {
        armed.add(new Armed(fault, cluster.now().plus(EXPIRY)));
    }

    boolean isArmed() {
        return !armed.isEmpty();
    }

    /// Returns when the last fault has ended, or will end.
    Instant lastFault() {
        return lastFault;
    }

    /// Records that a fault lasts for this time from now on, for [#lastFault].
    void hinder(Duration duration) {
        Instant end = cluster.now().plus(duration);
        if (end.isAfter(lastFault)) lastFault = end;
    }

    void killTasks() {
        kills++;
    }

    /// Returns a number that changes whenever the tasks die, and is negative while the host is off.
    int generation() {
        return host.isUp() ? host.boots() + kills : -1;
    }

    /// Runs a task. It gets a thread only if an armed fault may make it sleep.
    void run(Runnable task) {
        armed.removeIf(it -> it.expiry.isBefore(cluster.now()));
        Runnable killable =
                () -> {
                    try {
                        task.run();
                    } catch (Killed killed) {
                        // What the task has done so far stays.
                    }
                };
        if (armed.stream().anyMatch(it -> it.fault.sleeps())) threads.start(killable);
        else killable.run();
    }

    /// Runs a task that may sleep without a fault, unless the host is off.
    void start(Runnable task) {
        if (host.isUp()) threads.start(() -> run(task));
    }

    /// Sleeps, and ends the task if its host or daemon has died.
    void sleep(Duration duration) {
        int before = generation();
        hinder(duration);
        threads.sleep(duration);
        checkAlive(before);
    }

    /// Ends a task that has begun in this [#generation], if its host or program has died since.
    void checkAlive(int begun) {
        if (generation() != begun) throw new Killed();
    }

    /// Runs one step of a task, with the injected fault that is due for it, if any.
    <T> T take(StepFault.Step step, Action<T> action) throws IOException {
        if (!host.isUp()) throw new Killed();
        // A fault lets `skipped` steps of its kind pass, and strikes the next one.
        for (Armed it : armed)
            if ((it.fault.step() == step || it.fault.step() == StepFault.Step.COMMAND)
                    && it.seen++ >= it.fault.skipped()
                    && (it.fault.effect() != StepFault.Effect.COLLIDES
                            || step == StepFault.Step.CHANGE_CIB)) {
                armed.remove(it);
                return strike(it.fault, action);
            }
        return action.run();
    }

    private <T> T strike(StepFault fault, Action<T> action) throws IOException {
        // Even a fault without a delay counts for `lastFault`.
        hinder(Duration.ZERO);
        return switch (fault.effect()) {
            case FAILS -> throw new IOException("simulated failure");
            case UNCONFIRMED -> {
                action.run();
                throw new IOException("simulated loss of the answer");
            }
            case SLOW -> {
                sleep(fault.delay());
                yield action.run();
            }
            case LATE -> {
                T result = action.run();
                sleep(fault.delay());
                yield result;
            }
            case KILLED -> {
                killTasks();
                throw new Killed();
            }
            case COLLIDES -> {
                Element basis = cluster.document();
                cluster.change(
                        basis,
                        CibValues.withOption(
                                basis, "last-lrm-refresh", basis.attribute("epoch", "")));
                yield action.run();
            }
            case DIES_BEFORE -> throw losePower();
            case DIES_AFTER -> {
                action.run();
                throw losePower();
            }
        };
    }

    private Killed losePower() {
        cluster.membership().losePower(host.name());
        return new Killed();
    }
}

package io.systole.control.request.service;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.control.QuorateWriter;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.AutomaticRestarts;
import io.systole.control.cluster.workflow.Restart;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Restarts the VMs of this host whose [RestartTimer] is due, and lets them start again. Not thread-safe.
final class ServiceRestarter {
    private final QuorateWriter writer;
    private final GuestTerminator terminator;
    private final Supplier<DaemonReports> reports;
    private final Consumer<String> log;

    /// By VM, why the plan of its last restart was refused.
    private final Map<String, String> refusals = new HashMap<>();

    /// The VMs that this host has had stopped.
    private final Set<String> stopping = new LinkedHashSet<>();

    ServiceRestarter(
            QuorateWriter writer,
            GuestTerminator terminator,
            Supplier<DaemonReports> reports,
            Consumer<String> log) {
        this.writer = writer;
        this.terminator = terminator;
        this.reports = reports;
        this.log = log;
    }

    boolean isBusy() {
        return !stopping.isEmpty();
    }

    Optional<String> refusal(String vm) {
        return Optional.ofNullable(refusals.get(vm));
    }

    void begin(FailedCheck failure, RestartTimer timer, Snapshot present) throws IOException {
        String vm = failure.resource();
        Instant now = present.now();
        if (AutomaticRestarts.recent(present.document(), vm, now).size()
                >= AutomaticRestarts.LIMIT) {
            timer.giveUp();
            log.accept(
                    "%s keeps failing, and is no longer restarted. Repair the service in the guest."
                            .formatted(vm));
            return;
        }
        // With the time, because `history` shows only a reason that is new.
        String reason = "its check has failed since " + failure.at();
        switch (CheckRestart.plan(present.with(reports.get()), vm, reason)) {
            case CheckRestart.Refused(var why) -> refusals.put(vm, why);
            case CheckRestart.Planned(var changed) -> {
                if (!writer.commit(present, changed, "the restart of " + vm)) return;
                refusals.remove(vm);
                stopping.add(vm);
                log.accept("%s is restarted, because %s.".formatted(vm, reason));
                timer.lifeless().ifPresent(it -> terminator.expectLifeless(vm, it, now));
            }
        }
        timer.obstruct(now);
    }

    /// Lets the VMs start that have stopped. The DC does that, too, but without its `systoled` they would stay down until their
    /// restarts expire.
    void proceed(CheckedVms vms, Snapshot present) throws IOException {
        refusals.keySet().removeIf(it -> vms.note(it).isEmpty());
        for (String vm : List.copyOf(stopping)) {
            if (!vms.hasEnded(vm)) continue;
            Element changed = Restart.end(present.document(), vm);
            if (changed == present.document()
                    || writer.commit(present, changed, "the start of " + vm)) stopping.remove(vm);
        }
    }
}

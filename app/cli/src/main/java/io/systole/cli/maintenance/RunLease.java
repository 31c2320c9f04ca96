package io.systole.cli.maintenance;

import io.systole.control.HostControl;
import io.systole.control.cluster.report.RunCommandState;

/// Holds and renews the lease of the command that drives a maintenance run. The lease shows the cluster that the command is
/// alive; it expires if the command is killed.
final class RunLease implements AutoCloseable {
    private final HostControl cluster;
    private final boolean isHeld;
    private final Thread renewal;
    private boolean isClosed;

    RunLease(HostControl cluster) {
        this.cluster = cluster;
        isHeld = cluster.leaseRun(/* isHeld= */ true);
        renewal = Thread.startVirtualThread(this::keepRenewing);
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /// Whether the lease could be taken at the beginning.
    boolean isHeld() {
        return isHeld;
    }

    private void keepRenewing() {
        try {
            while (true) {
                Thread.sleep(RunCommandState.RENEWAL);
                renew();
            }
        } catch (InterruptedException closed) {
            // The command has ended.
        }
    }

    private synchronized void renew() {
        if (!isClosed) cluster.leaseRun(/* isHeld= */ true);
    }

    @Override
    public synchronized void close() {
        if (isClosed) return;
        isClosed = true;
        renewal.interrupt();
        cluster.leaseRun(/* isHeld= */ false);
    }
}

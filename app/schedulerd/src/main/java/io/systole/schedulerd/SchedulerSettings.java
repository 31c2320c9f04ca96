package io.systole.schedulerd;

import io.systole.pacemaker.libqb.IpcServer.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// The service name, paths and timeouts of the scheduler daemon.
///
/// @param service       the name by which the controller finds the daemon
/// @param inputs        the directory of saved input CIBs
/// @param simulator     the path of `crm_simulate`, which runs Pacemaker's own scheduler
/// @param calculation   how long a decision may take before Pacemaker's own scheduler is asked instead
/// @param stallLimit    how long the daemon may be stuck on a request before it exits
/// @param warmUps       the number of [WarmUp] rounds after the start
record SchedulerSettings(
        String service,
        Transport transport,
        Path inputs,
        Path simulator,
        Duration calculation,
        Duration stallLimit,
        int warmUps) {
    /// This limit and [#STALL_LIMIT] are below two minutes: if the controller has no reply by then, Pacemaker shuts down on
    /// the controller's host.
    private static final Duration CALCULATION = Duration.ofSeconds(60);

    private static final Duration STALL_LIMIT = Duration.ofSeconds(100);

    private static final int WARM_UPS = 30;

    /// Returns a copy with another service name and input directory, so that a training daemon can run beside the real one.
    SchedulerSettings forTraining(String otherService, Path otherInputs) {
        return new SchedulerSettings(
                otherService, transport, otherInputs, simulator, calculation, stallLimit, warmUps);
    }

    /// Returns the settings for a daemon that Pacemaker has started with this environment.
    static SchedulerSettings ofEnvironment(Map<String, String> environment) {
        return new SchedulerSettings(
                "pengine",
                environment.getOrDefault("PCMK_ipc_type", "").equals("socket")
                        ? Transport.SOCKET
                        : Transport.SHARED_MEMORY,
                Path.of("/var/lib/pacemaker/pengine"),
                Path.of("/usr/sbin/crm_simulate"),
                CALCULATION,
                STALL_LIMIT,
                Integer.getInteger("systole.warm-ups", WARM_UPS));
    }
}

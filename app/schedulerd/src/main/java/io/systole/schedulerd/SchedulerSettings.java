package io.systole.schedulerd;

import io.systole.pacemaker.libqb.IpcServer.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// Where the daemon finds and leaves things, and how long it takes for them.
///
/// @param service       the name by which the controller finds the daemon
/// @param inputs        the directory of saved documents
/// @param simulator     the program of Pacemaker that reports what its own scheduler would decide
/// @param calculation   how long a decision may take before Pacemaker's own scheduler is asked instead
/// @param stallLimit    how long the daemon may do nothing at all about a request before it ends itself
/// @param warmUps       how often it decides about an example after its start
record SchedulerSettings(
        String service,
        Transport transport,
        Path inputs,
        Path simulator,
        Duration calculation,
        Duration stallLimit,
        int warmUps) {
    /// The controller waits for two minutes; after that Pacemaker ends on its host.
    private static final Duration CALCULATION = Duration.ofSeconds(60);

    private static final Duration STALL_LIMIT = Duration.ofSeconds(100);

    private static final int WARM_UPS = 30;

    /// The same beside a cluster, under another name and with another directory for inputs.
    SchedulerSettings forTraining(String otherService, Path otherInputs) {
        return new SchedulerSettings(
                otherService, transport, otherInputs, simulator, calculation, stallLimit, warmUps);
    }

    /// As Pacemaker starts its scheduler.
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

package io.systole.schedulerd;

import io.systole.pacemaker.handover.SchedulerAnnouncer;
import io.systole.pacemaker.libqb.Syslog;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.SystoleVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;

/// The entry point of Systole's `pacemaker-schedulerd`, which Pacemaker starts on every host without arguments.
///
/// It exits with 0 when asked to, and otherwise with 1, after which Pacemaker restarts it. Other codes would be orders to
/// Pacemaker: 100 stops it on the host, 101 resets the host.
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        var log =
                PacemakerLog.ofEnvironment(
                        System.getenv(), host(), new Syslog("pacemaker-schedulerd")::write);
        int code = 1;
        try {
            serve(log);
            code = 0;
        } catch (RuntimeException | LinkageError failure) {
            log.error("Systole can't continue, and Pacemaker will restart it: " + failure);
        } finally {
            // Exit at once, whatever threads still run.
            Runtime.getRuntime().halt(code);
        }
    }

    private static void serve(PacemakerLog log) {
        if (System.getenv("PCMK_respawned") != null)
            log.warning(
                    "Pacemaker has started Systole again."
                            + " If no line above says why it ended, it was killed or had too little memory.");
        var settings = SchedulerSettings.ofEnvironment(System.getenv());
        var daemon = new SchedulerDaemon(settings, log, InstantSource.system());
        Thread serving = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(daemon, serving)));
        SchedulerAnnouncer.begin(
                new PacemakerTools(Programs.ofThisHost()), SystoleVersion.read(), log::warning);
        daemon.run();
    }

    /// Handles a termination signal: the serving thread closes the service and ends the process.
    private static void end(SchedulerDaemon daemon, Thread serving) {
        daemon.stop();
        try {
            serving.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String host() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException unknown) {
            return "localhost";
        }
    }
}

package io.systole.hosts.cluster;

import java.nio.file.Path;
import java.util.Optional;

/// The scheduler daemon of a host.
public enum Scheduler {
    /// Pacemaker's own.
    STOCK,
    /// The one under test.
    SYSTOLE;

    /// The directory with the daemon under test: `pacemaker-schedulerd` and what it needs.
    ///
    /// Empty with `-Dsystole.scheduler.folder=stock`, which runs the tests with Pacemaker's own scheduler for comparison.
    static Optional<Path> directory() {
        String directory = System.getProperty("systole.scheduler.folder");
        if (directory.equals("stock")) return Optional.empty();
        return Optional.of(Path.of(System.getProperty("systole.home")).resolve(directory));
    }
}

package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.MigrationReport;
import java.util.List;

/// Recognizes the errors with which libvirt refuses a migration before it copies anything. After these the guest is still on
/// its source. Errors that can also occur during the transfer, such as a lost connection, must not be listed here.
final class EarlyFailure {
    private static final List<String> ERRORS =
            List.of(
                    "Hook script execution failed",
                    "Unsafe migration",
                    "cannot migrate domain",
                    "Attempt to migrate guest to the same host",
                    "ssh: connect to host",
                    "ssh: Could not resolve hostname",
                    "Host key verification failed",
                    "Permission denied (publickey",
                    "Failed to connect to remote libvirt URI",
                    "unable to connect to server at",
                    "Cannot access storage file",
                    "Cannot get interface MTU",
                    "Network not found",
                    "guest CPU doesn't match specification",
                    "the CPU is incompatible with host CPU",
                    "process exited while connecting to monitor",
                    "QEMU command 'migrate-set-capabilities'");

    private EarlyFailure() {}

    static boolean isReported(HistoryEntry migrateTo) {
        return migrateTo.report().orElse(null) instanceof MigrationReport.Failed(_, var error)
                && ERRORS.stream().anyMatch(error::contains);
    }
}

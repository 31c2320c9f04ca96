package io.systole.control.migration;

import io.systole.control.report.MigrationProgress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// libvirt or Xen on one host. A method may take seconds, but never waits for a migration.
public interface Hypervisor {
    /// @param parameters those of its agent on this host
    record Guest(String resource, Map<String, String> parameters) {
        public boolean isXen() {
            return !parameters.containsKey("config");
        }

        public String libvirtUri() {
            String uri = parameters.getOrDefault("hypervisor", "");
            return uri.isEmpty() ? "qemu:///system" : uri;
        }

        /// The path of its domain XML, or of its file for `xl create`.
        public Optional<String> definition() {
            return Stream.of("config", "xmfile")
                    .filter(parameters::containsKey)
                    .findFirst()
                    .map(parameters::get);
        }
    }

    /// What is known of the outgoing migration of a guest.
    sealed interface Job {}

    /// Its memory is being copied.
    ///
    /// @param remaining the bytes that are known to be left
    /// @param sent      the bytes that have been sent
    /// @param pause     how long the guest would stand still if the migration ended now
    record Copying(MigrationProgress progress, long remaining, long sent, Duration pause)
            implements Job {
        boolean isFirstPass() {
            return progress.round().isEmpty();
        }

        /// The bytes that were left when QEMU last looked for changed pages. `remaining` falls to zero between two looks.
        long backlog() {
            return Math.max(remaining, pause.toMillis() * progress.rate().orElse(0) / 1000);
        }
    }

    /// Nothing is being copied, or this kind of hypervisor reports no progress.
    record Idle() implements Job {}

    /// The hypervisor could not be asked. That is normal for some seconds at the end of a migration.
    ///
    /// @param isGuestGone it has answered that the guest does not run here
    record Unknown(String cause, boolean isGuestGone) implements Job {
        public Unknown(String cause) {
            this(cause, false);
        }
    }

    /// The answer to a command.
    sealed interface Reply {}

    record Accepted() implements Reply {}

    record Refused(String cause) implements Reply {}

    Job job(Guest guest);

    /// Lets the running migration end with a pause of this length.
    Reply allowPause(Guest guest, Duration pause);

    /// Makes the running migration fail. The guest keeps running here.
    Reply abort(Guest guest);

    /// How long a guest that has arrived here stood still.
    Optional<Duration> lastPause(Guest guest);

    /// Why the last migration of a guest from here has failed.
    Optional<String> lastError(Guest guest);
}

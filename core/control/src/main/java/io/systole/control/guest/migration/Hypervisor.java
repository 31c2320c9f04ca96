package io.systole.control.guest.migration;

import io.systole.control.cluster.report.MigrationProgress;
import io.systole.model.GuestKind;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Queries and controls the live migrations in libvirt or Xen on one host. A method may take seconds, but never waits for a
/// migration.
public interface Hypervisor {
    /// A VM resource.
    ///
    /// @param parameters the parameters of its agent on this host
    record Guest(String resource, Map<String, String> parameters) {
        /// Returns the hypervisor. The agent for libvirt has the parameter `config`; the one for `xl` has `xmfile` instead.
        public GuestKind kind() {
            return parameters.containsKey("config")
                    ? GuestKind.ofLibvirt(libvirtUri())
                    : GuestKind.XL;
        }

        public String libvirtUri() {
            String uri = parameters.getOrDefault("hypervisor", "");
            return uri.isEmpty() ? "qemu:///system" : uri;
        }

        /// Returns the path of the domain XML, or of the file for `xl create`.
        public Optional<String> definition() {
            return Stream.of("config", "xmfile")
                    .filter(parameters::containsKey)
                    .findFirst()
                    .map(parameters::get);
        }
    }

    /// The state of a guest's outgoing migration.
    sealed interface Job {}

    /// The guest's memory is being copied.
    ///
    /// @param remaining the bytes that are known to be left
    /// @param sent      the bytes that have been sent
    /// @param pause     how long the guest would be paused if the migration ended now
    record Copying(MigrationProgress progress, long remaining, long sent, Duration pause)
            implements Job {
        /// Whether the memory is being copied for the first time. The progress has a round only after that pass.
        boolean isFirstPass() {
            return progress.round().isEmpty();
        }

        /// Returns the bytes that were left at QEMU's last scan for dirty pages. `remaining` falls to zero between two
        /// scans. The expected pause is the time needed to send those bytes, so they are also computed as pause times rate.
        long backlog() {
            return Math.max(remaining, pause.toMillis() * progress.rate().orElse(0) / 1000);
        }
    }

    /// Nothing is being copied, or this kind of hypervisor reports no progress.
    record Idle() implements Job {}

    /// The hypervisor could not be queried. That is normal for some seconds at the end of a migration.
    ///
    /// @param isGuestGone the hypervisor has answered that the guest does not run here
    record Unknown(String cause, boolean isGuestGone) implements Job {
        public Unknown(String cause) {
            this(cause, /* isGuestGone= */ false);
        }
    }

    /// The hypervisor's reply to a command.
    sealed interface Reply {}

    record Accepted() implements Reply {}

    record Refused(String cause) implements Reply {}

    /// Returns the state of the guest's outgoing migration.
    Job job(Guest guest);

    /// Lets the running migration end with a pause of this length.
    Reply allowPause(Guest guest, Duration pause);

    /// Makes the running migration fail. The guest keeps running here.
    Reply abort(Guest guest);

    /// Returns how long a guest that has arrived here was paused.
    Optional<Duration> lastPause(Guest guest);

    /// Returns why the last migration of a guest from here has failed.
    Optional<String> lastError(Guest guest);
}

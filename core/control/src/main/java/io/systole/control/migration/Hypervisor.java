package io.systole.control.migration;

import io.systole.control.MigrationProgress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// libvirt or Xen on one host. A method may take seconds, but never waits for a migration.
public interface Hypervisor {
    /// @param parameters those of its agent on this host
    record Guest(String resource, Map<String, String> parameters) {
        /// The path of its domain XML, or of its file for `xl create`.
        public Optional<String> definition() {
            return Stream.of("config", "xmfile")
                    .filter(parameters::containsKey)
                    .findFirst()
                    .map(parameters::get);
        }
    }

    /// An outgoing migration that is copying memory.
    ///
    /// @param round    counts the passes over the memory, from 1
    /// @param pause    how long the guest would stand still if the migration ended now
    /// @param throttle by how many percent its CPUs are slowed down
    record Job(MigrationProgress progress, long round, Duration pause, long throttle) {}

    /// Empty if nothing is being copied, or the hypervisor doesn't report it.
    Optional<Job> job(Guest guest);

    /// Lets the running migration end with a pause of this length.
    ///
    /// @return why it was refused, if it was
    Optional<String> allowPause(Guest guest, Duration pause);

    /// Makes the running migration fail. The guest keeps running here.
    ///
    /// @return why it was refused, if it was
    Optional<String> abort(Guest guest);

    /// How long a guest that has arrived here stood still.
    Optional<Duration> lastPause(Guest guest);

    /// Why the last migration of a guest from here has failed.
    Optional<String> lastError(Guest guest);
}

package io.systole.host.driver;

import io.systole.cib.status.DiskJob;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.facts.GuestNeeds;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.Hypervisor.Job;
import io.systole.host.check.GuestAgent;
import io.systole.host.protocol.HypervisorLoad;
import io.systole.host.protocol.ListedDomain;
import io.systole.model.GuestKind;
import io.systole.model.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// The root helper's access to one hypervisor of this host. Implementations are thread-safe.
///
/// A driver overrides the default methods for which its [GuestKind] has the capability. An error is thrown, and never returned as
/// an empty answer; only a hypervisor that is not installed has no guests.
public interface GuestDriver {

    /// The files that a hypervisor may keep about a domain, beside the cluster's definition.
    ///
    /// @param ownDefinition libvirt's persistent definition
    /// @param savedImage    the memory of a saved guest, from which the hypervisor would start it
    /// @param snapshots     the directory with the descriptions of its snapshots
    record DomainFiles(Optional<Path> ownDefinition, Path savedImage, Optional<Path> snapshots) {}

    /// A running guest, compared with its definition.
    ///
    /// @param images the disk images of the definition, if the definition can follow the guest's disks
    /// @param pause  why the guest is paused, unless the pause ends by itself
    /// @param xml    libvirt's description of the guest
    record InspectedGuest(
            List<String> images,
            List<DeviceChange> changes,
            Optional<String> pause,
            Optional<Definition> xml) {}

    /// The guests that run here and are not migrating, and the error for each one that could not be read. Both by domain name.
    record Inspection(Map<String, InspectedGuest> guests, Map<String, String> unreadable) {}

    /// What the host offers to guests.
    ///
    /// @param memory in MiB, without what the host needs itself
    record Offer(long memory, HostPlatform platform) {}

    GuestKind kind();

    /// Frees what the driver remembers about domains, of which some may be gone for good.
    void clearCaches();

    /// Returns empty if the driver can't find that out.
    default Optional<Offer> offer() throws IOException {
        return Optional.empty();
    }

    /// Returns the needs of the guests that run here and are not migrating, by domain name. Call this after [#offer].
    ///
    /// @param definitions by domain name
    default Map<String, GuestNeeds> needs(Map<String, Definition> definitions) throws IOException {
        return Map.of();
    }

    /// Lists all domains, also those that are not the cluster's. Xen destroys the domain of a guest that reboots, and creates a new
    /// one. In between the guest is listed as `ENDED`, so only a guest that is gone for good is missing from the list.
    ///
    /// @param resources the cluster's VMs, by domain name
    List<ListedDomain> list(Map<String, String> resources) throws IOException;

    /// Returns the running guests that have other names than these, each with the sources of its disks. If those can't be read, it has
    /// one source that is no path. This starts no process while nothing changes.
    Map<String, List<String>> others(Set<String> known) throws IOException;

    /// Compares the running guests with their definitions.
    ///
    /// @param definitions by domain name
    Inspection inspect(Map<String, Definition> definitions) throws IOException;

    DomainFiles files(String domain);

    /// Returns the files that make this host start a guest at boot, by domain name.
    Map<String, Path> autostarts() throws IOException;

    /// Returns the active systemd service that would save or stop the cluster's guests when this host shuts down.
    Optional<String> shutdownService() throws IOException;

    /// Returns a command that succeeds if this host reaches the target as the resource agent would for a migration.
    ///
    /// @throws IOException if the connection can't be tested, with the reason
    List<String> connectionTest(Guest vm, NodeName target) throws IOException;

    /// Returns the counters of processor time and memory.
    ///
    /// @param resources the cluster's VMs, by domain name
    default HypervisorLoad load(Map<String, String> resources) throws IOException {
        return HypervisorLoad.NONE;
    }

    /// Returns the state of the guest's outgoing migration.
    default Job job(String domain) throws IOException {
        return new Hypervisor.Idle();
    }

    /// Returns how long a guest that has arrived here was paused, if the hypervisor has measured that.
    default Optional<Duration> lastPause(String domain) throws IOException {
        return Optional.empty();
    }

    /// Lets the guest's outgoing migration end with a pause of this length.
    default void allowPause(String domain, Duration pause) throws IOException {
        throw new IOException("the pause can't be set for " + kind().label());
    }

    /// Makes the guest's outgoing migration fail. The guest keeps running here.
    default void abort(String resource, String domain) throws IOException {
        throw new IOException("a migration can't be aborted for " + kind().label());
    }

    /// Returns the backup or block job that keeps the guest from migrating.
    default Optional<DiskJob> diskJob(String domain) throws IOException {
        return Optional.empty();
    }

    /// Returns a clause unless the guest runs here, and the hypervisor is not moving or saving it.
    Optional<String> whyNotRunning(String domain) throws IOException;

    /// Returns the file or device of a disk's source in a definition.
    default Path path(String source) throws IOException {
        return Path.of(source);
    }

    /// Begins or continues to listen for reboots, where [#bootedBefore] needs that.
    default void watchReboots() throws IOException {}

    /// Returns a time after which the guest has not booted on this host, also not from within; empty if that is unknown.
    default Optional<Instant> bootedBefore(String domain) throws IOException {
        return Optional.empty();
    }

    default Optional<GuestAgent> agent(String domain) {
        return Optional.empty();
    }

    /// Returns how many requests the guest has made to its disks.
    default OptionalLong diskRequests(String domain) throws IOException {
        return OptionalLong.empty();
    }

    /// Ends the guest at once.
    void powerOff(String domain) throws IOException;
}

package io.systole.random.simulation;

import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.random.promise.Tally;
import io.systole.simulated.ActualResources;
import io.systole.simulated.SimulatedHost;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// What has really gone wrong in a cluster. The judges excuse only what follows from it.
final class Health {
    final Tally tally = new Tally();

    /// Resources that have crashed or failed since their last start.
    final Set<String> faulty = new HashSet<>();

    final Set<String> everFailed = new HashSet<>();

    /// Those that have ever been [#faulty].
    final Set<String> everFaulty = new HashSet<>();

    /// Those of which a start has failed.
    final Set<String> failedStarts = new HashSet<>();

    record Place(String resource, NodeName host) {}

    final Set<Place> banned = new HashSet<>();

    /// Where a resource has failed so that it may be banned: in a start, or at all if it has a `migration-threshold`.
    final Set<Place> failedOn = new HashSet<>();

    /// Each migration there fails.
    final Set<Place> incompatible = new HashSet<>();

    /// By which the scheduler and `systoled` plan. It lacks the behaviors in which a defect is planted.
    Policy policy = Policy.CONTINUITY;

    /// Whether migrations take long, and `systoled` supervises them.
    boolean isSupervised;

    /// Resources that have crashed while they had no monitor, such as between two steps of a migration.
    final Set<String> unwatched = new HashSet<>();

    /// VMs whose last `migrate_to` hangs before it copies anything, so that there is nothing to abort.
    final Set<String> hanging = new HashSet<>();

    /// Of the DC, or by a restart. A migration that began earlier may be supervised by nobody.
    Instant lastControllerLoss = Instant.EPOCH;

    /// When each host was last told to shut down.
    final Map<NodeName, Instant> shutdowns = new HashMap<>();

    /// VMs whose host has forgotten that their service is awaited, with the restart of its controller.
    final Set<String> unawaited = new HashSet<>();

    /// The sources of the VMs whose last `migrate_to` was reported as failed. Only the source can tell whether a copy on the target
    /// is complete, so without reports that is stopped if the source is lost or fenced.
    final Map<String, NodeName> failedDepartures = new HashMap<>();

    /// The number of false alarms, by resource.
    final Map<String, Integer> alarms = new HashMap<>();

    /// VMs that may migrate to an unfit host.
    final Set<String> forced = new HashSet<>();

    boolean hasStartLimit;

    /// Resources whose last stop has failed. During `systole shutdown` they hold nothing up.
    final Set<String> failedStops = new HashSet<>();

    /// Whether a `systoled` has been frozen.
    boolean hasStaleFacts;

    /// Whether the hosts report their facts without delay.
    boolean hasPromptFacts;

    /// The primitives that are unmanaged, or were until the cluster was last at rest.
    final Set<String> unmanaged = new HashSet<>();

    /// Those of them that are managed again.
    final Set<String> released = new HashSet<>();

    /// When each resource was last started, stopped, promoted or migrated.
    final Map<String, Instant> lastChanges = new HashMap<>();

    /// Hosts that have lost their power, which the plan under way may not know.
    final Set<NodeName> disturbed = new HashSet<>();

    final Set<NodeName> drained = new HashSet<>();

    /// Hosts on which a stop has failed. Nothing begins there until they are fenced.
    final Set<NodeName> unclean = new HashSet<>();

    /// Hosts that were told to shut down, and have not started again.
    final Set<NodeName> leaving = new HashSet<>();

    /// Resources whose failure was erased from the histories before their next boot.
    final Set<String> erased = new HashSet<>();

    /// VMs whose history was erased while a paused copy of them existed.
    final Set<String> forgotten = new HashSet<>();

    /// VMs of which a paused copy was left when the guest itself died, or is all that remains of one without a history. Without reports only `migration-check` can detect the copy.
    final Set<String> frozen = new HashSet<>();

    /// VMs whose definition has been missing on a host, which then does not report the state of their domains.
    final Set<String> hidden = new HashSet<>();

    /// Where a definition is missing now.
    final Set<Place> undefined = new HashSet<>();

    final Set<Place> withoutAgent = new HashSet<>();

    /// Whether the scheduler knows what the hypervisors know of the VM. Then a paused copy excuses nothing.
    boolean isReported(String vm) {
        return hasPromptFacts && !hasStaleFacts && !hidden.contains(vm);
    }

    /// Whether a paused copy may pass for a second guest, or for the only one.
    boolean mayBeConfused(String vm) {
        return (forgotten.contains(vm) || frozen.contains(vm)) && !isReported(vm);
    }

    /// Whether a paused copy may pass for the VM.
    boolean mayBeFrozen(String vm) {
        return frozen.contains(vm) && !isReported(vm);
    }

    /// Whether the resource is unmanaged, or something that it needs.
    boolean needsUnmanaged(String resource, Layout layout) {
        return !unmanaged.isEmpty()
                && !Collections.disjoint(unmanaged, layout.withNeeded(resource));
    }

    /// Whether the resource is unmanaged, or something that needs it, so that it can't be stopped.
    boolean isKeptByUnmanaged(String resource, Layout layout) {
        return unmanaged.stream().anyMatch(it -> layout.withNeeded(it).contains(resource));
    }

    /// Whether a stop has failed on the resource's host, or of something that it needs or that needs it.
    boolean isKeptByFailedStop(String resource, Layout layout, ActualResources running) {
        return !Collections.disjoint(unclean, running.hosts(resource))
                || failedStops.stream()
                        .anyMatch(it ->
                                layout.withNeeded(it).contains(resource)
                                        || layout.withNeeded(resource).contains(it));
    }

    /// Whether the host is up, and neither a request nor a failed stop keeps the resource away from it.
    boolean isOpen(SimulatedHost host, String resource) {
        NodeName name = host.name();
        return host.isUp()
                && !drained.contains(name)
                && !leaving.contains(name)
                && !unclean.contains(name)
                && !banned.contains(new Place(resource, name))
                && !withoutAgent.contains(new Place(resource, name));
    }

    /// Whether the host is open, has the resource's definition, and has not seen it fail.
    boolean welcomes(SimulatedHost host, String resource) {
        var place = new Place(resource, host.name());
        return isOpen(host, resource) && !undefined.contains(place) && !failedOn.contains(place);
    }

    void atRest() {
        unmanaged.removeAll(released);
        released.clear();
    }
}

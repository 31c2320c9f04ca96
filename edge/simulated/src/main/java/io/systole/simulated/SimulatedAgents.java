package io.systole.simulated;

import io.systole.cib.status.DiskJob;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.facts.DefinitionPrecheck;
import io.systole.control.guest.facts.HostFiles;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.ExitCode;
import io.systole.model.GuestCapability;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/// Simulates the resource agents: how long a call takes, its effect on [ActualResources], and its exit code.
final class SimulatedAgents {
    private static final int QUICK_MILLIS = 300;
    private static final int MIN_MIGRATION_MILLIS = 20_000;
    private static final int MAX_MIGRATION_MILLIS = 40_000;

    /// How long before its timeout a stop destroys a guest that does not shut down.
    private static final Duration GRACE = Duration.ofSeconds(5);

    /// A host that has each bridge but no file, for the precheck of a missing disk.
    private static final HostFiles WITHOUT_DISKS =
            new HostFiles() {
                @Override
                public boolean exists(String path) {
                    return false;
                }

                @Override
                public Bridge bridge(String name) {
                    return Bridge.READY;
                }
            };

    private final ActualResources running;
    private final Predicate<NodeName> isUp;
    private final List<NodeName> remoteNodes;
    private final long seed;

    /// Simulates the script `check-guest`, which an agent runs to test the service in its guest. The script may prolong a
    /// call (`delay`), and fail it (`run` returns false).
    private final SimulatedServices services;

    /// Resources whose monitors fail until they are started again.
    private final Set<String> unhealthy = new HashSet<>();

    /// How many of the next monitors hang, by resource.
    private final Map<String, Integer> hanging = new HashMap<>();

    /// The hosts on which the definition of a VM is missing.
    private final Set<Copy> missingDefinitions = new HashSet<>();

    private final Set<Copy> missingDisks = new HashSet<>();
    private final Set<Copy> missingAgents = new HashSet<>();

    /// The hypervisor's error message from the last migration, by resource.
    private final Map<String, String> errors = new HashMap<>();

    /// The VMs whose backup is running.
    private final Set<String> backups = new HashSet<>();

    /// A resource on one host.
    private record Copy(String resource, NodeName host) {}

    /// The migrations that continue after their agent was killed.
    private final OrphanedMigrations orphans;

    SimulatedAgents(
            ActualResources running,
            OrphanedMigrations orphans,
            Predicate<NodeName> isUp,
            List<NodeName> remoteNodes,
            SimulatedServices services,
            long seed) {
        this.services = services;
        this.remoteNodes = remoteNodes;
        this.orphans = orphans;
        this.running = running;
        this.isUp = isUp;
        this.seed = seed;
    }

    /// Returns how long the call takes without an injected fault. A migration that can't begin fails quickly.
    Duration duration(AgentCall call, NodeName host) {
        // A paused guest does not shut down, so the agent destroys it shortly before the timeout.
        if (call.is(Task.STOP)
                && (isPaused(call.resource(), host)
                        || (services.hasPanicked(call.resource())
                                && running.runs(call.resource(), host)))
                && call.timeout().compareTo(GRACE) > 0) return call.timeout().minus(GRACE);
        return Duration.ofMillis(
                        switch (call.action()) {
                            case Task.MIGRATE_TO ->
                                    missingDisk(call).isPresent()
                                                    || backups.contains(call.resource())
                                                    || !running.isThere(call.resource(), host)
                                            ? QUICK_MILLIS
                                            : migrationMillis(call.resource());
                            case Task.START -> 3_000;
                            case Task.STOP -> running.isThere(call.resource(), host) ? 2_000 : 500;
                            case Task.MIGRATE_FROM, Task.PROMOTE, Task.DEMOTE -> 1_000;
                            default -> QUICK_MILLIS;
                        })
                .plus(services.delay(call));
    }

    /// Returns the duration of a migration, which depends only on the VM's id and the seed. The connection to a remote node
    /// has no memory to copy, and moves at once.
    private int migrationMillis(String resource) {
        if (remoteNodes.contains(new NodeName(resource))) return QUICK_MILLIS;
        return new SplittableRandom(seed * 31 + resource.hashCode())
                .nextInt(MIN_MIGRATION_MILLIS, MAX_MIGRATION_MILLIS);
    }

    /// Whether an agent would find the resource on the host, running or paused.
    boolean isThere(String resource, NodeName host) {
        return running.isThere(resource, host);
    }

    private boolean isPaused(String resource, NodeName host) {
        return running.isThere(resource, host) && !running.runs(resource, host);
    }

    void removeDefinition(String resource, NodeName host) {
        missingDefinitions.add(new Copy(resource, host));
    }

    void restoreDefinition(String resource, NodeName host) {
        missingDefinitions.remove(new Copy(resource, host));
    }

    boolean lacksDefinition(String resource, NodeName host) {
        return missingDefinitions.contains(new Copy(resource, host));
    }

    void removeAgent(String resource, NodeName host) {
        missingAgents.add(new Copy(resource, host));
    }

    boolean lacksAgent(String resource, NodeName host) {
        return missingAgents.contains(new Copy(resource, host));
    }

    void removeDisk(String resource, NodeName host) {
        missingDisks.add(new Copy(resource, host));
    }

    void restoreDisk(String resource, NodeName host) {
        missingDisks.remove(new Copy(resource, host));
    }

    void beginBackup(String resource) {
        backups.add(resource);
    }

    void endBackup(String resource) {
        backups.remove(resource);
    }

    Optional<DiskJob> backup(String resource, NodeName host) {
        return backups.contains(resource) && running.runs(resource, host)
                ? Optional.of(new DiskJob(resource, Optional.empty()))
                : Optional.empty();
    }

    /// Returns the results that the host's migration prechecks would have.
    List<PrecheckResult> precheck(String resource, NodeName host) {
        var place = new Copy(resource, host);
        if (!missingDefinitions.contains(place) && !missingDisks.contains(place))
            return backup(resource, host).stream()
                    .<PrecheckResult>map(it ->
                            new PrecheckResult.Found(
                                    resource, VmFinding.Kind.DISK_JOB, it.format()))
                    .toList();
        var vm = new Hypervisor.Guest(resource, Map.of("config", "/etc/vms/" + resource));
        if (missingDefinitions.contains(place)) return List.of(DefinitionPrecheck.missing(vm));
        var check = new DefinitionPrecheck(Definition.Kind.LIBVIRT, definition(resource));
        return check.run(vm, WITHOUT_DISKS);
    }

    /// Returns the error message of a migration whose target lacks the disk.
    Optional<String> missingDisk(AgentCall call) {
        return call.partner()
                .filter(target -> missingDisks.contains(new Copy(call.resource(), target)))
                .map(_ ->
                        "Cannot access storage file '%s': No such file or directory"
                                .formatted(disk(call.resource())));
    }

    Optional<String> lastError(String resource) {
        return Optional.ofNullable(errors.get(resource));
    }

    private static String disk(String resource) {
        return "/srv/vms/" + resource + ".img";
    }

    void makeUnhealthy(String resource) {
        unhealthy.add(resource);
    }

    void hangMonitors(String resource, int times) {
        hanging.put(resource, times);
    }

    /// Returns a fault if this monitor is to hang, and counts it against [#hangMonitors].
    Optional<Fault> hang(AgentCall call) {
        int left = hanging.getOrDefault(call.resource(), 0);
        if (left <= 0 || !call.recurs()) return Optional.empty();
        hanging.put(call.resource(), left - 1);
        return Optional.of(new Fault.Hangs());
    }

    /// Begins a call. A migration replaces or clears the last error, and creates a paused domain on its target if the guest
    /// is on the source.
    void begin(AgentCall call, NodeName host) {
        if (call.is(Task.START)) running.beginStart(call.resource(), host);
        if (call.is(Task.MIGRATE_TO))
            errors.compute(call.resource(), (_, _) -> missingDisk(call).orElse(null));
        if (call.is(Task.MIGRATE_TO) && running.isThere(call.resource(), host))
            call.partner()
                    .filter(isUp)
                    .ifPresent(target -> running.addPausedCopy(call.resource(), target));
    }

    /// Returns the exit reason of the call. Call this before [#perform].
    String exitReason(AgentCall call, NodeName host) {
        return call.is(Task.MIGRATE_TO) && !running.isThere(call.resource(), host)
                ? call.resource() + ": migrate_to: Not active locally!"
                : "";
    }

    /// Does the work and returns the exit code.
    int perform(AgentCall call, NodeName host, Instant now) {
        String resource = call.resource();
        if (missingDefinitions.contains(new Copy(resource, host)))
            return reject(
                    call,
                    /* monitorExitCode= */ ExitCode.NOT_INSTALLED,
                    /* otherExitCode= */ ExitCode.NOT_INSTALLED);
        if (!call.valid())
            return reject(
                    call,
                    /* monitorExitCode= */ ExitCode.ERROR,
                    /* otherExitCode= */ ExitCode.NOT_CONFIGURED);
        // The connection to a remote node can't start while that node is off.
        if (call.is(Task.START)
                && remoteNodes.stream().anyMatch(it -> it.isSame(resource) && !isUp.test(it)))
            return ExitCode.ERROR;
        // After a change of parameters, the call may name another guest than the running one.
        if (!call.is(Task.START) && running.runsOtherThan(call.guest(), resource, host))
            return exitCodeForOtherGuest(call);
        return switch (call.action()) {
            case Task.START -> {
                unhealthy.remove(resource);
                if (!running.runs(resource, host)) services.started(resource, host);
                running.start(resource, call.guest(), host, now);
                services.run(call, host);
                yield ExitCode.OK;
            }
            case Task.STOP -> {
                // A backup ends with its guest.
                if (running.runs(resource, host)) backups.remove(resource);
                running.stop(resource, host, now);
                orphans.notice();
                yield ExitCode.OK;
            }
            case Task.MONITOR -> monitor(call, host);
            case Task.PROMOTE -> changeRole(resource, host, Role.PROMOTED);
            case Task.DEMOTE -> changeRole(resource, host, Role.STARTED);
            case Task.MIGRATE_TO -> migrate(call, host);
            case Task.MIGRATE_FROM ->
                    running.runs(resource, host) && services.run(call, host)
                            ? ExitCode.OK
                            : ExitCode.ERROR;
            default -> ExitCode.OK;
        };
    }

    /// Returns the exit code for a missing domain XML or invalid parameters. In these cases `VirtualDomain` does not look for the
    /// guest: a probe reports "not running", and a stop reports success.
    private int reject(AgentCall call, int monitorExitCode, int otherExitCode) {
        undo(call);
        return switch (call.action()) {
            case Task.STOP -> ExitCode.OK;
            case Task.MONITOR -> call.recurs() ? monitorExitCode : ExitCode.NOT_RUNNING;
            default -> otherExitCode;
        };
    }

    /// Returns the exit code if the call's parameters name another guest than the one that runs.
    private int exitCodeForOtherGuest(AgentCall call) {
        undo(call);
        return switch (call.action()) {
            case Task.STOP -> ExitCode.OK;
            case Task.MONITOR -> ExitCode.NOT_RUNNING;
            default -> ExitCode.ERROR;
        };
    }

    /// Applies what the agent really did before it reported a failure.
    void fail(AgentCall call, Fault.Done done, NodeName host, Instant now) {
        switch (done) {
            case NOTHING -> undo(call);
            case EVERYTHING -> {
                if (!call.is(Task.MONITOR)) perform(call, host, now);
            }
            case COPY_LEFT -> {}
            case CRASHED -> {
                undo(call);
                running.crash(call.resource(), host, now);
            }
        }
    }

    /// Kills the agent at its timeout. With `--p2p` or `--postcopy` libvirt continues the migration. Otherwise the paused
    /// domain on the target is removed, unless the hypervisor can't end a migration at its timeout
    /// ([GuestCapability#TIMEOUT]).
    ///
    /// @param due when the call would have ended
    void kill(AgentCall call, NodeName host, Instant due) {
        boolean outlivesAgent =
                call.is(Task.MIGRATE_TO)
                        && (call.options().contains("--p2p")
                                || call.options().contains("--postcopy"));
        if (outlivesAgent) {
            orphans.adopt(call, host, due);
            orphans.notice();
        } else if (!call.lacks(GuestCapability.TIMEOUT)) undo(call);
    }

    /// Removes the paused domain that an unfinished migration leaves.
    void undo(AgentCall call) {
        if (call.is(Task.MIGRATE_TO))
            call.partner().ifPresent(target -> running.removePausedCopy(call.resource(), target));
    }

    /// Returns a monitor's exit code. `VirtualDomain` reports a paused domain as running; only a deeper check sees the
    /// difference.
    private int monitor(AgentCall call, NodeName host) {
        String resource = call.resource();
        if (!running.isThere(resource, host)) return ExitCode.NOT_RUNNING;
        if (!running.runs(resource, host)) return call.level() > 0 ? ExitCode.ERROR : ExitCode.OK;
        if ((call.recurs() && unhealthy.contains(resource)) || !services.run(call, host))
            return ExitCode.ERROR;
        return running.role(resource, host) == Role.PROMOTED ? ExitCode.PROMOTED : ExitCode.OK;
    }

    private int changeRole(String resource, NodeName host, Role role) {
        if (!running.runs(resource, host)) return ExitCode.NOT_RUNNING;
        running.setRole(resource, host, role);
        return ExitCode.OK;
    }

    /// Ends a migration. It succeeds only if the paused domain that [#begin] has created is still on the target.
    private int migrate(AgentCall call, NodeName host) {
        String resource = call.resource();
        NodeName target = call.partner().orElseThrow();
        if (running.runs(resource, host)
                && isUp.test(target)
                && missingDisk(call).isEmpty()
                && !backups.contains(resource)
                && running.isThere(resource, target)) {
            running.migrate(resource, host, target);
            services.migrated(resource);
            return ExitCode.OK;
        }
        undo(call);
        return ExitCode.ERROR;
    }

    private static String definition(String resource) {
        return """
        <domain type='kvm'>
          <name>%s</name>
          <memory unit='GiB'>1</memory>
          <devices><disk type='file'><source file='%s'/><target dev='vda'/></disk></devices>
        </domain>
        """
                .formatted(resource, disk(resource));
    }

    void afterScript(SimulatedHost.Call running, Runnable end) {
        services.awaitWitness(running, end);
    }
}

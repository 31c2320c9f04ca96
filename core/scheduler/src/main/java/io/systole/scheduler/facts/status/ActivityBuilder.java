package io.systole.scheduler.facts.status;

import io.systole.cib.status.FailedCheck;
import io.systole.model.Interval;
import io.systole.model.Role;
import io.systole.scheduler.facts.hostfact.UnfitHosts;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Collective;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import io.systole.scheduler.facts.migrationhistory.MigrationAttempt;
import io.systole.scheduler.facts.migrationhistory.MigrationStatus;
import io.systole.scheduler.facts.service.ServiceHealth;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.ResourceActivity.Lock;
import io.systole.scheduler.facts.situation.ResourceActivity.Pending;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The mutable state of a resource while the status is being read. It becomes a [ResourceActivity], which documents the
/// fields of the same name.
final class ActivityBuilder {
    final Resource resource;
    final List<Node> active = new ArrayList<>(0);

    /// The nodes with a leftover: the resource does not run there, but must still be stopped there.
    final List<Node> leftovers = new ArrayList<>(0);

    final Set<Node> knownOn = new LinkedHashSet<>(2);
    private @Nullable ServiceHealthBuilder health;
    Role role = Role.STOPPED;
    Role requestedRole = Role.UNKNOWN;
    boolean managed;
    boolean blocked;
    boolean maintenance;
    boolean failed;
    boolean stopToRecover;
    boolean startPending;
    boolean failureIgnored;
    boolean migratable;

    /// The resource kept running after a change of its parameters, and has not been started since.
    boolean keptAfterChange;

    /// The agent can't find the resource with its changed parameters.
    boolean missedAfterChange;

    /// Present while the check of the changed parameters (`on-change=keep`) has no clear result.
    Optional<InconclusiveChange> changeDoubt = Optional.empty();

    /// The resource is no longer configured, and its history names the VM or container that contained it.
    boolean removedWithLauncher;

    Interval failureTimeout;

    /// The migration whose `migrate_to` has succeeded, and whose `migrate_from` has no result yet.
    Optional<MigrationAttempt> halfDone = Optional.empty();

    MigrationStatus migrations = MigrationStates.NO_MIGRATION;
    UnfitHosts unfit = UnfitHosts.NONE;
    Optional<Pending> pending = Optional.empty();

    /// The name of this instance in the histories, if it differs from its id.
    Optional<String> historyId = Optional.empty();

    Optional<Lock> lock = Optional.empty();

    /// The node to which the resource seems to have migrated, if no arrival monitor has run there since.
    Optional<Node> uncheckedOn = Optional.empty();

    ActivityBuilder(Resource resource) {
        this.resource = resource;
        this.managed = !resource.options().unmanaged();
        this.maintenance = resource.options().maintenance();
        this.failureTimeout = resource.options().failureTimeout();
        this.migratable = resource instanceof Primitive primitive && primitive.isMigratable();
        limitNextRole();
    }

    /// Lowers `requestedRole`, the highest role that the resource may have next, to its `target-role`. A limit that the
    /// history has set is never raised. `UNKNOWN` means that there is no limit.
    void limitNextRole() {
        Role wanted = resource.options().targetRole();
        if (wanted == Role.UNKNOWN) return;
        if (requestedRole == Role.UNKNOWN || requestedRole.above(wanted)) requestedRole = wanted;
    }

    /// Makes a member of an unmanaged group or clone unmanaged, whatever its own options say, unless the member is meant to stop.
    /// Otherwise the member could be stopped but never started again, because its start waits for the start of its parent.
    void followUnmanagedParent() {
        if (requestedRole == Role.STOPPED) return;
        for (var at = resource.parent(); at.isPresent(); at = at.get().parent())
            if (at.get().options().unmanaged()) managed = false;
    }

    ServiceHealthBuilder health(Primitive self) {
        if (health == null) health = new ServiceHealthBuilder(self);
        return health;
    }

    Optional<FailedCheck> failedCheck() {
        return health == null || startPending ? Optional.empty() : health.build().failure();
    }

    /// Marks the resource as failed in a way that only a stop can recover.
    void failToStop() {
        failed = true;
        stopToRecover = true;
    }

    void block() {
        managed = false;
        blocked = true;
    }

    /// Returns the role of an active instance that isn't promoted.
    Role activeRole() {
        return resource.top().options().promotable() ? Role.UNPROMOTED : Role.STARTED;
    }

    /// Returns the name by which fail-count attributes refer to the resource.
    String name() {
        return historyId.orElse(resource.id());
    }

    ResourceActivity freeze(Function<Resource, ActivityBuilder> builders) {
        return new ResourceActivity(
                highest(resource, builders, builder -> builder.role),
                highest(resource, builders, builder -> builder.requestedRole),
                List.copyOf(active),
                Collections.unmodifiableSet(knownOn),
                managed,
                blocked,
                maintenance,
                failed,
                stopToRecover,
                startPending,
                failureIgnored,
                migratable,
                migrations,
                unfit,
                pending,
                historyId,
                lock,
                new ResourceActivity.Change(keptAfterChange, missedAfterChange, changeDoubt),
                health == null ? ServiceHealth.HEALTHY : health.build());
    }

    /// A group or clone has the highest role of its children, a bundle has none.
    private static Role highest(
            Resource resource,
            Function<Resource, ActivityBuilder> builders,
            Function<ActivityBuilder, Role> role) {
        return switch (resource) {
            case Primitive primitive -> role.apply(builders.apply(primitive));
            case Bundle _ -> Role.UNKNOWN;
            case Collective collective -> {
                Role highest = Role.UNKNOWN;
                for (Resource child : collective.children())
                    highest = highest.orHigher(highest(child, builders, role));
                yield highest;
            }
        };
    }
}

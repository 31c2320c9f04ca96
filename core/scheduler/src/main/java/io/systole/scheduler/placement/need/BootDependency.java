package io.systole.scheduler.placement.need;

import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import java.util.List;
import java.util.function.Predicate;

/// A dependency that restarts its dependant when it *boots*: when it comes up after having been down. It is one resource, or a
/// set with `require-all=false`, and is up while a minimum of its members is. A clone is up while any instance runs, in a cloned
/// group one of each member.
public record BootDependency(List<Resource> members, int minimum) {

    public List<Primitive> primitives() {
        return members.stream().flatMap(it -> it.primitives().stream()).toList();
    }

    /// Whether the dependency is up if these primitives are.
    public boolean isUpWith(Predicate<Primitive> isUp) {
        int up = 0;
        for (Resource member : members) if (isUpWith(member, isUp)) up++;
        return up >= minimum;
    }

    private static boolean isUpWith(Resource member, Predicate<Primitive> isUp) {
        var parts = member.primitives();
        if (!(member instanceof Clone)) return parts.stream().allMatch(isUp);
        var up = parts.stream().filter(isUp).map(Primitive::baseId).toList();
        return !up.isEmpty() && parts.stream().map(Primitive::baseId).allMatch(up::contains);
    }

    /// Whether probes must yet show that a primitive runs, although it counts as active.
    public boolean isInDoubt(Situation situation) {
        return primitives().stream().anyMatch(it -> isSought(it, situation));
    }

    private static boolean isSought(Primitive resource, Situation situation) {
        return situation.of(resource).migration() instanceof MigrationState.Uncertain it
                && !it.toProbe().isEmpty();
    }

    /// Returns the primitives that are down, have failed or are lost, and whose start would be a part of a boot.
    public List<Primitive> down(Situation situation) {
        return booting(situation).stream().filter(it -> !situation.isServing(it)).toList();
    }

    /// Returns the primitives whose start or restart would be a part of a boot. Of a clone or a set, there are none while
    /// enough members have not failed, and are neither lost nor in doubt.
    public List<Primitive> booting(Situation situation) {
        boolean isRedundant =
                members.size() > minimum || members.stream().anyMatch(Clone.class::isInstance);
        if (!isRedundant) return primitives();
        Predicate<Primitive> serves =
                it ->
                        situation.isServing(it)
                                && !isSought(it, situation)
                                && !situation.followsFailedMember(it);
        return isUpWith(serves)
                ? List.of()
                : primitives().stream().filter(serves.negate()).toList();
    }
}

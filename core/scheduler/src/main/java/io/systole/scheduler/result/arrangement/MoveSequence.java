package io.systole.scheduler.result.arrangement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// An order of starts and migrations in which no host is overfilled on the way. A migrating VM takes room on both hosts.
///
/// The arrivals on each host come in *stages*, of which each waits for some departures. Example: a and b go to n1, and c leaves it. If a fits
/// at once, it is in stage 0, whereas c must have left before stage 1, in which b arrives.
final class MoveSequence {
    /// The stage of a departure for which nothing waits.
    private static final int NEVER = Integer.MAX_VALUE;

    private final RoomModel model;
    private final GrantedGoals granted;
    private final int[] hosts;

    /// With all departures so far, and with only those that an arrival has waited for.
    private final HostLoads actual;

    private final HostLoads awaited;

    /// By host, the departures that no arrival has waited for.
    private final List<List<Runnable>> unawaited = new ArrayList<>();

    private final int[] stages;
    private final int[] arrivals;
    private final int[] departures;

    /// By part and host, the stage in which it comes up, or before which it goes down.
    private final int[][] partStages;

    /// @param hosts by claim
    /// @param end   the loads with each claim on its host
    static Optional<MoveSequence> of(
            RoomModel model, GrantedGoals granted, List<Unit> units, int[] hosts, HostLoads end) {
        var sequence = new MoveSequence(model, granted, hosts);
        sequence.begin(end);
        return Optional.of(sequence).filter(it -> it.moveAll(units, end));
    }

    private MoveSequence(RoomModel model, GrantedGoals granted, int[] hosts) {
        this.model = model;
        this.granted = granted;
        this.hosts = hosts;
        actual = new HostLoads(model);
        awaited = new HostLoads(model);
        stages = new int[model.hosts()];
        arrivals = new int[hosts.length];
        departures = new int[hosts.length];
        Arrays.fill(departures, NEVER);
        partStages = new int[model.parts().size()][model.hosts()];
        for (int host = 0; host < model.hosts(); host++) unawaited.add(new ArrayList<>());
    }

    /// Puts all where it is now, and stops what does not migrate away.
    private void begin(HostLoads end) {
        for (Claim claim : model.claims()) {
            if (claim.home == Claim.NOWHERE) continue;
            actual.add(claim, claim.home);
            awaited.add(claim, claim.home);
            if (hosts[claim.index] != claim.home && !migrates(claim)) depart(claim);
        }
        for (SharedPart part : model.parts())
            for (int host : part.upNow().stream().toArray()) {
                awaited.changeUsers(part, host, 1);
                if (end.isUp(part, host)) actual.changeUsers(part, host, 1);
                else {
                    partStages[part.index()][host] = NEVER;
                    unawaited.get(host).add(() -> awaited.changeUsers(part, host, -1));
                }
            }
    }

    private boolean migrates(Claim claim) {
        return claim.isServing
                && hosts[claim.index] != Claim.NOWHERE
                && (claim.isFixed || granted.keeps(claim));
    }

    private void depart(Claim claim) {
        actual.remove(claim, claim.home);
        unawaited
                .get(claim.home)
                .add(() -> {
                    awaited.remove(claim, claim.home);
                    departures[claim.index] = stages[claim.home];
                });
    }

    /// Makes all moves that fit, then frees their room, and so on. Moves whose room is awaited come first, because others could block them.
    private boolean moveAll(List<Unit> units, HostLoads end) {
        var open = new ArrayList<Unit>();
        var coming = new BitSet();
        var targets = new BitSet();
        for (Unit unit : units) {
            int host = hosts[unit.claims.getFirst().index];
            if (unit.isResident
                    && host == unit.anchor
                    && unit.claims.stream().allMatch(it -> it.home == host)) continue;
            List<Claim> arriving = unit.claims.stream().filter(it -> it.home != host).toList();
            if (arriving.isEmpty()) continue;
            open.add(new Unit(arriving, granted));
            arriving.forEach(it -> coming.set(it.index, !it.isServing));
            targets.set(host);
        }
        open.sort(
                Comparator.comparing(unit ->
                        unit.claims.stream()
                                .noneMatch(it ->
                                        migrates(it)
                                                && it.home != Claim.NOWHERE
                                                && targets.get(it.home))));
        while (!open.isEmpty()) {
            var moved = new ArrayList<Unit>();
            for (int before = -1; before < moved.size(); ) {
                before = moved.size();
                for (Iterator<Unit> all = open.iterator(); all.hasNext(); ) {
                    Unit unit = all.next();
                    if (!isReady(unit, coming)) continue;
                    arrive(unit, end);
                    unit.claims.forEach(it -> coming.clear(it.index));
                    moved.add(unit);
                    all.remove();
                }
            }
            if (moved.isEmpty()) return false;
            for (Unit unit : moved)
                for (Claim claim : unit.claims)
                    if (claim.home != Claim.NOWHERE && migrates(claim)) depart(claim);
        }
        return true;
    }

    /// A start waits for those of its dependencies, so it must not come before them here.
    private boolean isReady(Unit unit, BitSet coming) {
        Claim first = unit.claims.getFirst();
        if (first.isFixed) return true;
        for (Claim claim : unit.claims)
            for (Claim need : claim.needs)
                if (coming.get(need.index) && !unit.claims.contains(need)) return false;
        return actual.fits(unit, hosts[first.index]);
    }

    private void arrive(Unit unit, HostLoads end) {
        int host = hosts[unit.claims.getFirst().index];
        if (!awaited.fits(unit, host) && !unawaited.get(host).isEmpty()) awaitDepartures(host, end);
        for (SharedPart part : unit.parts)
            if (!awaited.isUp(part, host)) partStages[part.index()][host] = stages[host];
        for (Claim claim : unit.claims) {
            actual.add(claim, host);
            awaited.add(claim, host);
            arrivals[claim.index] = stages[host];
        }
    }

    private void awaitDepartures(int host, HostLoads end) {
        stages[host]++;
        unawaited.get(host).forEach(Runnable::run);
        unawaited.get(host).clear();
        for (SharedPart part : model.parts())
            if (partStages[part.index()][host] == NEVER
                    && !awaited.isUp(part, host)
                    && !end.isUp(part, host)) partStages[part.index()][host] = stages[host];
    }

    int arrival(Claim claim) {
        return arrivals[claim.index];
    }

    /// Returns the first stage on the claim's home that waits for its departure.
    int departure(Claim claim) {
        return departures[claim.index];
    }

    int stage(SharedPart part, int host) {
        return partStages[part.index()][host];
    }
}

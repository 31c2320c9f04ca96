package io.systole.scheduler.result.arrangement;

import io.systole.scheduler.placement.decision.RoomProof;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Searches for a [Packing] of given goals, depth first.
///
/// It puts the largest homeless unit on the fullest host on which it fits. If that leads nowhere, it evicts residents, which become homeless
/// in turn. It allows 0 evictions, then 1, and so on, each time for a limited number of steps.
final class Packer {
    private final RoomModel model;
    private final GrantedGoals granted;
    private final Optional<Packing> former;
    private final List<Unit> units;
    private final HostLoads loads;
    private final int[] hosts;

    /// By host, the residents that could leave, the smallest first.
    private final List<List<Unit>> residents = new ArrayList<>();

    /// The smallest first, so that the next one is the last.
    private final List<Unit> homeless = new ArrayList<>();

    private final Comparator<Unit> bySize;
    private int stepsLeft;

    /// What is evicted from now on must be smaller than this.
    private double shareLeft;

    private int steps;
    private Optional<Packing> found = Optional.empty();

    /// @param former a packing of fewer goals. Its evictions cost nothing, and its hosts are tried first
    Packer(RoomModel model, GrantedGoals granted, Optional<Packing> former) {
        this.model = model;
        this.granted = granted;
        this.former = former;
        units = granted.units();
        loads = new HostLoads(model);
        hosts = new int[model.claims().size()];
        Arrays.fill(hosts, Claim.NOWHERE);
        bySize =
                Comparator.comparingDouble(this::share)
                        .thenComparingInt(it -> -it.hosts.cardinality());
        for (int host = 0; host < model.hosts(); host++) residents.add(new ArrayList<>());
        for (Unit unit : units)
            if (!unit.isResident || wasEvicted(unit)) homeless.add(unit);
            else {
                put(unit, unit.anchor);
                if (unit.hosts.cardinality() > 1) residents.get(unit.anchor).add(unit);
            }
        homeless.sort(bySize);
    }

    private double share(Unit unit) {
        double share = loads.share(unit.size);
        for (SharedPart part : unit.parts) share += loads.share(part.size());
        return share;
    }

    private boolean wasEvicted(Unit unit) {
        return former.isPresent() && former.get().evicted().get(unit.claims.getFirst().index);
    }

    /// Returns a proof that there is no packing, if counting gives one.
    Optional<RoomProof> shortage() {
        return SlotCounter.find(model, loads, homeless, residents);
    }

    /// @param shareLimit the most evictions are allowed only if they are smaller than this together
    /// @param stepLimit  for each number of evictions
    Optional<Packing> search(int mostEvictions, double shareLimit, int stepLimit) {
        if (homeless.stream().anyMatch(it -> it.hosts.isEmpty()) || shortage().isPresent())
            return Optional.empty();
        for (int evictions = 0; evictions <= mostEvictions && found.isEmpty(); evictions++) {
            if (evictions == 1) residents.forEach(it -> it.sort(bySize));
            shareLeft = evictions == mostEvictions ? shareLimit : Double.POSITIVE_INFINITY;
            int allowed = stepLimit + homeless.size();
            stepsLeft = allowed;
            placeNext(evictions);
            steps += allowed - stepsLeft;
        }
        return found;
    }

    int steps() {
        return steps;
    }

    /// Returns whether a packing is found. Otherwise all changes are undone.
    private boolean placeNext(int evictions) {
        if (homeless.isEmpty()) return finish();
        if (--stepsLeft < 0 || (evictions == 0 && isRoomWasted())) return false;
        Unit unit = homeless.removeLast();
        int[] choices = choices(unit);
        boolean isFound = false;
        for (int i = 0; i < choices.length && !isFound && stepsLeft >= 0; i++)
            isFound =
                    loads.admits(unit, choices[i])
                            && !(i > 0 && areAlike(unit, choices[i - 1], choices[i], evictions))
                            && place(unit, choices[i], evictions);
        if (!isFound && evictions > 0 && stepsLeft >= 0)
            for (int host : byLeastEviction(unit, choices))
                isFound = isFound || makeRoom(unit, host, /* from= */ 0, evictions);
        if (!isFound) homeless.add(unit);
        return isFound;
    }

    /// Returns the hosts that lack room. First comes the one on which the smallest resident makes enough, and else the emptiest.
    private List<Integer> byLeastEviction(Unit unit, int[] choices) {
        double[] ranks = new double[model.hosts()];
        var full = new ArrayList<Integer>();
        for (int host : choices) {
            if (loads.fits(unit, host) || !loads.hasCopiesFor(unit, host)) continue;
            full.add(host);
            ranks[host] = 1e3 - loads.freeShare(host);
            for (Unit other : residents.get(host))
                if (isOn(other, host) && suffices(other, unit, host)) {
                    ranks[host] = loads.share(other.size);
                    break;
                }
        }
        full.sort(Comparator.comparingDouble(it -> ranks[it]));
        return full;
    }

    private boolean suffices(Unit resident, Unit unit, int host) {
        for (int kind = 0; kind < model.kinds(); kind++)
            if (loads.lack(unit, host, kind) > resident.size[kind]) return false;
        return true;
    }

    private boolean isOn(Unit unit, int host) {
        return hosts[unit.claims.getFirst().index] == host;
    }

    private boolean place(Unit unit, int host, int evictions) {
        // A unit that a newcomer joins is homeless, but should stay all the same.
        int cost = host == unit.anchor || unit.isResident ? 0 : unit.staying;
        if (cost > evictions) return false;
        put(unit, host);
        if (placeNext(evictions - cost)) return true;
        lift(unit);
        return false;
    }

    /// Evicts one more of the host's residents, from this position on.
    private boolean makeRoom(Unit unit, int host, int from, int evictions) {
        if (loads.fits(unit, host)) return place(unit, host, evictions);
        List<Unit> there = residents.get(host);
        Unit tried = null;
        for (int i = from; i < there.size() && evictions > 0 && stepsLeft >= 0; i++) {
            Unit other = there.get(i);
            double share = loads.share(other.size);
            if (other.staying > evictions
                    || share >= shareLeft
                    || !isOn(other, host)
                    || (tried != null && tried.isLike(other))
                    || !helps(other, unit, host, evictions, there.getLast())) continue;
            tried = other;
            stepsLeft--;
            lift(other);
            int at = Collections.binarySearch(homeless, other, bySize);
            at = at < 0 ? -at - 1 : at;
            homeless.add(at, other);
            other.hosts.clear(host);
            shareLeft -= share;
            boolean isFound = makeRoom(unit, host, i + 1, evictions - other.staying);
            shareLeft += share;
            other.hosts.set(host);
            if (isFound) return true;
            homeless.remove(at);
            put(other, host);
        }
        return false;
    }

    /// Whether the resident is a rival, or frees something that is lacking. The rest must be within reach of the further evictions.
    private boolean helps(Unit resident, Unit unit, int host, int evictions, Unit largest) {
        for (Claim rival : unit.rivals) if (resident.claims.contains(rival)) return true;
        boolean freesAny = false;
        for (int kind = 0; kind < model.kinds(); kind++) {
            long lack = loads.lack(unit, host, kind);
            if (lack <= 0 || (kind >= model.declared() && !unit.mustFit)) continue;
            long freed = resident.size[kind];
            for (SharedPart part : resident.parts) freed += part.size()[kind];
            if (model.kinds() == 1
                    && largest.parts.isEmpty()
                    && lack > freed + (evictions - resident.staying) * largest.size[kind])
                return false;
            freesAny |= freed > 0;
        }
        return freesAny;
    }

    /// Whether the homeless need more than the hosts have that can take the smallest of them.
    private boolean isRoomWasted() {
        for (int kind = 0; kind < model.declared(); kind++) {
            long least = Long.MAX_VALUE;
            long need = 0;
            for (Unit unit : homeless) {
                if (unit.size[kind] <= 0) continue;
                least = Math.min(least, unit.size[kind]);
                need += unit.size[kind];
            }
            for (int host = 0; host < model.hosts(); host++)
                if (loads.free(host, kind) >= least) need -= loads.free(host, kind);
            if (need > 0) return true;
        }
        return false;
    }

    private boolean areAlike(Unit unit, int one, int other, int evictions) {
        return evictions == 0
                && one != unit.anchor
                && loads.freeShare(one) == loads.freeShare(other)
                && loads.admits(unit, one)
                && homeless.stream()
                        .allMatch(it ->
                                it.rivals.isEmpty() && it.hosts.get(one) == it.hosts.get(other));
    }

    /// Returns the unit's hosts in the order in which they are tried.
    private int[] choices(Unit unit) {
        int[] choices = new int[unit.hosts.cardinality()];
        double[] ranks = new double[choices.length];
        int count = 0;
        for (int host = unit.hosts.nextSetBit(0);
                host >= 0;
                host = unit.hosts.nextSetBit(host + 1)) {
            double rank = rank(unit, host);
            int at = count++;
            for (; at > 0 && ranks[at - 1] > rank; at--) {
                choices[at] = choices[at - 1];
                ranks[at] = ranks[at - 1];
            }
            choices[at] = host;
            ranks[at] = rank;
        }
        return choices;
    }

    /// First comes the host that the unit has had, then those on which its parts are up and its memory suffices, the fullest first.
    private double rank(Unit unit, int host) {
        Claim first = unit.claims.getFirst();
        boolean overfills = false;
        for (int kind = model.declared(); kind < model.kinds(); kind++)
            overfills |= !unit.mustFit && loads.lack(unit, host, kind) > 0;
        if (!overfills && former.isPresent() && former.get().host(first) == host) return -3e6;
        if (host == unit.anchor) return -2e6;
        if (host == first.favourite) return -1e6;
        double rank = loads.freeShare(host);
        for (SharedPart part : unit.parts)
            if (!part.upNow().get(host) && !loads.isUp(part, host)) rank += 1e3;
        return overfills ? rank + 1e2 - 2 * loads.freeShare(host) : rank;
    }

    private void put(Unit unit, int host) {
        for (Claim claim : unit.claims) {
            loads.add(claim, host);
            hosts[claim.index] = host;
        }
    }

    private void lift(Unit unit) {
        for (Claim claim : unit.claims) {
            loads.remove(claim, hosts[claim.index]);
            hosts[claim.index] = Claim.NOWHERE;
        }
    }

    private boolean finish() {
        stepsLeft -= units.size() / 8;
        var evicted = new BitSet();
        for (Unit unit : units)
            for (Claim claim : unit.claims)
                if (granted.place(claim) != Claim.NOWHERE
                        && granted.place(claim) != hosts[claim.index]) evicted.set(claim.index);
        found =
                MoveSequence.of(model, granted, units, hosts, loads)
                        .map(it -> new Packing(granted, hosts, evicted, loads, it));
        return found.isPresent();
    }
}

package io.systole.scheduler.result.arrangement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/// Claims that get one host together.
final class Unit {
    final List<Claim> claims;
    final long[] size;
    final List<SharedPart> parts = new ArrayList<>();
    final List<Claim> rivals = new ArrayList<>();
    final BitSet hosts;

    /// The host on which some of the claims could stay.
    final int anchor;

    /// Whether all of them could stay there.
    final boolean isResident;

    /// How many of them could stay, and so move only for room.
    final int staying;

    /// Whether measured memory must suffice. It limits what could stay where it is, unless a rival may need that host, and what was granted that.
    final boolean mustFit;

    Unit(List<Claim> claims, GrantedGoals granted) {
        this.claims = claims;
        size = new long[claims.getFirst().size.length];
        hosts = granted.hosts(claims.getFirst());
        int place = Claim.NOWHERE;
        int placed = 0;
        for (Claim claim : claims) {
            for (int kind = 0; kind < size.length; kind++) size[kind] += claim.size[kind];
            for (SharedPart part : claim.parts) if (!uses(part)) parts.add(part);
            rivals.addAll(claim.rivals);
            if (claims.size() > 1) hosts.and(granted.hosts(claim));
            if (granted.place(claim) == Claim.NOWHERE) continue;
            place = granted.place(claim);
            placed++;
        }
        anchor = place;
        staying = placed;
        isResident = placed == claims.size();
        mustFit =
                claims.stream()
                                .allMatch(it ->
                                        it.mayStay
                                                && !it.mayOverfill
                                                && it.rivals.stream()
                                                        .allMatch(rival -> rival.mayStay))
                        || claims.stream().anyMatch(it -> granted.has(it, Goal.Kind.FITS));
        if (!isResident && rivals.stream().anyMatch(claims::contains)) hosts.clear();
    }

    private boolean uses(SharedPart wanted) {
        for (SharedPart part : parts) if (part.index() == wanted.index()) return true;
        return false;
    }

    /// Whether both are alike in all that the search looks at, so that it need try only one.
    boolean isLike(Unit other) {
        return Arrays.equals(size, other.size)
                && staying == other.staying
                && rivals.isEmpty()
                && other.rivals.isEmpty()
                && hosts.equals(other.hosts)
                && parts.size() == other.parts.size()
                && parts.stream().allMatch(other::uses);
    }
}

package io.systole.scheduler.result.arrangement;

import java.util.BitSet;
import java.util.stream.Stream;

/// What is on each host at one moment, and the room that is left.
final class HostLoads {
    private final RoomModel model;
    private final long[][] free;
    private final BitSet[] present;

    /// By part and host.
    private final int[][] users;

    /// On how many hosts each part is up.
    private final int[] copies;

    /// What a whole host is worth in each kind of capacity, so that kinds can be added up.
    private final double[] scales;

    /// Begins with empty hosts.
    HostLoads(RoomModel model) {
        this.model = model;
        free = model.capacities().stream().map(long[]::clone).toArray(long[][]::new);
        present = Stream.generate(BitSet::new).limit(model.hosts()).toArray(BitSet[]::new);
        users = new int[model.parts().size()][model.hosts()];
        copies = new int[model.parts().size()];
        scales = new double[model.kinds()];
        for (long[] capacity : model.capacities())
            for (int kind = 0; kind < scales.length; kind++)
                scales[kind] = Math.max(scales[kind], Math.max(1, capacity[kind]));
    }

    void add(Claim claim, int host) {
        change(claim, host, 1);
    }

    void remove(Claim claim, int host) {
        change(claim, host, -1);
    }

    private void change(Claim claim, int host, int sign) {
        take(claim.size, host, sign);
        present[host].set(claim.index, sign > 0);
        for (SharedPart part : claim.parts) changeUsers(part, host, sign);
    }

    void changeUsers(SharedPart part, int host, int sign) {
        boolean wasUp = isUp(part, host);
        users[part.index()][host] += sign;
        if (wasUp == isUp(part, host)) return;
        take(part.size(), host, sign);
        copies[part.index()] += sign;
    }

    private void take(long[] size, int host, int sign) {
        for (int kind = 0; kind < size.length; kind++) free[host][kind] -= sign * size[kind];
    }

    boolean isUp(SharedPart part, int host) {
        return users[part.index()][host] > 0;
    }

    boolean has(Claim claim, int host) {
        return present[host].get(claim.index);
    }

    long free(int host, int kind) {
        return free[host][kind];
    }

    /// Whether the unit can join what is on the host, without one copy too many of a part.
    boolean admits(Unit unit, int host) {
        return fits(unit, host) && hasCopiesFor(unit, host);
    }

    boolean hasCopiesFor(Unit unit, int host) {
        for (SharedPart part : unit.parts)
            if (!isUp(part, host) && copies[part.index()] >= part.limit()) return false;
        return true;
    }

    /// Whether the host has room for the unit, and none of its rivals.
    boolean fits(Unit unit, int host) {
        int kinds = unit.mustFit ? model.kinds() : model.declared();
        for (int kind = 0; kind < kinds; kind++) if (lack(unit, host, kind) > 0) return false;
        for (Claim rival : unit.rivals) if (has(rival, host)) return false;
        return true;
    }

    /// Returns how much the host lacks for the unit and its parts. Nothing is lacking of a kind that these don't need.
    long lack(Unit unit, int host, int kind) {
        long need = unit.size[kind];
        for (SharedPart part : unit.parts) if (!isUp(part, host)) need += part.size()[kind];
        return need <= 0 ? 0 : need - free[host][kind];
    }

    /// Returns the amounts as one figure, in hosts.
    double share(long[] amounts) {
        double share = 0;
        for (int kind = 0; kind < scales.length; kind++) share += amounts[kind] / scales[kind];
        return share;
    }

    double freeShare(int host) {
        return share(free[host]);
    }
}

package io.systole.scheduler.result.arrangement;

import io.systole.scheduler.placement.decision.RoomProof;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Looks for a [RoomProof], by counting the slots for each size that a homeless unit has.
final class SlotCounter {
    private SlotCounter() {}

    /// @param loads   with the residents
    /// @param movable by host, those of the residents that could leave
    static Optional<RoomProof> find(
            RoomModel model, HostLoads loads, List<Unit> homeless, List<List<Unit>> movable) {
        var open = new BitSet();
        homeless.forEach(it -> open.or(it.hosts));
        // Evicted residents may use further hosts.
        for (int before = 0; before < open.cardinality(); ) {
            before = open.cardinality();
            for (int host : open.stream().toArray())
                movable.get(host).forEach(it -> open.or(it.hosts));
        }
        for (int kind = 0; kind < model.declared(); kind++) {
            var amounts = new TreeSet<Long>(Comparator.reverseOrder());
            for (Unit unit : homeless) if (unit.size[kind] > 0) amounts.add(unit.size[kind]);
            if (amounts.isEmpty()) continue;
            amounts.add(1L);
            var proofs = new ArrayList<RoomProof>();
            for (long amount : amounts) {
                RoomProof count = count(model, loads, homeless, movable, open, kind, amount);
                if (count.wanted() <= count.slots()) continue;
                // These are easiest to follow: a number of resources, and the sums.
                if (count.wanted() == count.resources() || amount == 1) return Optional.of(count);
                proofs.add(count);
            }
            if (!proofs.isEmpty()) return Optional.of(proofs.getFirst());
        }
        return Optional.empty();
    }

    /// A unit counts as often as it contains the amount. An overfilled host may keep what it has.
    private static RoomProof count(
            RoomModel model,
            HostLoads loads,
            List<Unit> homeless,
            List<List<Unit>> movable,
            BitSet open,
            int kind,
            long amount) {
        long wanted = 0;
        long resources = 0;
        long slots = 0;
        for (Unit unit : homeless) {
            wanted += Math.max(0, unit.size[kind]) / amount;
            if (unit.size[kind] >= amount) resources++;
        }
        for (int host : open.stream().toArray()) {
            long room = Math.max(0, loads.free(host, kind));
            for (Unit unit : movable.get(host)) {
                room += Math.max(0, unit.size[kind]);
                wanted += Math.max(0, unit.size[kind]) / amount;
                if (unit.size[kind] >= amount) resources++;
            }
            for (SharedPart part : model.parts())
                if (loads.isUp(part, host) && !movable.get(host).isEmpty())
                    room += part.size()[kind];
            slots += room / amount;
        }
        return new RoomProof(model.declaredKinds().get(kind), amount, wanted, slots, resources);
    }
}

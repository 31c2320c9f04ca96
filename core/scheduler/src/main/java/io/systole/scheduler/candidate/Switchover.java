package io.systole.scheduler.candidate;

import io.systole.model.Role;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.OnDrain;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.placement.BanReason;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.replanning.PlanReview;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Proposes to move a promoted instance, or storage, that is held for less important VMs than one that is down, and may not run beside it. Those
/// give way. A VM that a drain has stopped is no reason for that, nor is one that may yet be found there.
public final class Switchover {
    private Switchover() {}

    public static Holds holds(PlanReview review) {
        var situation = review.situation();
        for (Hold hold : review.holds().inPlace()) {
            Node host = hold.node();
            boolean isStorage = hold.resource().isUnique() && hold.resource().agent().isStorage();
            if (situation.of(hold.resource()).role() != Role.PROMOTED && !isStorage) continue;
            boolean isDrained = situation.of(host).isDrained();
            Set<String> ids = review.needs().usersOf(hold.resource(), situation.inventory());
            var users =
                    situation.primitives().stream()
                            .filter(it -> ids.contains(it.baseId()))
                            .toList();
            var running = new ArrayList<>(users.stream().filter(situation::isServing).toList());
            for (Primitive down : users) {
                if (running.contains(down)
                        || review.assignment().node(down).isPresent()
                        || review.analysis().plans(down, it -> it.isProbe() && it.isOn(host))
                        || (isDrained && down.onDrain() == OnDrain.STOP)
                        || (isStorage
                                && !isDrained
                                && !review.assignment().initialScores(down).of(host).isNegative())
                        || running.stream()
                                .anyMatch(it ->
                                        it.isVm() && it.top().priority() >= down.top().priority()))
                    continue;
                var reason =
                        new BanReason.Displaced(new DirectedMove.Spares(down, /* isDown= */ true));
                var bans = new ArrayList<Holds.Ban>();
                // A user on another host does not follow the role, so it stops until the next plan.
                for (Primitive it : running)
                    for (Node node : situation.nodes())
                        if (node == host || !situation.isActiveOn(it, host))
                            bans.add(new Holds.Ban(it, node, reason));
                running.addAll(
                        isStorage ? hold.resource().top().primitives() : List.of(hold.resource()));
                return review.holds().without(running).withBans(bans);
            }
        }
        return review.holds();
    }
}

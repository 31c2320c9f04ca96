package io.systole.scheduler.arrangement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;

/// A set of [Goal]s, with all that follows from them: what runs needs its dependencies, and what keeps running needs them without a break.
final class GrantedGoals {
    private final RoomModel model;
    private final BitSet running;
    private final BitSet kept;
    private final BitSet leaving;

    /// Grants nothing but the fixed claims.
    GrantedGoals(RoomModel model) {
        this(model, new BitSet(), new BitSet(), new BitSet());
    }

    private GrantedGoals(RoomModel model, BitSet running, BitSet kept, BitSet leaving) {
        this.model = model;
        this.running = running;
        this.kept = kept;
        this.leaving = leaving;
    }

    GrantedGoals with(List<Goal> goals) {
        var more =
                new GrantedGoals(
                        model,
                        (BitSet) running.clone(),
                        (BitSet) kept.clone(),
                        (BitSet) leaving.clone());
        for (Goal goal : goals)
            if (goal.kind() == Goal.Kind.LEAVES) more.leaving.set(goal.claim().index);
            else more.grant(goal.claim(), /* keeps= */ goal.kind() == Goal.Kind.KEEPS_RUNNING);
        return more;
    }

    private void grant(Claim first, boolean keeps) {
        BitSet granted = keeps ? kept : running;
        var open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            Claim claim = open.pop();
            if (granted.get(claim.index) || (keeps && !claim.isServing)) continue;
            granted.set(claim.index);
            open.addAll(claim.needs);
        }
        if (keeps) grant(first, /* keeps= */ false);
    }

    boolean has(Goal goal) {
        return switch (goal.kind()) {
            case RUNS -> running.get(goal.claim().index);
            case KEEPS_RUNNING -> kept.get(goal.claim().index);
            case LEAVES -> leaving.get(goal.claim().index);
        };
    }

    boolean runs(Claim claim) {
        return claim.isFixed || running.get(claim.index);
    }

    boolean keeps(Claim claim) {
        return kept.get(claim.index);
    }

    boolean mayStay(Claim claim) {
        return claim.mayStay && !leaving.get(claim.index);
    }

    /// Returns the hosts that the claim may have, in a new set.
    BitSet hosts(Claim claim) {
        var hosts = new BitSet();
        if (claim.isFixed) hosts.set(claim.favourite);
        else {
            hosts.or(keeps(claim) ? claim.liveHosts : claim.startHosts);
            if (claim.isServing && claim.home != Claim.NOWHERE)
                hosts.set(claim.home, mayStay(claim));
        }
        return hosts;
    }

    /// Returns the claims that run, joined into those that must share a host.
    List<Unit> units() {
        int[] leaders = IntStream.range(0, model.claims().size()).toArray();
        for (Claim claim : model.claims())
            for (Claim partner : claim.partners)
                if (runs(claim) && runs(partner) && !areLeftApart(claim, partner))
                    leaders[leader(leaders, claim.index)] = leader(leaders, partner.index);
        var members = new LinkedHashMap<Integer, List<Claim>>();
        for (Claim claim : model.claims())
            if (runs(claim))
                members.computeIfAbsent(leader(leaders, claim.index), _ -> new ArrayList<>(1))
                        .add(claim);
        return members.values().stream().map(it -> new Unit(it, this)).toList();
    }

    /// Partners that are apart already may stay so. Otherwise one of them would be stopped if it can't migrate.
    private boolean areLeftApart(Claim one, Claim other) {
        return place(one) != Claim.NOWHERE
                && place(other) != Claim.NOWHERE
                && place(one) != place(other);
    }

    /// Returns the host that the claim has without a search.
    int place(Claim claim) {
        if (claim.isFixed) return claim.favourite;
        return mayStay(claim) ? claim.home : Claim.NOWHERE;
    }

    private static int leader(int[] leaders, int member) {
        int at = member;
        while (leaders[at] != at) {
            leaders[at] = leaders[leaders[at]];
            at = leaders[at];
        }
        return at;
    }
}

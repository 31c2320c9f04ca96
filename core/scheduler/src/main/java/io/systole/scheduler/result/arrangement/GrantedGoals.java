package io.systole.scheduler.result.arrangement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// A set of [Goal]s, with all that follows from them: what runs needs its dependencies, and what keeps running needs them without a break.
final class GrantedGoals {
    private final RoomModel model;

    /// The claims for which each kind is granted.
    private final Map<Goal.Kind, BitSet> claims = new EnumMap<>(Goal.Kind.class);

    /// Grants nothing but the fixed claims.
    GrantedGoals(RoomModel model) {
        this.model = model;
        for (Goal.Kind kind : Goal.Kind.values()) claims.put(kind, new BitSet());
    }

    GrantedGoals with(List<Goal> goals) {
        var more = new GrantedGoals(model);
        claims.forEach((kind, granted) -> more.of(kind).or(granted));
        for (Goal goal : goals) more.grant(goal.claim(), goal.kind());
        return more;
    }

    private BitSet of(Goal.Kind kind) {
        return Objects.requireNonNull(claims.get(kind));
    }

    private void grant(Claim first, Goal.Kind kind) {
        boolean keeps = kind == Goal.Kind.KEEPS_RUNNING;
        var open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            Claim claim = open.pop();
            if (has(claim, kind) || (keeps && !claim.isServing)) continue;
            of(kind).set(claim.index);
            if (keeps || kind == Goal.Kind.RUNS) open.addAll(claim.needs);
        }
        if (keeps) grant(first, Goal.Kind.RUNS);
    }

    boolean has(Goal goal) {
        return has(goal.claim(), goal.kind());
    }

    boolean has(Claim claim, Goal.Kind kind) {
        return of(kind).get(claim.index);
    }

    boolean runs(Claim claim) {
        return claim.isFixed || has(claim, Goal.Kind.RUNS);
    }

    boolean keeps(Claim claim) {
        return has(claim, Goal.Kind.KEEPS_RUNNING);
    }

    boolean mayStay(Claim claim) {
        return claim.mayStay && !has(claim, Goal.Kind.LEAVES);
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

package io.systole.scheduler.result.arrangement;

import io.systole.scheduler.facts.inventory.Primitive;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// What needs room on one host: a primitive, or the wish that a [SharedPart] is up on a certain host or on any. Hosts are numbers here.
/// Only [ClaimReader] and the lessons of [RoomSearch] change a claim.
final class Claim {
    static final int NOWHERE = -1;

    final int index;
    final Optional<Primitive> resource;

    /// By kind of capacity.
    final long[] size;

    /// Where it takes room now.
    int home = NOWHERE;

    /// The host that it gets if that has room.
    int favourite = NOWHERE;

    /// Whether it runs, and only a new placement would interrupt it.
    boolean isServing;

    /// Whether it serves, and its home need not be emptied at any price.
    boolean mayStay;

    /// Whether it may exceed the measured memory, as by `--force`.
    boolean mayOverfill;

    /// Whether something else than room decides its host, which is then its favourite.
    boolean isFixed;

    /// Where it could start.
    final BitSet startHosts = new BitSet();

    /// Where it could go without an interruption.
    final BitSet liveHosts = new BitSet();

    /// What must be up on its host.
    final List<SharedPart> parts = new ArrayList<>();

    /// What must run, on any host.
    final List<Claim> needs = new ArrayList<>();

    /// What must be on the same host if both run.
    final List<Claim> partners = new ArrayList<>();

    /// What must not be on the same host. Each has this claim as a rival, too.
    final List<Claim> rivals = new ArrayList<>();

    Claim(int index, Optional<Primitive> resource, long[] size) {
        this.index = index;
        this.resource = resource;
        this.size = size;
    }

    void restrictTo(BitSet hosts) {
        startHosts.and(hosts);
        liveHosts.and(hosts);
    }
}

package io.systole.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// Chooses the size, host, preferred host and anti-colocation of each VM in a generated cluster, from the seed of its
/// [ClusterShape].
///
/// The running VMs satisfy all constraints, so that the plan only has to empty the drained host.
final class ClusterLayout {
    /// The CPU and memory that a VM needs or a host offers.
    record Size(int cpu, int memory) {}

    private static final List<Size> SIZES =
            List.of(new Size(1, 1024), new Size(1, 2048), new Size(2, 4096), new Size(4, 8192));

    /// The factor by which capacity exceeds demand. The VMs of the drained host must fit on the other hosts, although constraints
    /// rule out some of these.
    private static final double SPARE = 1.5;

    private final ClusterShape shape;
    private final List<Size> sizes = new ArrayList<>();
    private final int[] hostOf;
    private final int[] preferredHosts;
    private final int[] avoidedVms;

    ClusterLayout(ClusterShape shape) {
        this.shape = shape;
        int vms = shape.vms();
        hostOf = new int[vms];
        preferredHosts = new int[vms];
        avoidedVms = new int[vms];
        var random = new Random(shape.seed());
        var order = new ArrayList<Integer>(vms);
        for (int vm = 0; vm < vms; vm++) order.add(vm);
        Collections.shuffle(order, random);
        for (int turn = 0; turn < vms; turn++) hostOf[order.get(turn)] = turn % shape.hosts();
        for (int vm = 0; vm < vms; vm++) {
            sizes.add(SIZES.get(random.nextInt(SIZES.size())));
            preferredHosts[vm] = vm % 3 == 0 ? random.nextInt(shape.hosts()) : -1;
            avoidedVms[vm] = vm % 10 == 7 ? avoidedVm(vm, random) : -1;
        }
    }

    /// Finds a VM on another host.
    private int avoidedVm(int vm, Random random) {
        for (int tries = 0; tries < 10; tries++) {
            int other = random.nextInt(shape.vms());
            if (hostOf[other] != hostOf[vm]) return other;
        }
        return -1;
    }

    Size size(int vm) {
        return sizes.get(vm);
    }

    int hostOf(int vm) {
        return hostOf[vm];
    }

    /// Returns the host that the VM prefers, or -1 if there is none.
    int preferredHost(int vm) {
        return preferredHosts[vm];
    }

    /// Returns the VM with which this one must not share a host, or -1 if there is none.
    int avoidedVm(int vm) {
        return avoidedVms[vm];
    }

    /// Returns the capacity of each host.
    Size capacity() {
        int cpu = sizes.stream().mapToInt(Size::cpu).sum();
        int memory = sizes.stream().mapToInt(Size::memory).sum();
        return new Size(share(cpu), share(memory));
    }

    private int share(int total) {
        return (int) Math.ceil(total * SPARE / (shape.hosts() - 1));
    }

    /// Returns the host in standby.
    int drained() {
        return shape.hosts() - 1;
    }
}

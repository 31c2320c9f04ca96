package io.systole.bench.balance;

import java.util.Arrays;
import java.util.Optional;

/// Balances load by the formula of Proxmox VE 9.2, for comparison in [BalanceBenchmark]. A host's load is the mean of its shares
/// of CPU and memory. If the imbalance of the hosts is above the threshold, the best single move is made, provided that the move
/// reduces the imbalance by a tenth.
record ProxmoxStrategy(Workload work, double threshold) implements Strategy {
    private static final double MOST_MEMORY = 0.95 * Workload.HOST_MEMORY;

    @Override
    public Optional<Move> next(int minute, int[] places) {
        var demand = new double[work.hosts()];
        var memory = new double[work.hosts()];
        for (int vm = 0; vm < places.length; vm++) {
            demand[places[vm]] += work.demand(vm, minute);
            memory[places[vm]] += work.memory(vm);
        }
        var shares = new double[places.length];
        var loads = new double[work.hosts()];
        for (int vm = 0; vm < places.length; vm++) {
            // Proxmox sees what is used, not what is needed.
            double used =
                    work.demand(vm, minute) / Math.max(Workload.HOST_CORES, demand[places[vm]]);
            shares[vm] = (used + (double) work.memory(vm) / Workload.HOST_MEMORY) / 2;
            loads[places[vm]] += shares[vm];
        }
        double sum = Arrays.stream(loads).sum();
        double squares = Arrays.stream(loads).map(it -> it * it).sum();
        if (imbalance(sum, squares) <= threshold) return Optional.empty();
        double best = 0.9 * imbalance(sum, squares);
        Optional<Move> move = Optional.empty();
        for (int vm = 0; vm < places.length; vm++)
            for (int target = 0; target < loads.length; target++) {
                if (target == places[vm] || memory[target] + work.memory(vm) > MOST_MEMORY)
                    continue;
                double after =
                        imbalance(
                                sum,
                                squares
                                        + 2
                                                * shares[vm]
                                                * (loads[target] - loads[places[vm]] + shares[vm]));
                if (after >= best) continue;
                best = after;
                move = Optional.of(new Move(vm, target));
            }
        return move;
    }

    /// Returns standard deviation / mean / √(hosts − 1) of the hosts' loads.
    private double imbalance(double sum, double squares) {
        double mean = sum / work.hosts();
        return Math.sqrt(Math.max(0, squares / work.hosts() - mean * mean) / (work.hosts() - 1))
                / mean;
    }
}

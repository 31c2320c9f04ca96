package io.systole.bench.balance;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A generated week of CPU and memory demand, minute by minute, with 20 VMs per host. On average they need 65 % of the CPU and
/// 60 % of the memory.
final class Workload {
    static final int HOST_CORES = 32;
    static final long HOST_MEMORY = 256 * 1024;
    static final int DAYS = 7;
    static final int MINUTES = DAYS * 24 * 60;

    private static final int VMS_PER_HOST = 20;
    private static final int STEP = 5;
    private static final int STEPS_PER_DAY = 24 * 60 / STEP;

    enum Kind {
        /// A daily rhythm, a drift over hours, and noise.
        SERVERS,
        /// Nearly idle, with bursts of one to six hours.
        JOBS
    }

    private final int hosts;
    private final long[] memory;

    /// The CPU demand in cores, by VM and five-minute step.
    private final double[][] cores;

    private Workload(int hosts, long[] memory, double[][] cores) {
        this.hosts = hosts;
        this.memory = memory;
        this.cores = cores;
    }

    static Workload of(Kind kind, int hosts, long seed) {
        var random = new SplittableRandom(seed);
        var memory = new long[hosts * VMS_PER_HOST];
        var cores = new double[memory.length][];
        for (int vm = 0; vm < memory.length; vm++) {
            int size = 1 << random.nextInt(4);
            memory[vm] = (long) size << random.nextInt(3);
            cores[vm] = kind == Kind.SERVERS ? server(random, size) : jobs(random, size);
        }
        double memoryScale = 0.6 * HOST_MEMORY * hosts / Arrays.stream(memory).sum();
        Arrays.setAll(memory, vm -> Math.round(memory[vm] * memoryScale));
        double cpuScale =
                0.65
                        * HOST_CORES
                        * hosts
                        / Arrays.stream(cores)
                                .mapToDouble(it -> Arrays.stream(it).average().orElseThrow())
                                .sum();
        for (double[] series : cores) Arrays.setAll(series, step -> series[step] * cpuScale);
        return new Workload(hosts, memory, cores);
    }

    private static double[] server(RandomGenerator random, int size) {
        var series = new double[MINUTES / STEP];
        double usual = -1.4 + 0.6 * random.nextGaussian();
        double phase = random.nextDouble();
        double drift = 0.5 * random.nextGaussian();
        for (int step = 0; step < series.length; step++) {
            drift = 0.98 * drift + 0.1 * random.nextGaussian();
            double rhythm = 0.4 * Math.sin(2 * Math.PI * (phase + (double) step / STEPS_PER_DAY));
            series[step] =
                    size
                            * Math.min(
                                    1,
                                    Math.exp(usual + rhythm + drift + 0.4 * random.nextGaussian()));
        }
        return series;
    }

    private static double[] jobs(RandomGenerator random, int size) {
        var series = new double[MINUTES / STEP];
        int left = 0;
        for (int step = 0; step < series.length; step++) {
            if (left == 0 && random.nextInt(STEPS_PER_DAY) == 0)
                left = random.nextInt(60 / STEP, 6 * 60 / STEP + 1);
            series[step] =
                    size * (left > 0 ? random.nextDouble(0.7, 1) : random.nextDouble(0.1, 0.3));
            left = Math.max(0, left - 1);
        }
        return series;
    }

    int hosts() {
        return hosts;
    }

    /// Returns the VM's memory in MiB.
    long memory(int vm) {
        return memory[vm];
    }

    int vms() {
        return memory.length;
    }

    double demand(int vm, int minute) {
        return cores[vm][minute / STEP];
    }
}

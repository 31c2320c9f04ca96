package io.systole.control.cluster.load;

import io.systole.control.cluster.view.Snapshot;
import io.systole.model.LenientParser;

/// The shares of CPU and memory, from 0 to 1, at which load balancing considers a host full.
public record LoadLimits(double cpu, double memory) {
    public static final LoadLimits DEFAULT = new LoadLimits(0.8, 0.9);

    public static LoadLimits of(Snapshot cluster) {
        return new LoadLimits(
                share(cluster, "balance-cpu", DEFAULT.cpu),
                share(cluster, "balance-memory", DEFAULT.memory));
    }

    private static double share(Snapshot cluster, String option, double fallback) {
        return cluster.observe()
                .option(option)
                .flatMap(LenientParser::percent)
                .map(it -> it / 100.0)
                .orElse(fallback);
    }
}

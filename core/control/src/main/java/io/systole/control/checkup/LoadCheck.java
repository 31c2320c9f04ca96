package io.systole.control.checkup;

import io.systole.control.Drain;
import io.systole.control.load.LoadLimits;
import io.systole.control.load.Loads;
import io.systole.model.NameList;
import java.util.List;
import java.util.function.Consumer;

/// Whether balancing has any room to work with.
final class LoadCheck {
    private LoadCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        Loads loads = Loads.of(cluster.snapshot()).only(it -> !Drain.isOn(cluster.document(), it));
        LoadLimits limits = LoadLimits.of(cluster.snapshot());
        var full = loads.hosts().keySet().stream().filter(it -> loads.isFull(it, limits)).toList();
        if (full.isEmpty()) return;
        found.accept(
                full.size() == loads.hosts().size()
                        ? Finding.of(
                                Finding.Severity.WARNING,
                                "All hosts are full, by their measured load.",
                                "No migration can relieve one. Add a host, or stop VMs.",
                                List.of())
                        : Finding.advice(
                                "Full by measured load: %s.".formatted(NameList.and(full)),
                                "The VMs there may lack CPU time or memory.",
                                "systole balance --plan"));
    }
}

package io.systole.cli.dev;

import io.systole.control.text.format.Display;
import io.systole.control.text.format.WrappedText;
import io.systole.simulated.ResourceCounters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The final report of `systole dev`: each VM's migrations, stops, crashes and downtime, and the resulting exit code.
public final class MaintenanceSummary {
    private final Map<String, ResourceCounters> vms;
    private final Map<String, String> neverRan;

    /// How the demo has ended: why hosts could not be drained, and whether the cluster has become idle.
    private final MaintenanceDemo.Ending ending;

    /// @param neverRan the VMs that never started, each with the reason, which may be empty
    private MaintenanceSummary(
            Map<String, ResourceCounters> vms,
            Map<String, String> neverRan,
            MaintenanceDemo.Ending ending) {
        this.vms = vms;
        this.neverRan = neverRan;
        this.ending = ending;
    }

    static MaintenanceSummary of(DevCluster dev, MaintenanceDemo.Ending ending) {
        var vms = new LinkedHashMap<String, ResourceCounters>();
        var neverRan = new LinkedHashMap<String, String>();
        for (String vm : dev.cluster().resources().vms()) {
            ResourceCounters measured = dev.cluster().running().counters(vm, dev.now());
            vms.put(vm, measured);
            if (measured.starts() == 0) neverRan.put(vm, dev.why(vm));
        }
        return new MaintenanceSummary(vms, neverRan, ending);
    }

    public int migrations() {
        return vms.values().stream().mapToInt(ResourceCounters::migrations).sum();
    }

    /// Returns how often a running VM was stopped by a plan.
    public int stops() {
        return vms.values().stream().mapToInt(ResourceCounters::stops).sum();
    }

    /// Returns how often a VM ran on two hosts at once.
    public int twice() {
        return vms.values().stream().mapToInt(ResourceCounters::twice).sum();
    }

    private int crashes() {
        return vms.values().stream().mapToInt(ResourceCounters::crashes).sum();
    }

    /// Returns the exit code of `systole dev`: 1 if a VM was stopped, ran twice or never ran; 12 if a host could not be
    /// drained; 75 if the cluster did not become idle.
    public int exitCode() {
        if (stops() > 0 || twice() > 0 || !neverRan.isEmpty()) return 1;
        if (!ending.blocked().isEmpty()) return 12;
        return ending.isSettled() ? 0 : 75;
    }

    public List<String> table() {
        int width = 4;
        for (String vm : vms.keySet()) width = Math.max(width, vm.length());
        String crashed = crashes() > 0 ? "  CRASHES" : "";
        var lines = new ArrayList<String>();
        for (String it : ending.blocked())
            lines.addAll(
                    new WrappedText(Display.PORTABLE).labelled("", it).toString().lines().toList());
        neverRan.forEach((vm, why) -> lines.add((vm + " never ran. " + why).strip()));
        if (!lines.isEmpty()) lines.add("");
        lines.add(("%-" + width + "s  MIGRATIONS  STOPS%s  INTERRUPTION").formatted("VM", crashed));
        for (var vm : vms.entrySet()) {
            var measured = vm.getValue();
            String crashes = crashes() > 0 ? "  %7d".formatted(measured.crashes()) : "";
            lines.add(
                    ("%-" + width + "s  %10d  %5d%s  %s")
                            .formatted(
                                    vm.getKey(),
                                    measured.migrations(),
                                    measured.stops(),
                                    crashes,
                                    interruptionText(measured.interruption())));
        }
        lines.add("");
        lines.add(conclusion());
        if (twice() > 0)
            lines.add("A VM ran on two hosts at once, %d times. This is a bug.".formatted(twice()));
        if (!ending.isSettled()) lines.add("The cluster has not become idle.");
        return lines;
    }

    private String conclusion() {
        return "%s, %s.".formatted(count(migrations(), "migration"), count(stops(), "stop"));
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private static String interruptionText(Duration interruption) {
        return interruption.isZero()
                ? "none"
                : String.format(Locale.ROOT, "%.1f s", interruption.toMillis() / 1000.0);
    }

    public Map<String, Object> data() {
        var list = new ArrayList<Map<String, Object>>();
        for (var vm : vms.entrySet()) {
            var measured = vm.getValue();
            var map = new LinkedHashMap<String, Object>();
            map.put("name", vm.getKey());
            map.put("migrations", measured.migrations());
            map.put("stops", measured.stops());
            map.put("crashes", measured.crashes());
            map.put("interruption-seconds", measured.interruption().toMillis() / 1000.0);
            list.add(map);
        }
        var all = new LinkedHashMap<String, Object>();
        all.put("machines", list);
        all.put("migrations", migrations());
        all.put("stops", stops());
        all.put("never-ran", List.copyOf(neverRan.keySet()));
        all.put(
                "obstacle",
                ending.blocked().isEmpty()
                        ? Optional.empty()
                        : Optional.of(String.join(" ", ending.blocked())));
        return all;
    }
}

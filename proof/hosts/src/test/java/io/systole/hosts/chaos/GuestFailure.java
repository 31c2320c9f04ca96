package io.systole.hosts.chaos;

import io.systole.hosts.cluster.Await;
import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.machine.Host;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;

/// A real failure of one guest, after all that a round has left in the histories. The guest must be started again.
record GuestFailure(String guest, Instant from, Instant until) {

    static GuestFailure play(Cluster cluster, long seed) {
        String guest =
                ChaosCluster.GUESTS.get(
                        new SplittableRandom(seed).nextInt(ChaosCluster.GUESTS.size()));
        Host host = cluster.host(cluster.where(guest));
        Instant from = Instant.now();
        switch (Math.floorMod(seed, 3)) {
            case 0 ->
                    untilStarted(
                            cluster,
                            guest,
                            "fails its checks until it is stopped",
                            () -> {
                                cluster.nextTime(
                                        "stop",
                                        guest,
                                        "rm /shared/faults/*.always; \"$agent\" stop");
                                cluster.eachTime("monitor", guest, unlessProbe("exit 1"));
                            });
            case 1 ->
                    untilStarted(
                            cluster, guest, "is killed", () -> host.run("xl destroy " + guest));
            default -> {
                // Both domains have the same disk, so neither can start while the other runs.
                host.run(
                        "sed '/^name/s/%1$s/other/' /shared/%1$s.cfg >/shared/other.cfg"
                                .formatted(guest));
                for (String domain : List.of("other", guest))
                    untilStarted(
                            cluster,
                            guest,
                            "gets the xmfile of the domain " + domain,
                            () ->
                                    cluster.setParameter(
                                            guest, "xmfile", "/shared/" + domain + ".cfg"));
            }
        }
        return new GuestFailure(guest, from, Instant.now());
    }

    private static void untilStarted(Cluster cluster, String guest, String what, Runnable fault) {
        System.out.println("  " + guest + " " + what);
        var watch = cluster.watch();
        fault.run();
        Await.until(guest + " is started anew", () -> !watch.operations("start", guest).isEmpty());
        cluster.untilIdle();
    }

    /// A fault of recurring monitors alone.
    static String unlessProbe(String bash) {
        return "if [[ ${OCF_RESKEY_CRM_meta_interval:-0} == 0 ]]; then exec \"$agent\" monitor; fi; "
                + bash;
    }

    /// Whether the outage is one of this guest, or of one that needs it, at that time.
    boolean explains(Outage outage) {
        return outage.until().isAfter(from)
                && outage.from().isBefore(until)
                && concerns(outage.guest());
    }

    private boolean concerns(String other) {
        return other.equals(guest)
                || ChaosCluster.NEEDS.getOrDefault(other, List.of()).stream()
                        .anyMatch(this::concerns);
    }
}

package io.systole.hosts.comparison;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.GuestStay;
import io.systole.hosts.cluster.Recorder;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Two guests under libvirt, to which one fault after the other happens. vm2 depends on vm1, which has `on-change=keep`.
public final class FaultCluster implements AutoCloseable {
    private final Cluster cluster;

    /// The domain that the `config` of vm1 names.
    private String domain = "vm1";

    public FaultCluster(Scheduler scheduler, String... hosts) {
        cluster = ClusterSetup.of(hosts).withFencing().scheduler(scheduler, hosts).start();
        for (Host host : cluster.hosts()) host.enableLibvirt();
        Host any = cluster.hosts().getFirst();
        any.run("echo 'test ! -e /shared/sick' >/shared/deep-check; chmod +x /shared/deep-check");
        cluster.add(
                domain("vm1")
                        .withParameter("force_stop", "true")
                        .withParameter("monitor_scripts", "/shared/deep-check")
                        .withMeta("on-change", "keep"),
                domain("vm2").withParameter("force_stop", "true"),
                order("vm1", "vm2"));
        any.run(
                "cibadmin --modify --xml-text '<op id=\"vm1-monitor\" interval=\"5s\" timeout=\"15s\"/>'");
        any.run("crm_attribute --type op_defaults --name timeout --update 60s");
    }

    public Cluster cluster() {
        return cluster;
    }

    /// The host of vm1.
    public Host host() {
        return cluster.host(cluster.where("vm1"));
    }

    public String guest() {
        return domain;
    }

    /// Clears what earlier faults have left. Then vm1 runs alone on a host that is not the coordinator.
    public void reset() {
        cluster.endFaults();
        for (Host host : cluster.hosts()) cluster.endStandby(host);
        Host coordinator = cluster.coordinator();
        var others = cluster.hosts().stream().filter(it -> it != coordinator).toList();
        cluster.move("vm1", others.getFirst());
        cluster.move("vm2", others.size() > 1 ? others.getLast() : coordinator);
        cluster.untilOn("vm1", others.getFirst());
        cluster.untilIdle();
        cluster.clearConstraints();
        coordinator.run("crm_resource --refresh --resource vm1");
        cluster.untilIdle();
    }

    /// Lets the `config` of vm1 name a new domain.
    public void nameAnotherDomain() {
        domain += "b";
        host().run("make-guest " + domain);
        cluster.setParameter("vm1", "config", "/shared/" + domain + ".xml");
    }

    /// Fails unless in the end just the configured domains run, and none has run twice.
    ///
    /// @return how many of the two guests were rebooted or ended
    public int rebootsBy(Consumer<FaultCluster> fault) {
        var guests = List.of(domain, "vm2");
        try (Recorder recorder = cluster.record()) {
            untilTicking(recorder);
            fault.accept(this);
            cluster.untilIdle();
            untilTicking(recorder);
            var running =
                    cluster.hosts().stream()
                            .flatMap(host -> host.run("virsh list --name").lines())
                            .filter(name -> !name.isBlank())
                            .sorted()
                            .toList();
            assertEquals(List.of(domain, "vm2"), running);
            assertEquals(List.of(), recorder.contradictions());
            return (int)
                    guests.stream()
                            .filter(guest ->
                                    !running.contains(guest)
                                            || stays(recorder, guest)
                                                            .map(GuestStay::boot)
                                                            .distinct()
                                                            .count()
                                                    > 1)
                            .count();
        }
    }

    private void untilTicking(Recorder recorder) {
        Instant now = Instant.now();
        for (String guest : List.of(domain, "vm2"))
            until(
                    guest + " runs",
                    () -> stays(recorder, guest).anyMatch(it -> it.until().isAfter(now)));
    }

    private static Stream<GuestStay> stays(Recorder recorder, String guest) {
        return recorder.stays().getOrDefault(guest, List.of()).stream();
    }

    /// Does something, and waits until this operation of vm1 has ended with this exit code.
    public void untilResult(String action, int exitCode, Runnable cause) {
        var watch = cluster.watch();
        cause.run();
        until(
                "the %s of vm1 ends with %d".formatted(action, exitCode),
                () ->
                        watch.operations(action, "vm1").stream()
                                .anyMatch(it -> it.exitCode() == exitCode));
    }

    /// Drains the host of vm1.
    public void drain() {
        Host host = host();
        cluster.standby(host);
        cluster.untilEmpty(host);
    }

    /// Moves vm1 to the host of vm2, and does something while it migrates.
    public void duringMigration(Runnable event) {
        duringMigration(Duration.ofSeconds(10), event);
    }

    void duringMigration(Duration length, Runnable event) {
        var watch = cluster.watch();
        cluster.nextTime(
                "migrate_to", "vm1", "sleep " + length.toSeconds() + "; \"$agent\" migrate_to");
        cluster.move("vm1", cluster.host(cluster.where("vm2")));
        until("vm1 is on its way", () -> watch.isUnderWay("migrate_to", "vm1"));
        pause(Duration.ofSeconds(2));
        event.run();
    }

    /// Does something, and waits until a host has been fenced and is back.
    void untilFenced(Runnable cause) {
        String fenced = "Peer .* was terminated";
        int before = cluster.logged(fenced).size();
        cause.run();
        until(
                "a host is fenced",
                Duration.ofSeconds(1),
                () -> cluster.logged(fenced).size() > before);
        cluster.repair();
        cluster.untilComplete();
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}

package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The packaged script under the stock agents of libvirt and Xen. The guests have no network, so a port on the hosts stands for
/// their service: only xen1 has it at first.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
class ServiceCheckIT {
    private static final String SCRIPT = "/usr/lib/systole/check-guest";

    @Test
    void aServiceThatIsGoneAfterADrainIsReportedUntilItIsBack() throws IOException {
        try (Cluster cluster = ClusterSetup.of("xen1", "xen2").start()) {
            Host source = cluster.host("xen1");
            Host target = cluster.host("xen2");
            for (Host host : cluster.hosts()) {
                host.receive(
                        Path.of(
                                System.getProperty("systole.home"),
                                "app/packages/src/main/systole/check-guest"),
                        "/opt/check-guest");
                host.run("start-libvirt; install -D /opt/check-guest " + SCRIPT);
            }
            serve(source);
            try (Systoled daemon = Systoled.on(source);
                    Systoled _ = Systoled.on(target)) {
                source.run(
                        "crm_attribute --type op_defaults --name timeout --update 60s; crm_standby --node xen2 --update on");
                cluster.add(
                        domain("db").withMeta("resource-stickiness", "100"),
                        guest("dom").withMeta("resource-stickiness", "100"));
                cluster.endStandby(target);
                ServiceWatch watch = cluster.watch();
                for (String vm : List.of("db", "dom"))
                    until(
                            vm + " has a check",
                            Duration.ofSeconds(2),
                            () ->
                                    daemon.attempt("check %s tcp://127.0.0.1:3306".formatted(vm))
                                            .succeeded());

                // The first failure would abort the other migration.
                cluster.nextTime(
                        "migrate_from",
                        "dom",
                        "timeout 40 sh -c 'until virsh domstate db | grep running; do sleep 1; done'; \"$agent\" \"$action\"");
                Command drain = daemon.attempt("drain xen1");

                String text = drain.output().replaceAll("\\s+", " ");
                assertEquals(14, drain.exitCode(), text);
                for (String vm : List.of("db", "dom"))
                    assertTrue(
                            text.contains(
                                    vm
                                            + " is unhealthy: its check has failed after its migration to xen2 (tcp://127.0.0.1:3306: Connection refused). Repair"),
                            text);
                assertEquals(List.of(), cluster.failures());
                assertEquals(List.of(), cluster.stockActions());

                serve(target);
                until(
                        "the monitors have ended the reports",
                        Duration.ofSeconds(2),
                        () -> !target.run("cibadmin --query").contains("systole-unhealthy"));
                assertEquals(List.of(), watch.interruptionsOfGuests());
                aXenGuestIsRestartedAndPoweredOff(cluster, daemon);
            }
        }
    }

    private static void aXenGuestIsRestartedAndPoweredOff(Cluster cluster, Systoled daemon) {
        Host host = cluster.host("xen2");
        for (Host it : cluster.hosts())
            it.run(
                    "printf '#!/bin/sh\\n[ $(id -un) = hacluster ] && [ ! -e /shared/dead ] || exit 2' | install -D /dev/stdin /etc/systole/checks/own");
        until(
                "the hosts have found the command",
                Duration.ofSeconds(2),
                () ->
                        daemon.attempt(
                                        "check dom command:own --every 2s --restart-after 20s --timeout 1s")
                                .succeeded());
        until(
                "it has passed",
                () -> host.run("attrd_updater -Q -n systole-services").contains("pass dom"));
        host.run("touch /shared/dead");
        until("dom has booted again", () -> cluster.boots("dom") == 2);
        host.run("rm /shared/dead");
        cluster.untilIdle();
        // As a guest that ignores the request to shut down.
        cluster.nextTime("stop", "dom", "while xl list dom; do sleep 1; done");
        daemon.systole("stop dom --hard");
        assertEquals(List.of(), cluster.failures());
        assertEquals(1, cluster.boots("db"));
    }

    private static void serve(Host host) {
        host.start(
                "python3",
                "-m",
                "http.server",
                "--bind",
                "127.0.0.1",
                "--directory",
                "/var/empty",
                "3306");
    }
}

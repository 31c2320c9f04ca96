package io.systole.hosts;

import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.machine.Host;
import java.util.HashMap;

/// Starts a cluster to try things out, until Ctrl-C: three hosts, two guests, fencing, and Systole as the scheduler.
final class KeepCluster {

    public static void main(String[] arguments) throws Exception {
        var problem = RealHosts.Condition.missing(Software.GUESTS);
        if (problem.isPresent()) {
            System.out.println("A cluster can't run here: " + problem.get());
            return;
        }
        System.out.println("Starting three hosts …");
        Cluster cluster = ClusterSetup.textbook("xen1", "xen2", "xen3").start();
        cluster.add(guest("vm1"), guest("vm2"), order("vm1", "vm2"));

        System.out.println(
                """

                vm1 and vm2 run, and vm2 depends on vm1. On each host, for example:

                  crm_mon                                 watch the cluster
                  crm_standby --node xen1 --update on     drain xen1
                  echo 'exit 1' >/shared/faults/migrate_to.vm1
                                                          let the next migration of vm1 fail
                  tail -f /shared/serial/*/vm1            the output of vm1, wherever it runs

                Ctrl-C ends the cluster and leaves nothing behind. To open a shell on a host:
                """);
        var shells = new HashMap<Host, String>();
        while (true) {
            for (Host host : cluster.hosts()) {
                String shell = host.shell();
                if (!shell.equals(shells.put(host, shell)))
                    System.out.println("  %s: %s".formatted(host, shell));
            }
            Thread.sleep(1000);
        }
    }

    private KeepCluster() {}
}

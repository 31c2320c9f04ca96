package io.systole.hosts.distribution;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.distribution.MachineCluster.POLL;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// A maintenance run with a real DRBD and LINBIT's agent. `ReplicatedStorageTest` has a double with the scores that are asserted here.
@RealHosts({})
@EnabledIfSystemProperty(
        named = "it.test",
        matches = ".*Machine.*",
        disabledReason = "not requested: .ci/run machines runs it")
@ExtendWith(RealMachines.class)
class DrbdOnMachinesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final String HOST =
            """
            cat >/etc/corosync/corosync.conf <<END
            totem {
              version: 2
              cluster_name: drbd
              token: 30000
            }
            quorum {
              provider: corosync_votequorum
              two_node: 1
            }
            nodelist {
            $(for n in 1 2; do printf '%s\\n' 'node {' "name: kvm$n" "nodeid: $n" "ring0_addr: kvm$n" '}'; done)
            }
            END
            echo 'global { usage-count no; }' >/etc/drbd.d/global_common.conf
            cat >/etc/drbd.d/r0.res <<END
            resource r0 {
              device /dev/drbd0; disk /dev/ram0; meta-disk internal;
              net { protocol C; ping-timeout 100; }
              $(awk '/kvm/ { print "on " $2 " { address " $1 ":7788; }" }' /etc/hosts)
            }
            END
            modprobe brd rd_nr=1 rd_size=32768
            drbdadm create-md r0
            drbdadm up r0
            """;

    private static final String CONFIGURATION =
            """
            <configuration>
              <crm_config><cluster_property_set id="options">
                <nvpair id="fencing" name="stonith-enabled" value="false"/>
                <nvpair id="load" name="load-threshold" value="10000%"/>
                <nvpair id="policy" name="scheduling-policy" value="continuity"/>
              </cluster_property_set></crm_config>
              <resources>
                <clone id="r0-clone">
                  <meta_attributes id="r0-meta">
                    <nvpair id="r0-promotable" name="promotable" value="true"/>
                    <nvpair id="r0-notify" name="notify" value="true"/>
                  </meta_attributes>
                  <primitive id="r0" class="ocf" provider="linbit" type="drbd">
                    <instance_attributes id="r0-parameters"><nvpair id="r0-name" name="drbd_resource" value="r0"/></instance_attributes>
                    <operations>
                      <op id="r0-primary" name="monitor" interval="29s" role="Promoted"/>
                      <op id="r0-secondary" name="monitor" interval="31s" role="Unpromoted"/>
                    </operations>
                  </primitive>
                </clone>
              </resources>
              <op_defaults><meta_attributes id="op"><nvpair id="timeout" name="timeout" value="600s"/></meta_attributes></op_defaults>
            </configuration>
            """;

    /// While kvm1 is drained, kvm2 writes, and holds the resync back. While kvm2 is drained, kvm1 alone must have that data.
    private static final String WORK =
            """
            set -e
            if [ $1 = kvm1 ]; then
                head -c 1M /dev/urandom >/shared/written
                ssh kvm2 'dd if=/shared/written of=/dev/drbd0 bs=1M oflag=direct && drbdadm pause-sync r0'
            else dd if=/dev/drbd0 of=/shared/read bs=1M count=1 iflag=direct; fi
            """;

    @Test
    void aMaintenanceRunWaitsForTheResyncAndThenGoesOn() throws IOException {
        try (var cluster = MachineCluster.twoBareHosts(DrbdOnMachinesIT.class)) {
            Machine kvm1 = cluster.host("kvm1");
            Machine kvm2 = cluster.host("kvm2");
            setUp(cluster, kvm1);
            kvm1.write("/root/work", WORK);
            kvm1.run(
                    "systemd-run sh -c \"COLUMNS=500 systole maintenance run kvm1 kvm2 --yes --work 'sh /root/work {}' >/shared/run.log 2>&1; echo ended \\$? >>/shared/run.log\"");

            until(
                    "the run waits",
                    POLL,
                    PATIENCE,
                    () ->
                            log(kvm1)
                                    .matches(
                                            "(?s).*(kvm2 has the only current data of r0|ended ).*"));
            untilScores(kvm1, "10", "10000");
            pause(Duration.ofSeconds(30));
            String disks = kvm2.run("drbdadm dstate r0");
            assertTrue(
                    disks.matches("UpToDate/(Inconsistent|Consistent|Outdated)"),
                    disks + "\n" + log(kvm1));
            assertFalse(kvm2.run("crm_mon --one-shot").contains("standby"), log(kvm1));

            kvm2.run("drbdadm resume-sync r0");
            until("the run ends", POLL, PATIENCE, () -> log(kvm1).contains("ended "));
            assertTrue(log(kvm1).endsWith("ended 0"), log(kvm1));
            kvm1.run("cmp /shared/written /shared/read");
            untilScores(kvm1, "10000", "10000");
        }
    }

    private static void setUp(MachineCluster cluster, Machine first) throws IOException {
        Path systole = Packages.systole();
        cluster.onEachHost(host -> {
            host.run(HOST);
            host.install(systole);
            host.run("/usr/lib/systole/switch-scheduler systole; systemctl start pacemaker");
        });
        first.run("drbdadm wait-connect r0; drbdadm new-current-uuid --clear-bitmap r0/0");
        until(
                "both hosts are online",
                POLL,
                () ->
                        first.attempt("crm_mon --one-shot")
                                .output()
                                .contains("Online: [ kvm1 kvm2 ]"));
        first.write("/root/drbd.xml", CONFIGURATION);
        first.run("cibadmin --modify --allow-create --xml-file /root/drbd.xml");
        untilScores(first, "10000", "10000");
        first.run("systole wait");
    }

    private static String log(Machine host) {
        return host.hardware().attempt("cat /shared/run.log").output();
    }

    private static void untilScores(Machine host, String first, String second) {
        until(
                "the scores are %s and %s".formatted(first, second),
                POLL,
                () -> {
                    String scores =
                            host.attempt("attrd_updater --name master-r0 --query --all").output();
                    return scores.contains("\"kvm1\" value=\"%s\"".formatted(first))
                            && scores.contains("\"kvm2\" value=\"%s\"".formatted(second));
                });
    }
}

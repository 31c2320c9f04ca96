package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MigrationProblem.Kind;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// All VMs run on n1. `own` has a file system that starts with it, and so has `grouped`; `shared` uses a cloned one.
class CheckableVmsTest {
    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");

    private final SimulatedCluster cluster = started();

    private static SimulatedCluster started() {
        String document =
                """
                <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/>
                <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
                <resources>
                  <primitive id='fence' class='stonith' type='fence_xvm'/>
                  <clone id='storage'><primitive id='gfs' class='ocf' provider='heartbeat' type='Filesystem'/></clone>
                  <primitive id='ext' class='ocf' provider='heartbeat' type='Filesystem'/>
                  <group id='both'><primitive id='lv' class='ocf' provider='heartbeat' type='Filesystem'/>%s</group>
                  %s
                </resources>
                <constraints>
                  <rsc_location id='home' rsc-pattern='.*' node='n1' score='50'/>
                  <rsc_colocation id='c1' rsc='own' with-rsc='ext' score='INFINITY'/>
                  <rsc_order id='o1' first='storage' then='shared'/>
                  <rsc_order id='o2' first='own' then='later'/>
                </constraints></configuration><status/></cib>
                """
                        .formatted(vm("grouped"), vm("own") + vm("shared") + vm("later"));
        var read = (ReadResult.Read) CibReader.read(document, "cib.xml");
        var made = new SimulatedCluster(read.cib().root(), SimulatedCluster.Setup.usual(1));
        made.powerOn();
        made.runTo(made.now().plusSeconds(120));
        return made;
    }

    private static String vm(String name) {
        return """
        <primitive id='%s' class='ocf' provider='heartbeat' type='VirtualDomain'>
          <instance_attributes id='%<s-p'><nvpair id='%<s-c' name='config' value='/etc/%<s.xml'/></instance_attributes>
          <meta_attributes id='%<s-m'><nvpair id='%<s-a' name='allow-migrate' value='true'/></meta_attributes>
        </primitive>\
        """
                .formatted(name);
    }

    private Set<String> checkable(NodeName host) {
        var now = new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
        return PrecheckPolicy.checkable(PrecheckPolicy.guests(now, host), now, host).stream()
                .map(Hypervisor.Guest::resource)
                .collect(Collectors.toSet());
    }

    @Test
    void storageThatStartsWithTheVmIsNotExpectedOnOtherHosts() {
        assertEquals(Set.of("grouped", "own", "shared", "later"), checkable(N1));
        assertEquals(Set.of("shared", "later"), checkable(N2));
    }

    @Test
    void clonedStorageIsNotExpectedOnAHostInStandby() {
        cluster.change(cluster.document(), Drain.begin(cluster.document(), N2, cluster.now()));
        cluster.runTo(cluster.now().plusSeconds(60));
        assertEquals(Set.of("later"), checkable(N2));
    }

    @Test
    void onlyWhatDiffersFromTheSourceIsAProblem() {
        var isolated = new PrecheckResult.Lacks("own", Kind.BRIDGE_DOWN, "br9");
        var results = new LinkedHashMap<NodeName, List<PrecheckResult>>();
        results.put(
                N1,
                List.of(
                        isolated,
                        new PrecheckResult.Defined("own", "1", "own"),
                        new PrecheckResult.Defined("later", "1", "later"),
                        new PrecheckResult.Unreachable("shared", N2, "refused")));
        results.put(
                N2,
                List.of(
                        isolated,
                        new PrecheckResult.Defined("own", "1", "own"),
                        new PrecheckResult.Defined("later", "2", "later"),
                        new PrecheckResult.Unreachable("shared", N1, "not its route")));
        assertEquals(
                List.of(
                        new MigrationProblem("shared", N2, Kind.UNREACHABLE, "refused"),
                        new MigrationProblem("later", N2, Kind.DEFINITION_DIFFERS, "n1")),
                PrecheckPolicy.problems(results, cluster.document()));
    }
}

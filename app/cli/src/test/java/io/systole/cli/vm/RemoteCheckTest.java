package io.systole.cli.vm;

import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.model.Policy;
import org.junit.jupiter.api.Test;

/// `check` for a VM that runs on the remote node `far`.
class RemoteCheckTest {
    @Test
    void aRemoteNodeNeedsTheScript() {
        var vms =
                new VmCluster(
                        Policy.CONTINUITY,
                        it ->
                                it.replace(
                                                "</resources>",
                                                "<primitive id='far' class='ocf' provider='pacemaker' type='remote'/></resources>")
                                        .replace(
                                                "</constraints>",
                                                "<rsc_location id='app-far' rsc='app' node='far' score='INFINITY'/></constraints>"));
        vms.cluster.startDaemons();
        vms.pass();
        vms.expectRefusal(
                "check app tcp://app:80", 12, "app runs on the remote node far, which lacks");
        vms.hosts.files.put("far:" + CheckSettings.SCRIPT, "");
        vms.expectRefusal("check app tcp://app:80 --plan", 10, "Without it, app can't run on far");
    }
}

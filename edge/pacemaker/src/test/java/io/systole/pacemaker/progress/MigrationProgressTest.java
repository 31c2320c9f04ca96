package io.systole.pacemaker.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.MigrationProgress;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.Programs.Result;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// `web` leaves xen1. Its libvirt, which a template names, calls it `www`.
class MigrationProgressTest {
    private static final NodeName XEN1 = new NodeName("xen1");

    private final List<String> calls = new ArrayList<>();
    private String told = "";
    private boolean hasLibvirt = true;

    private final Programs xen1 =
            new Programs() {
                @Override
                public Result run(Duration limit, List<String> command) throws ToolException {
                    calls.add(command.getFirst());
                    if (command.getFirst().equals("virsh")) {
                        if (!hasLibvirt) throw new ToolException(Reason.NOT_INSTALLED, "no virsh");
                        assertEquals("xen:///system", command.get(3));
                        assertEquals("www", command.get(5));
                        return new Result(
                                0,
                                "Job type:         2\nmemory_total: 4000\nmemory_remaining: 3000\nmemory_bps: 500\n",
                                "");
                    }
                    if (command.contains("--update")) {
                        told = command.getLast();
                        return new Result(0, "", "");
                    }
                    return new Result(
                            0,
                            "name=\"systole-migrations\" host=\"xen1\" value=\"%s\"\n"
                                    .formatted(told),
                            "");
                }
            };

    private final DepartureReport report = new DepartureReport(xen1);

    private static Element document(String host, int status) {
        var text =
                """
                <cib><configuration><resources><template id='vm' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <instance_attributes id='all'><nvpair name='hypervisor' value='xen:///system'/></instance_attributes></template>
                <primitive id='web' template='vm'><instance_attributes id='own'>
                <nvpair name='config' value='/etc/libvirt/qemu/www.xml'/></instance_attributes></primitive></resources></configuration>
                <status><node_state uname='%s'><lrm><lrm_resources><lrm_resource id='web'>
                <lrm_rsc_op operation='migrate_to' op-status='%d'/></lrm_resource></lrm_resources></lrm></node_state></status></cib>
                """
                        .formatted(host, status);
        return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test"))
                .root();
    }

    private Map<String, MigrationProgress> seen(Element document) {
        return new ReportedMigrations(new PacemakerTools(xen1)).of(document);
    }

    @Test
    void theHostThatAVmLeavesTellsAllOthersHowFarItIs() {
        Element migrating = document("xen1", -1);
        report.update(migrating, XEN1);
        assertEquals(
                Map.of(
                        "web",
                        new MigrationProgress(0.25, OptionalLong.of(500), OptionalLong.of(6))),
                seen(migrating));

        report.update(document("xen1", 0), XEN1);
        assertEquals("", told);
    }

    @Test
    void whileNothingLeavesThisHostNobodyIsAsked() {
        Element elsewhere = document("xen2", -1);
        report.update(elsewhere, XEN1);
        report.update(document("xen1", 0), XEN1);
        assertEquals(Map.of(), seen(document("xen1", 0)));
        assertEquals(List.of(), calls);

        told = "web 0.50 - -";
        assertEquals(Map.of(), seen(elsewhere), "what another host has told before");
    }

    @Test
    void withoutLibvirtNothingIsTold() {
        hasLibvirt = false;
        report.update(document("xen1", -1), XEN1);
        assertEquals(List.of("virsh"), calls);
    }
}

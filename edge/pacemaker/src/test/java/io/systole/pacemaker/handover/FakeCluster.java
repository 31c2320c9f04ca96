package io.systole.pacemaker.handover;

import io.systole.cib.document.Element;
import io.systole.pacemaker.tools.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// A cluster of xen1 and xen2 as its tools show it. The commands are typed on xen1.
final class FakeCluster implements Programs {
    final Map<String, String> versions = new TreeMap<>();
    final TreeSet<String> offline = new TreeSet<>();
    final List<String> changes = new ArrayList<>();

    /// Resources that Pacemaker's own scheduler would stop, until they are refreshed or for good.
    final TreeSet<String> curable = new TreeSet<>();

    final TreeSet<String> incurable = new TreeSet<>();
    String dc = "xen2";
    String program = "stock";
    String policy = "";
    String exchangeNote = "";
    boolean isFailFast;
    boolean isInMaintenance;
    boolean isDrained;
    boolean stockHasPlan = true;

    /// Of vm1, which runs on xen1 and may not be interrupted by a drain.
    String targetRole = "Started";

    boolean isRunning = true;
    boolean answers = true;
    boolean startsSystole = true;

    /// What happens elsewhere during an exchange on xen1.
    Runnable meanwhile = () -> {};

    @Override
    public Result run(Duration limit, List<String> command) {
        String line = String.join(" ", command);
        if (line.contains("switch-scheduler")) return exchange(command.getLast());
        if (!isRunning || !answers) return new Result(102, "", "not connected");
        return switch (command.getFirst()) {
            case "crm_mon" -> said("<r><nodes>" + node("xen1") + node("xen2") + "</nodes></r>");
            case "crm_node" -> said("xen1");
            case "attrd_updater" -> said(line.endsWith("systole-scheduler") ? attributes() : "");
            case "cibadmin" -> said(document());
            case "pacemakerd" -> said("Pacemaker 2.1.5 (Build: a3f44794f94)");
            case "crm_resource" -> {
                changes.add(line);
                curable.remove(command.getLast());
                yield said("");
            }
            case "crm_attribute" -> option(command, line);
            default -> throw new AssertionError("nobody answers " + line);
        };
    }

    private Result exchange(String what) {
        switch (what) {
            case "which" -> {
                return said(program);
            }
            case "runs" -> {
                return said(isRunning ? "yes" : "no");
            }
            case "try" -> {}
            case "finish", "restart" -> {
                changes.add(what);
                exchangeNote = "";
            }
            default -> {
                changes.add(what);
                program = what;
                if (isFailFast) return new Result(10, "", "PCMK_fail_fast is set.");
                if (what.equals("systole") && startsSystole && isRunning) versions.put("xen1", "7");
                else versions.remove("xen1");
                meanwhile.run();
                if (what.equals("systole") && !startsSystole)
                    return new Result(70, "", "It does not answer.");
            }
        }
        return said("");
    }

    private Result option(List<String> command, String line) {
        if (line.contains("systole-exchange"))
            return exchangeNote.isEmpty()
                    ? new Result(105, "", "no such option")
                    : said(exchangeNote);
        if (line.contains("--query"))
            return policy.isEmpty() ? new Result(105, "", "no such option") : said(policy);
        policy = command.getLast();
        changes.add("policy " + policy);
        return said("");
    }

    private String node(String name) {
        return "<node name='%s' online='%s' is_dc='%s' type='member'/>"
                .formatted(name, !offline.contains(name), dc.equals(name));
    }

    private String attributes() {
        var text = new StringBuilder();
        versions.forEach((host, version) ->
                text.append(
                        "name=\"systole-scheduler\" host=\"%s\" value=\"%s\"\n"
                                .formatted(host, version)));
        return text.toString();
    }

    private String document() {
        return """
        <cib validate-with="pacemaker-3.9" have-quorum="1" dc-uuid="2"><configuration>
          <crm_config><cluster_property_set id="options">
            <nvpair id="fencing" name="stonith-enabled" value="false"/>
            <nvpair id="mode" name="maintenance-mode" value="%s"/>
          </cluster_property_set></crm_config>
          <nodes>
            <node id="1" uname="xen1"><instance_attributes id="xen1"><nvpair id="standby" name="standby" value="%s"/></instance_attributes></node>
            <node id="2" uname="xen2"/>
          </nodes>
          <resources><primitive id="vm1" class="ocf" provider="heartbeat" type="Xen"><meta_attributes id="meta">
            <nvpair id="role" name="target-role" value="%s"/>
            <nvpair id="drain" name="on-drain" value="stay"/>
          </meta_attributes></primitive></resources>
          <constraints/>
        </configuration><status>
          <node_state id="1" uname="xen1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>
            <lrm_resource id="vm1" class="ocf" provider="heartbeat" type="Xen">
              <lrm_rsc_op id="vm1_last_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0"
                  transition-key="1:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            </lrm_resource>
          </lrm_resources></lrm></node_state>
          <node_state id="2" uname="xen2" in_ccm="true" crmd="online" join="member" expected="member"/>
        </status></cib>
        """
                .formatted(isInMaintenance, isDrained, targetRole);
    }

    Optional<Element> stockGraph() {
        var graph = Element.of("transition_graph");
        var affected = new TreeSet<>(curable);
        affected.addAll(incurable);
        for (String resource : affected) {
            var stop =
                    Element.of("rsc_op", "operation", "stop", "on_node", "xen1")
                            .adding(Element.of("primitive", "id", resource));
            graph =
                    graph.adding(
                            Element.of("synapse").adding(Element.of("action_set").adding(stop)));
        }
        return stockHasPlan ? Optional.of(graph) : Optional.empty();
    }

    private static Result said(String output) {
        return new Result(0, output, "");
    }
}

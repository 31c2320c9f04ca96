package io.systole.pacemaker.handover;

import io.systole.pacemaker.tools.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// A cluster of xen1 and xen2 as its tools show it. The commands are typed on xen1.
final class FakeCluster implements Programs {
    final Map<String, String> versions = new TreeMap<>();
    final TreeSet<String> offline = new TreeSet<>();
    final List<String> changes = new ArrayList<>();

    /// Resources that Pacemaker's own scheduler would restart, until they are refreshed or for good.
    final TreeSet<String> curable = new TreeSet<>();

    final TreeSet<String> incurable = new TreeSet<>();
    String dc = "xen2";
    String program = "stock";
    String policy = "";
    boolean isRunning = true;
    boolean startsSystole = true;

    @Override
    public Result run(Duration limit, List<String> command) {
        String line = String.join(" ", command);
        if (line.contains("switch-scheduler")) return exchange(command.getLast());
        if (!isRunning) return new Result(102, "", "not connected");
        return switch (command.getFirst()) {
            case "crm_mon" -> said("<r><nodes>" + node("xen1") + node("xen2") + "</nodes></r>");
            case "crm_node" -> said("xen1");
            case "attrd_updater" -> said(attributes());
            case "crm_simulate" -> said("<r><actions>" + plan() + "</actions></r>");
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
            case "try" -> {}
            default -> {
                changes.add(what);
                program = what;
                if (what.equals("systole") && startsSystole && isRunning) versions.put("xen1", "7");
                else versions.remove("xen1");
            }
        }
        return said("");
    }

    private Result option(List<String> command, String line) {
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

    private String plan() {
        var text = new StringBuilder();
        var affected = new TreeSet<>(curable);
        affected.addAll(incurable);
        for (String resource : affected)
            text.append(
                    "<rsc_action action='restart' resource='%s' node='xen1'/>".formatted(resource));
        return text.toString();
    }

    private static Result said(String output) {
        return new Result(0, output, "");
    }
}

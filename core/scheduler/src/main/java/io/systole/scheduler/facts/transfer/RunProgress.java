package io.systole.scheduler.facts.transfer;

import io.systole.model.Behavior;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import java.util.List;

/// Reads the progress of a maintenance run from a node attribute, which begins with the host's position and state: `2:done`.
public final class RunProgress {
    public static final String ATTRIBUTE = "systole-run";

    private RunProgress() {}

    /// Returns the hosts that are done; none once the run is over.
    public static List<Node> finishedHosts(Inventory inventory) {
        boolean isUnderWay =
                inventory.policy().has(Behavior.PREFER_FINISHED_HOSTS)
                        && inventory.nodes().stream()
                                .anyMatch(
                                        it -> !List.of("", "done", "skipped").contains(state(it)));
        return isUnderWay
                ? inventory.nodes().stream().filter(it -> state(it).equals("done")).toList()
                : List.of();
    }

    private static String state(Node host) {
        return host.attribute(ATTRIBUTE)
                .map(it -> it.substring(it.indexOf(':') + 1).split(" ", 2)[0])
                .orElse("");
    }
}

package io.systole.operator;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Duration;
import java.util.Optional;

/// Finds and caches the node name of this host. Only a running Pacemaker can report it, so the query is repeated until it
/// succeeds.
final class ThisHost {
    private final PacemakerTools tools;
    private Optional<NodeName> name = Optional.empty();

    ThisHost(PacemakerTools tools) {
        this.tools = tools;
    }

    boolean isDc(Element document) {
        return CibValues.dc(document)
                .filter(coordinator ->
                        name().filter(it -> coordinator.isSame(it.value())).isPresent())
                .isPresent();
    }

    NodeName awaitName() throws InterruptedException {
        while (name().isEmpty()) Thread.sleep(Duration.ofSeconds(1));
        return name().orElseThrow();
    }

    synchronized Optional<NodeName> name() {
        if (name.isEmpty()) {
            try {
                name = Optional.of(new NodeName(tools.thisNode()));
            } catch (ToolException notYet) {
                return Optional.empty();
            }
        }
        return name;
    }
}

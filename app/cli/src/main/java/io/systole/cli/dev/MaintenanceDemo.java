package io.systole.cli.dev;

import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.text.format.HostStateText;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The default scenario of `systole dev`: the hosts boot, and then a maintenance run drains and refills each in turn.
final class MaintenanceDemo {
    /// The simulated time after which the demo gives up.
    private static final Duration LONGEST = Duration.ofHours(12);

    /// How the demo or an interactive session ended.
    ///
    /// @param blocked   messages about hosts that could not be drained
    /// @param isSettled whether the cluster became idle in time
    record Ending(List<String> blocked, boolean isSettled) {}

    private final DevCluster dev;
    private final Instant deadline;
    private final List<String> blocked = new ArrayList<>();
    private boolean hasBegun;
    private Optional<Ending> ending = Optional.empty();

    MaintenanceDemo(DevCluster dev) {
        this.dev = dev;
        this.deadline = dev.now().plus(LONGEST);
    }

    Optional<Ending> ending() {
        return ending;
    }

    /// Returns a sentence that describes the current phase.
    String headline() {
        if (!hasBegun) return "The hosts and the resources are starting.";
        var document = dev.cluster().document();
        return MaintenanceRun.current(document)
                .map(host ->
                        switch (MaintenanceRun.of(document).get(host)) {
                            case DRAINING -> host + " is being emptied.";
                            case WORKING -> host + " is being worked on.";
                            case null, default -> host + " gets back what ran there.";
                        })
                .orElse("All hosts are back at work.");
    }

    /// Starts, continues or ends the demo. Call it after each event.
    void advance() {
        if (dev.now().isAfter(deadline)) {
            ending = Optional.of(new Ending(blocked, /* isSettled= */ false));
            return;
        }
        if (!dev.isIdle()) return;
        if (!hasBegun) {
            hasBegun = true;
            var hosts = dev.cluster().hosts().reversed().stream().map(host -> host.name()).toList();
            dev.change(document -> MaintenanceRun.begin(document, hosts));
            return;
        }
        // The cluster is idle, so the run is either complete or stuck at its current host.
        Optional<NodeName> current = MaintenanceRun.current(dev.cluster().document());
        if (current.isEmpty()) ending = Optional.of(new Ending(blocked, /* isSettled= */ true));
        else skip(current.get());
    }

    /// Skips a host that blocks the run, because no operator is there to intervene.
    private void skip(NodeName host) {
        String sentence =
                dev.view().host(host) instanceof HostState.Blocked it
                        ? HostStateText.blocked(host, it)
                        : host + " could not be worked on.";
        blocked.add(sentence);
        dev.announce(sentence);
        dev.change(document -> MaintenanceRun.skipped(document, dev.now()));
    }
}

package io.systole.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.NodeName;
import io.systole.operator.peer.Peers;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs.Result;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A failure that returns after a success is logged again.
class RecurringFailureTest {
    private final List<String> log = new ArrayList<>();
    private boolean isBroken;
    private final PacemakerTools tools =
            new PacemakerTools((_, command) ->
                    switch (command.getFirst()) {
                        case "crm_node" -> new Result(0, "xen1", "");
                        case "attrd_updater" -> new Result(isBroken ? 102 : 0, "", "");
                        default -> new Result(0, "<nothing/>", "");
                    });

    private void assertLogsEachChange(Runnable step) {
        for (boolean fails : List.of(true, true, false, false, true)) {
            isBroken = fails;
            step.run();
        }
        assertEquals(3, log.size(), log::toString);
        assertEquals(log.getFirst(), log.getLast());
    }

    @Test
    void inThePublicationOfFailures() {
        var tasks = new FailingTasks(_ -> {});
        tasks.task("load", "").failed("The load is unknown.", "Check the helper.");
        assertLogsEachChange(
                HostTasks.failurePublisher(new NodeName("xen1"), tools, tasks, log::add));
    }

    @Test
    void inTheSearchForMissedHistory(@TempDir Path directory) {
        var missed =
                new MissedHistory(
                        directory,
                        Journal.DEFAULT_RETENTION,
                        new ThisHost(tools),
                        new Peers(tools),
                        List.of(),
                        log::add);
        assertLogsEachChange(() -> missed.tryOnce(Optional.empty(), true));
    }
}

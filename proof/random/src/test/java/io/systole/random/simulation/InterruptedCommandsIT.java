package io.systole.random.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Interrupts `add`, `edit` and `remove` at each of their steps, before the [DefinitionJudge]. Meanwhile the guest, which runs on
/// n2, changes its image and its state. Then its host is lost, during a delay of the command or after it.
class InterruptedCommandsIT {
    private static final List<String> FAULTS =
            List.of("killed 0", "dies-after 0", "collides 0", "slow 2500", "slow 40000");

    @ParameterizedTest
    @CsvSource({
        "wait 0, edit vm1 n1",
        "snapshot vm1, edit vm1 n1",
        "snapshot vm1, edit-from-guest vm1 n1",
        "wait 0, move-state vm1 n1 /srv/other",
        "wait 0, remove-vm vm1 n1",
        "wait 0, stop-and-remove-vm vm1 n1",
        "remove-vm vm1 n1; wait 5000; hand-to-libvirt vm1, add-vm vm1 n1"
    })
    void noInterruptionLosesDataOrLeavesTheVmDown(String preparation, String command) {
        interrupt(preparation, command + "; snapshot vm1; change-state vm1; wait 5000");
    }

    /// Here the guest takes no snapshot, which would have its host distribute the definition.
    @Test
    void anInterruptedMoveOfTheStateLosesNoLaterChange() {
        interrupt("wait 0", "move-state vm1 n1 /srv/other; wait 100; change-state vm1; wait 3500");
    }

    /// @param command the command, and the events between it and the loss of the host
    private static void interrupt(String preparation, String command) {
        var findings = new Findings();
        for (String fault : FAULTS) {
            int step = 0;
            while (strikes(
                    preparation,
                    "fault n1 command %d %s; %s".formatted(step, fault, command),
                    findings)) step++;
            assertTrue(step > 0, fault + " has struck no step");
        }
        assertEquals(List.of(), findings.kinds(), "promises broken");
    }

    /// Plays one case, and returns whether the command has reached the step with the fault.
    private static boolean strikes(String preparation, String command, Findings findings) {
        var cluster = new DefinitionCluster(DefinitionSimulation.configuration(3, 1), 0);
        play(cluster, "report-facts 1000; wait 20000; %s; %s".formatted(preparation, command));
        if (cluster.definitions().host(new NodeName("n1")).hasUnusedCommandFault()) return false;
        findings.collect(
                (preparation + " " + command).replaceAll("\\W+", "-"),
                () -> play(cluster, "lose-power n2; wait 45000; crash vm1; expect-current"),
                cluster::script);
        return true;
    }

    private static void play(DefinitionCluster cluster, String events) {
        for (String event : events.split("; ", -1)) cluster.apply(Event.parse(event));
    }
}

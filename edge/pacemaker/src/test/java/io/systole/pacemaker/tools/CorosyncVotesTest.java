package io.systole.pacemaker.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.control.cluster.quorum.QuorumLoss;
import io.systole.control.cluster.quorum.ShutdownSafety;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CorosyncVotesTest {
    private static final NodeName A = new NodeName("a");
    private static final NodeName B = new NodeName("b");

    private static ShutdownSafety shutdown(NodeName host, String output) {
        var votes =
                CorosyncVotes.ask(
                        (_, _) -> new Programs.Result(0, output, ""), Map.of(A, "1", B, "2"));
        return ShutdownSafety.of(host, List.of(), votes, QuorumLoss.STOP);
    }

    private static String output(int expected, int needed, String flags, String... members) {
        return """
        Quorum provider:  corosync_votequorum
        Expected votes:   %d
        Quorum:           %d
        Flags:            %s

            Nodeid      Votes Name
        %s\
        """
                .formatted(expected, needed, flags, String.join("\n", members).indent(9));
    }

    private static ShutdownSafety costs(int left, int needed) {
        return new ShutdownSafety.CostsQuorum(List.of(), left, needed, QuorumLoss.STOP);
    }

    @Test
    void oneOfTwoHostsMayGoOnlyWithTwoNode() {
        String[] members = {"1  1 10.0.0.1 (local)", "2  1 10.0.0.2"};
        assertEquals(
                new ShutdownSafety.Harmless(true),
                shutdown(B, output(2, 1, "2Node Quorate WaitForAll", members)));
        assertEquals(costs(1, 2), shutdown(B, output(2, 2, "Quorate", members)));
        assertEquals(
                new ShutdownSafety.Tie(),
                shutdown(B, output(2, 2, "Quorate AutoTieBreaker", members)));
    }

    @Test
    void votesAreCountedAndNotHosts() {
        String output = output(3, 2, "Quorate", "1  2 10.0.0.1 (local)", "2  1 10.0.0.2");
        assertEquals(costs(1, 2), shutdown(A, output));
        assertEquals(new ShutdownSafety.Harmless(false), shutdown(B, output));
    }

    @Test
    void aQuorumDeviceCountsOnlyIfItVotesForTheHostThatStays() {
        String output =
                output(
                        3,
                        2,
                        "Quorate Qdevice",
                        "1  1  A,V,NMW 10.0.0.1 (local)",
                        "2  1  A,NV,NMW 10.0.0.2",
                        "0  1  Qdevice");
        assertEquals(new ShutdownSafety.Harmless(false), shutdown(B, output));
        assertEquals(costs(1, 2), shutdown(A, output));
    }

    @Test
    void whatCorosyncDoesNotReportIsUnknown() {
        assertEquals(new ShutdownSafety.Unknown(), shutdown(A, "Cannot initialize CMAP service"));
        assertEquals(
                new ShutdownSafety.Unknown(),
                shutdown(A, output(2, 2, "Quorate", "7  1 10.0.0.7", "2  1 10.0.0.2")));
    }
}

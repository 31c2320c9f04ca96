package io.systole.cli.review;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.past.review.InterruptionAssessment;
import io.systole.control.past.review.InterruptionTrigger;
import io.systole.control.past.review.PastInterruption;
import io.systole.control.past.review.ReviewBuilder;
import io.systole.control.past.review.SavedInput;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulated.Fault;
import io.systole.simulated.Faults;
import io.systole.simulated.SchedulerCall;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Reviews the inputs that a simulated cluster with the policy `continuity` has saved.
class PolicyInForceTest {
    private static final NodeName XEN1 = new NodeName("xen1");

    private final List<SavedInput> inputs = new ArrayList<>();

    private List<InterruptionAssessment> afterShutdown(Fault ofMigration) throws IOException {
        Element founding;
        try (var in =
                Files.newInputStream(
                        Path.of(System.getProperty("systole.home"), "examples/founding/cib.xml"))) {
            founding = ((ReadResult.Read) CibReader.read(in, "cib.xml")).cib().root();
        }
        SchedulerCall scheduler = SchedulerCall.live(Policy.CONTINUITY);
        SchedulerCall saving =
                (cib, now, number) -> {
                    inputs.add(new SavedInput("pe-input-" + number, now, cib.root()));
                    return scheduler.decide(cib, now, number);
                };
        Faults faults = (call, _) -> Optional.of(ofMigration).filter(_ -> call.is(Task.MIGRATE_TO));
        var cluster =
                new SimulatedCluster(
                        CibValues.withOption(founding, "scheduling-policy", "continuity"),
                        SimulatedCluster.Setup.usual(1).with(faults).with(saving));
        cluster.powerOn();
        cluster.runTo(cluster.now().plusSeconds(60));
        cluster.membership().shutDown(XEN1);
        cluster.runTo(cluster.now().plusSeconds(1800));
        var pass = new ReviewBuilder(inputs.getFirst());
        inputs.stream().skip(1).forEach(it -> pass.add(it, false));
        return pass.end(Optional.empty()).interruptions().stream()
                .filter(it -> it.resource().equals("domU1"))
                .map(PastInterruption::diagnosis)
                .toList();
    }

    @Test
    void aGuestThatDiedInItsMigrationWasNotHealthy() throws IOException {
        assertEquals(
                List.of(InterruptionAssessment.Kind.FAILED),
                afterShutdown(new Fault.Fails(Fault.Done.CRASHED)).stream()
                        .map(InterruptionAssessment::kind)
                        .toList());
    }

    @Test
    void aStopThatOnlyContinuityPlansHasItsCause() throws IOException {
        assertEquals(
                List.of(InterruptionTrigger.SHUTDOWN),
                afterShutdown(new Fault.Fails(Fault.Done.NOTHING)).stream()
                        .map(it -> it.origin().trigger())
                        .toList());
    }
}

package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.model.NodeName;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `systoled` or another operator changes the configuration after a command has read it, and before the command writes.
class ConcurrentChangeTest extends SimulatedCommands {
    private UnaryOperator<Element> otherWriter = document -> document;
    private Runnable beforeEachRead = () -> {};
    private UnaryOperator<Element> afterConsent = document -> document;
    private int writes;

    @Override
    Cluster asked() {
        return (Cluster)
                Proxy.newProxyInstance(
                        Cluster.class.getClassLoader(),
                        new Class<?>[] {Cluster.class},
                        (_, method, arguments) -> {
                            if (method.getName().equals("change")) change(otherWriter);
                            if (method.getName().equals("document")) beforeEachRead.run();
                            if (method.getName().equals("leaseRun")) change(afterConsent);
                            return method.invoke(cluster, arguments);
                        });
    }

    private void change(UnaryOperator<Element> edit) {
        cluster.change(cluster.document(), edit.apply(cluster.document()));
    }

    private Element withUnrelatedChange(Element document) {
        return CibValues.withOption(document, "last-lrm-refresh", Integer.toString(++writes));
    }

    /// The first attempt of each write comes too late.
    private void disturbEachWrite() {
        otherWriter =
                document -> {
                    Element changed = withUnrelatedChange(document);
                    return writes % 2 == 1 ? changed : document;
                };
    }

    private void disturbOnce(UnaryOperator<Element> edit) {
        otherWriter = document -> ++writes == 1 ? edit.apply(document) : document;
    }

    private Map<NodeName, State> run() {
        return MaintenanceRun.of(cluster.document());
    }

    private void stopAtTheWorkOnXen1() {
        assertEquals(1, type("maintenance run xen1 xen2 --work false"), () -> out + err);
    }

    @ParameterizedTest
    @CsvSource({
        "pause, WORKING, PAUSED",
        "skip, SKIPPED, WAITING",
        "abort, WORKING, SKIPPED",
        "resume --work true, DONE, DONE",
        "resume --reboot, DONE, DONE"
    })
    void aRunCanBeControlled(String command, State xen1, State xen2) {
        stopAtTheWorkOnXen1();
        disturbEachWrite();
        assertEquals(0, type("maintenance " + command), () -> out + err);
        assertEquals(Map.of(XEN1, xen1, XEN2, xen2), run());
        assertNothingStopped();
    }

    @Test
    void aRunBeginsAndNotesItsFailedWork() {
        disturbEachWrite();
        stopAtTheWorkOnXen1();
        assertTrue(
                CibValues.attribute(cluster.document(), XEN1, "systole-run")
                        .orElse("")
                        .contains("failed"),
                () -> out + err);
    }

    @Test
    void skipNeverLeavesOutTheNextHost() {
        stopAtTheWorkOnXen1();
        disturbOnce(document ->
                CibValues.withAttribute(
                        MaintenanceRun.skipped(document, cluster.now()),
                        XEN2,
                        "systole-run",
                        "2:draining"));
        assertEquals(1, type("maintenance skip"), () -> out + err);
        assertEquals(State.DRAINING, run().get(XEN2));
    }

    @Test
    void aRunDoesNotReplaceOneThatHasJustBegun() {
        disturbOnce(document -> MaintenanceRun.begin(document, List.of(XEN2)));
        assertEquals(1, type("maintenance run xen1 --no-wait"), () -> out + err);
        assertEquals(Map.of(XEN2, State.WAITING), run());
    }

    @Test
    void resumeDoesNotUndoALaterPause() {
        stopAtTheWorkOnXen1();
        disturbOnce(MaintenanceRun::paused);
        assertEquals(1, type("maintenance resume --work true"), () -> out + err);
        assertEquals(State.PAUSED, run().get(XEN2));
    }

    @Test
    void aCommandGivesUpIfTheConfigurationKeepsChanging() {
        stopAtTheWorkOnXen1();
        otherWriter = this::withUnrelatedChange;
        assertEquals(1, type("maintenance abort"), () -> out + err);
        assertTrue(err.contains("systole maintenance status"), err);
    }

    @Test
    void aFencingWithAReasonHappensAndLeavesNoNote() {
        disturbEachWrite();
        assertEquals(0, type("fence xen2 --yes --reason stuck"), () -> out + err);
        assertEquals(
                Optional.empty(), CibValues.attribute(cluster.document(), XEN2, CibValues.REASON));
    }

    @Test
    void aCleanUpWithAReasonHappens() {
        disturbEachWrite();
        assertEquals(0, type("cleanup domU1 --reason repaired"), () -> out + err);
    }

    @Test
    void balancingPlansItsMoveAgain() {
        cluster = started(SimulatedCommands::withoutHomes);
        for (String vm : List.of("domU1", "domU2")) {
            type("migrate " + vm + " xen1");
            cluster.load().set(vm, 7);
        }
        cluster.runTo(cluster.now().plus(Duration.ofHours(3)));
        disturbEachWrite();
        assertEquals(0, type("balance"), () -> out + err);
        assertNotEquals(host("domU1"), host("domU2"));
    }

    @Test
    void aHostThatIsSkippedDuringItsWorkIsNotRebooted(@TempDir Path directory) {
        Path worked = directory.resolve("worked");
        beforeEachRead =
                () -> {
                    if (Files.exists(worked))
                        change(document -> MaintenanceRun.skipped(document, cluster.now()));
                };
        assertEquals(0, type("maintenance run xen1 --reboot --work >" + worked), () -> out + err);
        cluster.runTo(cluster.now().plus(Duration.ofMinutes(10)));
        assertEquals(Optional.of("1"), cluster.prechecks().boot(XEN1), out);
        assertReported("xen1 was put back in service during the work, so it is not rebooted.");
    }

    @Test
    void aFencingKeepsTheReasonOfADrainThatHasJustBegun() {
        disturbOnce(document -> Drain.withReason(document, XEN2, "disk"));
        assertEquals(0, type("fence xen2 --yes --reason stuck"), () -> out + err);
        assertEquals(Optional.of("disk"), Drain.reason(cluster.document(), XEN2));
    }

    @Test
    void resumeDoesNotUndoAPauseWhileItPlansOrAsks() {
        stopAtTheWorkOnXen1();
        afterConsent = MaintenanceRun::paused;
        assertEquals(1, type("maintenance resume --work true"), () -> out + err);
        assertEquals(State.PAUSED, run().get(XEN2));
    }
}

package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.control.Cluster;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.view.UnfinishedMigrations;
import io.systole.control.text.format.WaitingText;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that are typed while domU2 migrates from xen1 to xen2 neither announce an outage nor cause one.
@Tag("ci")
class DuringMigrationTest extends SimulatedCommands {
    private static final List<String> CHANGES =
            List.of(
                    "depend domU2 --on domU1",
                    "pin domU2 xen1",
                    "pin domU1 xen1",
                    "avoid domU2 xen2",
                    "drain xen2",
                    "pin domU1 xen2",
                    "maintenance on domU1",
                    "maintenance run xen2");
    private static final Pattern ALARM =
            Pattern.compile(
                    "[1-9] outage|unfinished|domU2 (stops|is restarted|restarts|does not run)|At risk");

    /// The CIB that the commands see instead of the present one.
    private Optional<Element> frozen = Optional.empty();

    @Override
    Cluster asked() {
        return (Cluster)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Cluster.class},
                        (proxy, method, arguments) ->
                                switch (method.getName()) {
                                    case "document" -> frozen.orElseGet(cluster::document);
                                    case "update" ->
                                            InvocationHandler.invokeDefault(
                                                    proxy, method, arguments);
                                    default -> method.invoke(cluster, arguments);
                                });
    }

    /// Both VMs run on xen1, independently. Then domU2 gets a slight preference for xen2, which any command outweighs.
    private void beginMigration(String policy) {
        cluster =
                started(it ->
                        CibValues.withOption(
                                withPreferences(it, "xen1"), "scheduling-policy", policy));
        if (policy.equals("pacemaker")) {
            assertEquals(0, type("accept policy-pacemaker --reason test"), err::toString);
            cluster.runTo(cluster.now().plus(Duration.ofMinutes(1)));
        }
        cluster.change(cluster.document(), withPreferences(cluster.document(), "xen2"));
    }

    private static Element withPreferences(Element document, String ofDomU2) {
        var rules = List.of(preference("domU1", "xen1"), preference("domU2", ofDomU2));
        return document.changingChild(
                "configuration",
                it -> it.changingChild("constraints", old -> old.withChildren(rules)));
    }

    private static Element preference(String vm, String host) {
        return Element.of(
                "rsc_location", "id", vm + "-home", "rsc", vm, "node", host, "score", "100");
    }

    private void runUntilPending(TaskName task) {
        for (int steps = 0; !isPending(cluster.document(), task); steps++) {
            assertTrue(steps < 1000, "no " + task);
            cluster.step();
        }
    }

    private static boolean isPending(Element document, TaskName task) {
        var histories = OperationHistories.of(document);
        return histories.nodes().stream()
                .flatMap(host -> histories.entries(host, "domU2").stream())
                .anyMatch(it -> it.isPending() && it.task().equals(task));
    }

    /// Runs the migration, and returns each CIB on the way. These include the moments between two steps.
    private List<Element> moments() {
        var moments = new ArrayList<Element>();
        cluster.watch(moments::add);
        cluster.runTo(cluster.now().plus(Duration.ofMinutes(5)));
        assertTrue(moments.size() >= 6, moments.size() + " moments");
        return List.copyOf(moments);
    }

    private int stops() {
        cluster.runTo(cluster.now().plus(Duration.ofMinutes(5)));
        return cluster.resources().vms().stream()
                .mapToInt(vm -> cluster.running().counters(vm, cluster.now()).stops())
                .sum();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pacemaker", "continuity"})
    void noAnswerAnnouncesAnOutage(String policy) {
        beginMigration(policy);
        var lines = new ArrayList<>(List.of("status", "why domU2", "why-not domU2 xen1"));
        CHANGES.forEach(it -> lines.add(it + " --plan"));
        var wrong = new ArrayList<String>();
        List<Element> moments = moments();
        for (Element moment : moments)
            for (String line : lines) {
                frozen = Optional.of(moment);
                int exitCode = type(line);
                if (ALARM.matcher(out).find() || (exitCode != 0 && exitCode != 10))
                    wrong.add(
                            "%d, %s: %d\n%s%s"
                                    .formatted(moments.indexOf(moment), line, exitCode, out, err));
            }
        assertEquals(List.of(), wrong);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pacemaker", "continuity"})
    void noChangeStopsAVm(String policy) {
        var wrong = new ArrayList<String>();
        for (TaskName step : List.of(Task.MIGRATE_TO, Task.MIGRATE_FROM, Task.STOP))
            for (String line : CHANGES) {
                beginMigration(policy);
                runUntilPending(step);
                int exitCode =
                        type(line + (line.contains("run") ? " --work true" : "") + " --timeout 1h");
                if (exitCode != 0 || stops() > 0)
                    wrong.add("%s, %s: %d\n%s%s".formatted(step, line, exitCode, out, err));
            }
        assertEquals(List.of(), wrong);
    }

    @Test
    void aChangeSaysWhatItWaitsForAndLeavesNothingIfItGivesUp() {
        beginMigration("pacemaker");
        runUntilPending(Task.MIGRATE_TO);
        Element before = cluster.document();

        assertEquals(12, type("drain xen2 --no-wait"), () -> out + err);
        assertTrue(err.contains("Try again after `systole wait`.\nNothing has been changed."), err);
        assertEquals(75, type("drain xen2 --timeout 1s"), () -> out + err);
        assertReported("Waiting, because domU2 is migrating to xen2");
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
    }

    /// Pacemaker's rules pair the new `migrate_to` with the old `migrate_from`, and then take the VM for stopped.
    @Test
    void aChangeWaitsAlsoIfTheVmHasMigratedThatWayBefore() {
        beginMigration("pacemaker");
        for (String host : List.of("xen1", "xen2")) {
            assertEquals(0, stops());
            cluster.change(cluster.document(), withPreferences(cluster.document(), host));
        }
        runUntilPending(Task.MIGRATE_TO);

        assertEquals(12, type("pin domU2 xen1 --no-wait"), () -> out + err);
        assertEquals(0, type("pin domU2 xen1"), () -> out + err);
        assertEquals(0, stops());
    }

    @Test
    void aHarmlessChangeDoesNotWait() {
        beginMigration("pacemaker");
        runUntilPending(Task.MIGRATE_TO);

        assertEquals(0, type("stop domU1 --no-wait"), () -> out + err);
        assertTrue(isPending(cluster.document(), Task.MIGRATE_TO));
        assertEquals(1, stops());
    }

    /// `systoled` goes by the policy in the CIB, which Pacemaker's own scheduler ignores.
    @Test
    void aMigrationThatContinuityHasNotPlannedIsProtectedWhateverTheCibSays() {
        beginMigration("pacemaker");
        runUntilPending(Task.MIGRATE_TO);
        var believed = new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
        Element back = MigrationRule.begin(cluster.document(), "domU2", XEN1, cluster.now());

        assertTrue(new UnfinishedMigrations(believed).endangers(back).isPresent());
    }

    @Test
    void theMomentBetweenTwoStepsIsNothingWrong() {
        beginMigration("continuity");
        for (Element moment : moments()) {
            String text =
                    WaitingText.of(ClusterView.of(moment, cluster.now(), Policy.CONTINUITY))
                            .orElse("");
            assertFalse(text.contains("wrong"), text);
        }
    }
}

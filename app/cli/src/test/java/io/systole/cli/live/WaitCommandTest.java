package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cli.dev.SimulatedClusterTime;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.output.IdleWait;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulated.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// `systole wait`, and the playbook that uses it.
class WaitCommandTest extends TextbookCommands {
    private static final Fault FAILURE = new Fault.Fails(Fault.Done.NOTHING);

    /// As another tool would, and without letting time pass.
    private void changeNow(UnaryOperator<Element> change) {
        assertEquals(
                ClusterReply.accepted(),
                cluster.change(cluster.document(), change.apply(cluster.document())));
    }

    private void drainNow() {
        changeNow(document -> Drain.begin(document, KVM1, cluster.now()));
    }

    private void failMigrations(int times) {
        var left = new AtomicInteger(times);
        faults =
                (call, _) ->
                        Optional.of(FAILURE)
                                .filter(_ ->
                                        call.is(Task.MIGRATE_TO) && left.getAndDecrement() > 0);
    }

    @Test
    void aClusterAtRestIsConfirmedEvenWithAShortTimeout() {
        expect("stop mail", 0);
        expect("wait --timeout 1s", 0, "The cluster is at rest.");
    }

    @Test
    void justAfterAChangeItWaitsForAllThatFollows() {
        drainNow();
        expect("wait --timeout 10m", 0);
        assertTrue(cluster.isIdle());
        assertNotEquals(Optional.of(KVM1), host("web"));
    }

    @Test
    void aTimeoutNamesWhatIsStillUnderWay() {
        drainNow();
        expect("wait --timeout 2s -o json", 75, "\"atRest\": false", "migrate_to of web on kvm1");
        expect("wait --timeout soon", 64, "--timeout needs a time");
    }

    @Test
    void aMigrationThatWillBeRepeatedIsWaitedFor() {
        expect("avoid web kvm3", 0);
        failMigrations(2);
        drainNow();
        expect("wait --timeout 1h", 0, "Waiting for the next attempt to migrate web");
        assertNotEquals(Optional.of(KVM1), host("web"));
    }

    @Test
    void aMigrationThatWillNotBeRepeatedIsNot() {
        failMigrations(1);
        expect("migrate web kvm3", 12);
        expect("wait --timeout 1h", 0);
        assertNotReported("next attempt");
    }

    @Test
    void storageThatStaysForAVmIsNamedOnce() {
        failMigrations(1000);
        changeNow(document -> Drain.begin(document, KVM2, cluster.now()));
        expect("wait --timeout 1h", 12, "db is held on kvm2");
        type("doctor");
        assertEquals(
                1, out.lines().filter(it -> it.matches(".*storage\\S* is held on.*")).count(), out);
    }

    @Test
    void aVmThatHasUsedUpItsAttemptsIsHeld() {
        failMigrations(1000);
        drainNow();
        expect("wait --timeout 1h", 12, "web is held on kvm1: its migration has failed");
        assertEquals(1, out.lines().count(), out);
    }

    @Test
    void anElectionIsNoRest() {
        NodeName former = cluster.coordinator().orElseThrow();
        cluster.membership().losePower(former);
        expect("wait --timeout 10m", 0);
        assertTrue(cluster.coordinator().filter(it -> !it.equals(former)).isPresent());
        for (String vm : List.of("web", "db", "mail")) assertTrue(host(vm).isPresent(), vm);
    }

    @Test
    void aRestartOfTheControllerOfTheDcIsNoRest() {
        cluster.membership().killController(cluster.coordinator().orElseThrow());
        expect("wait --timeout 10m", 0);
        assertTrue(cluster.coordinator().isPresent() && cluster.isIdle());
    }

    @Test
    void aDcThatDoesNotAnswerIsWaitedForAlthoughTheCibIsQuiet() throws InterruptedException {
        var operated =
                new OperatedCluster(
                        cluster, new SimulatedClusterTime(cluster), _ -> Policy.CONTINUITY);
        Instant back = cluster.now().plusSeconds(30);
        Predicate<NodeName> answers = _ -> cluster.now().isAfter(back);
        assertFalse(IdleWait.await(operated, back.minusSeconds(10), answers, _ -> {}).atRest());
        assertTrue(IdleWait.await(operated, Instant.MAX, answers, _ -> {}).atRest());
        assertTrue(cluster.now().isAfter(back));
    }

    @Test
    void eachVmThatIsDownGetsALine() {
        expect("depend web --on db", 0);
        faults =
                (call, _) ->
                        Optional.of(FAILURE)
                                .filter(_ -> call.is(Task.START) && call.resource().equals("db"));
        cluster.resourceFaults().crash("db");
        pass(15);
        expect("wait --timeout 1h", 12, "db is down", "web is down");
        assertEquals(2, out.lines().count(), out);
        expect("wait -o json", 12, "\"atRest\": true", "\"kind\": \"down\"", "\"name\": \"db\"");
    }

    @Test
    void storageThatFailsToStartOnOneHostIsDown() {
        expect("drain kvm1", 0);
        faults =
                (call, _) ->
                        Optional.of(FAILURE)
                                .filter(_ ->
                                        call.is(Task.START)
                                                && call.resource().startsWith("storage"));
        changeNow(document -> Drain.endWithoutReturn(document, KVM1));
        expect("wait --timeout 1h", 12, "storage is down on kvm1");
    }

    @Test
    void aVmThatCannotLeaveIsHeld() {
        change(document -> ResourceSettings.managed(document, "web", false));
        drainNow();
        expect("wait --timeout 1h", 12, "web is held on kvm1");
    }

    @Test
    void aVmThatRunsTwiceIsInDoubt() {
        cluster.startDaemons();
        cluster.resourceFaults().startByHand("web", KVM3);
        pass(300);
        expect("wait --timeout 1h", 12, "web is in doubt");
    }

    @Test
    void itChangesNothingAndWaitsForTheEndOfARequest() {
        expect("migrate web kvm3 --no-wait", 0);
        Element requested = cluster.document();
        expect("wait --timeout 2m", 75, "Waiting for systoled on the DC to complete a request.");
        assertTrue(CibValues.hasSameConfiguration(requested, cluster.document()));
    }

    @Test
    void theCommandsOfThePlaybookUpdateEachHostWithoutAnOutageOfAVm() throws IOException {
        String playbook =
                Files.readString(
                        Path.of(
                                System.getProperty("systole.home"),
                                "examples/ansible/rolling-update.yml"));
        List<String> commands =
                Pattern.compile("argv: \\[systole, (.*)]")
                        .matcher(playbook)
                        .results()
                        .map(it -> it.group(1).replace("\"", "").replace(", ", " "))
                        .toList();
        assertEquals(
                List.of("wait", "drain", "undrain", "wait"),
                commands.stream().map(it -> it.split(" ")[0]).toList());
        change(document -> ResourceSettings.with(document, "front", "target-role", "Stopped"));
        for (NodeName host : List.of(KVM1, KVM2, KVM3))
            for (String command : commands) {
                String line =
                        command.replace("{{ systole_node }}", host.value())
                                .replace("{{ systole_timeout }}", "30m")
                                .replace("{{ systole_yes }}", "False")
                                .replace("{{ systole_reason }}", "update");
                assertFalse(line.contains("{{"), line);
                expect(line, 0);
                if (line.startsWith("drain")) cluster.reboot(host);
            }
        assertEquals(Optional.of(KVM1), host("web"));
        assertNothingStopped();
    }
}

package io.systole.random.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.cib.status.FailedCheck;
import io.systole.control.assessment.status.PlacedResource.State;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.past.history.ClusterEvent;
import io.systole.control.past.trace.HostEvent;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The judges reject each kind of false statement about a healthy VM that runs on n1.
class JudgesTest {
    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");

    private final JudgedCluster judged =
            Script.parse(
                            """
                            settle
                            ----
                            <cib validate-with="pacemaker-3.9"><configuration>
                              <crm_config><cluster_property_set id="options">
                                <nvpair id="fencing" name="stonith-enabled" value="false"/>
                              </cluster_property_set></crm_config>
                              <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                              <resources>
                                <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"/>
                                <primitive id="fence" class="stonith" type="fence_xvm"/>
                              </resources>
                            </configuration></cib>
                            """)
                    .play();
    private final List<String> rejected = new ArrayList<>();

    @Test
    void everyKindOfEventCanBeFalse() {
        judged.health().drained.add(N2);
        var falseEvents =
                List.of(
                        new ClusterEvent.DrainBegan(N1),
                        new ClusterEvent.DrainEnded(N2),
                        new ClusterEvent.MembershipChanged(N1, HostEvent.Kind.LOST),
                        new ClusterEvent.MembershipChanged(N1, HostEvent.Kind.FENCED),
                        new ClusterEvent.MembershipChanged(N1, HostEvent.Kind.FENCING_FAILED),
                        new ClusterEvent.WentDown(N1, List.of("vm"), false),
                        new ClusterEvent.Arrived("vm", N1),
                        new ClusterEvent.FoundRunning("vm", N2),
                        new ClusterEvent.Started("vm", N2),
                        new ClusterEvent.Stopped("vm", N1),
                        new ClusterEvent.CopyRemoved("vm", N1),
                        new ClusterEvent.Promoted("vm", N1),
                        new ClusterEvent.Demoted("vm", N1),
                        new ClusterEvent.MigrationFailed("vm", N1, N2, ""),
                        new ClusterEvent.MigrationExplained("vm", ""),
                        new ClusterEvent.ArrivalFailed("vm", N2, ""),
                        new ClusterEvent.OperationFailed("vm", N1, Task.STOP, ""),
                        new ClusterEvent.MonitorFailed("vm", N1, ""),
                        new ClusterEvent.AlarmRefuted("vm", N2),
                        new ClusterEvent.CheckFailed(
                                new FailedCheck(
                                        "vm",
                                        N1,
                                        Instant.EPOCH,
                                        FailedCheck.Occasion.OTHER,
                                        true,
                                        "")),
                        new ClusterEvent.ReportEnded("vm"),
                        new ClusterEvent.MigrationBegan("vm", N1, N2));
        var judge = new EventJudge(judged.cluster(), judged.health(), rejected::add);

        falseEvents.forEach(judge::check);
        judge.atRest();

        assertEquals(
                falseEvents.stream().map(it -> "reported, but not so: " + it.message()).toList(),
                rejected);
        assertEquals(
                kinds(ClusterEvent.class).collect(Collectors.toSet()),
                falseEvents.stream().map(Object::getClass).collect(Collectors.toSet()));
    }

    @Test
    void onlyAHostThatHasFailedMayBeFenced() {
        judged.apply(Event.Kind.LOSE_POWER, N2);
        judged.cluster().fence(N2, FenceAction.REBOOT);
        judged.apply(Event.Kind.WAIT, 120_000);
        judged.apply(Event.Kind.SETTLE);

        judged.cluster().fence(N2, FenceAction.REBOOT);
        Finding finding = assertThrows(Finding.class, () -> judged.apply(Event.Kind.WAIT, 60_000));
        assertEquals("N is fenced without a cause", finding.kind());
    }

    private static Stream<Class<?>> kinds(Class<?> family) {
        return family.isSealed()
                ? Arrays.stream(family.getPermittedSubclasses()).flatMap(JudgesTest::kinds)
                : Stream.of(family);
    }

    @ParameterizedTest
    @EnumSource(State.class)
    void onlyRunningOnItsHostIsTrueAtRest(State state) {
        var judge =
                new StatusJudge(
                        judged.cluster(), judged.layout(), judged.health(), _ -> {}, rejected::add);
        judge.checkAtRest("vm", state, List.of(N1));
        judge.checkAtRest("vm", state, List.of(N2));

        assertEquals(state == State.RUNNING ? 1 : 2, rejected.size(), rejected::toString);
    }
}

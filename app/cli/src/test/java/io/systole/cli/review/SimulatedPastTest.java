package io.systole.cli.review;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.dev.Documents;
import io.systole.cli.dev.Example;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.past.review.InterruptionAssessment;
import io.systole.control.past.review.Review;
import io.systole.control.past.review.ReviewBuilder;
import io.systole.control.past.review.SavedInput;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.simulated.Fault;
import io.systole.simulated.SchedulerCall;
import io.systole.simulated.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A simulated cluster knows what really ran. `-Dsystole.pasts=N` tries more seeds.
@Tag("ci")
class SimulatedPastTest {
    private static final int EVENTS = 16;

    @ParameterizedTest
    @MethodSource("io.systole.model.Policy#values")
    void aReviewCountsWhatTheHostsHaveCounted(Policy policy) {
        for (int seed = 1; seed <= Integer.getInteger("systole.pasts", 3); seed++) {
            var random = new Random(seed);
            var inputs = new ArrayList<SavedInput>();
            var setup =
                    SimulatedCluster.Setup.usual(seed)
                            .with((call, _) ->
                                    call.action().isMigration() && random.nextInt(8) == 0
                                            ? Optional.of(new Fault.Fails(Fault.Done.NOTHING))
                                            : Optional.empty())
                            .with((cib, now, number) -> {
                                inputs.add(
                                        new SavedInput(
                                                "pe-input-" + inputs.size(), now, cib.root()));
                                return SchedulerCall.live(policy).decide(cib, now, number);
                            });
            var cluster =
                    new SimulatedCluster(
                            CibValues.withOption(
                                    Documents.read(Example.OFFICE).root(),
                                    "scheduling-policy",
                                    policy.toString()),
                            setup);
            cluster.powerOn();
            settle(cluster);
            for (int event = 0; event < EVENTS; event++) disturb(cluster, random);

            var pass = new ReviewBuilder(inputs.getFirst());
            inputs.stream().skip(1).forEach(input -> pass.add(input, false));
            Review review =
                    pass.end(
                            Optional.of(
                                    new SavedInput("cib.xml", cluster.now(), cluster.document())));

            assertFalse(review.interruptions().isEmpty());
            assertEquals(
                    List.of(),
                    review.happened(InterruptionAssessment.Kind.UNKNOWN),
                    "seed " + seed);
            for (String resource : cluster.resources().single()) {
                var counted = cluster.running().counters(resource, cluster.now());
                var reported =
                        review.interruptions().stream()
                                .filter(it -> it.resource().equals(resource))
                                .toList();
                assertEquals(
                        counted.outages(),
                        reported.size(),
                        "seed %d, %s: %s".formatted(seed, resource, reported));
            }
        }
    }

    private static void disturb(SimulatedCluster cluster, Random random) {
        List<String> machines = cluster.resources().vms();
        String machine = machines.get(random.nextInt(machines.size()));
        NodeName host = cluster.hosts().get(random.nextInt(cluster.hosts().size())).name();
        switch (random.nextInt(6)) {
            case 0 -> cluster.resourceFaults().crash(machine);
            case 1 -> cluster.resourceFaults().misreport(machine);
            case 2 -> cluster.membership().losePower(host);
            case 3 -> machines.forEach(cluster::cleanUp);
            case 4 -> {
                cluster.change(cluster.document(), TargetRole.stopped(cluster.document(), machine));
                settle(cluster);
                cluster.change(cluster.document(), TargetRole.started(cluster.document(), machine));
            }
            default -> {
                cluster.change(
                        cluster.document(), Drain.begin(cluster.document(), host, cluster.now()));
                cluster.runTo(cluster.now().plusSeconds(random.nextInt(200)));
                cluster.change(
                        cluster.document(), Drain.endWithoutReturn(cluster.document(), host));
            }
        }
        settle(cluster);
    }

    private static void settle(SimulatedCluster cluster) {
        for (int minutes = 0; minutes < 2 || !cluster.isIdle(); minutes++) {
            assertTrue(minutes < 60, "the cluster does not settle");
            cluster.runTo(cluster.now().plusSeconds(60));
        }
    }
}

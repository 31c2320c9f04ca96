package io.systole.random.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.EnumMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs the protocol of definitions in many small clusters, each from its own seed. `systole.simulation.transitions` is the total
/// number of transitions, `systole.simulation.seed` the first seed.
class DefinitionSimulationIT {
    @Test
    void noGuestBootsFromAnOutdatedImageOutsideTheWindow() throws InterruptedException {
        var findings = new Findings();
        var counts = new EnumMap<DefinitionJudge.Count, Integer>(DefinitionJudge.Count.class);
        int most = Integer.getInteger("systole.simulation.transitions", 4000);
        var progress = new Progress(most);
        // The simulated tasks take turns much faster with a virtual thread.
        Thread.startVirtualThread(
                        () -> {
                            for (long seed = Long.getLong("systole.simulation.seed", 1);
                                    progress.done() < most;
                                    seed++) {
                                var walk = new DefinitionSimulation(seed);
                                findings.collect(
                                        "definitions-" + seed, walk::run, walk.judged()::script);
                                walk.judged()
                                        .judge()
                                        .counts()
                                        .forEach((it, count) ->
                                                counts.merge(it, count, Integer::sum));
                                progress.add(seed, walk.judged().cluster().transitions());
                            }
                        })
                .join();
        System.out.println(progress.done() + " transitions carried out: " + counts);

        assertEquals(List.of(), findings.kinds(), "promises broken");
        assertTrue(progress.done() >= most, "the simulation has ended early");
    }

    @ParameterizedTest
    @EnumSource(PlantedHelper.Defect.class)
    void aPlantedDefectIsCaught(PlantedHelper.Defect defect) {
        for (long seed = 1; seed <= 100; seed++) {
            var walk = new DefinitionSimulation(seed);
            walk.judged().apply(Event.Kind.PLANT, Event.word(defect));
            try {
                walk.run();
            } catch (Finding finding) {
                // Without the defect, the same walk must pass.
                new DefinitionSimulation(seed).run();
                System.out.println(defect + " is caught in walk " + seed + ": " + finding.kind());
                return;
            }
        }
        fail(defect + " is not caught in 100 walks");
    }
}

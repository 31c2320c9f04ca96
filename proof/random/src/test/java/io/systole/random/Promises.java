package io.systole.random;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.model.Policy;
import io.systole.scheduler.LiveScheduler;
import io.systole.simulator.ReportText;
import io.systole.simulator.ReportText.Extra;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.SimulationRequest.Depth;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionRun;
import io.systole.transition.xml.GraphXml;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/// What must hold for any document. The error names the promise that was broken.
final class Promises {
    private static final Instant PRESENT = Instant.parse("2026-01-01T12:00:00Z");

    private Promises() {}

    static final class Broken extends AssertionError {
        private static final long serialVersionUID = 1;

        private final String promise;

        Broken(String promise, String how) {
            super("promise broken: " + promise + (how.isEmpty() ? "" : "; " + how));
            this.promise = promise;
        }

        String promise() {
            return promise;
        }
    }

    static void check(Element root) {
        var read = Documents.read(Documents.text(root));
        if (read.isEmpty()) return;
        SimulationReport report = simulate(read.get());
        String text = describe(report);
        hold(
                text.equals(describe(simulate(read.get()))),
                "two runs over the same document give the same answer");
        same(
                text,
                Documents.withAttributesReversed(root),
                "the order of attributes does not matter");
        same(text, Documents.withPairsReversed(root), "the order of pairs does not matter");
        var graph = report.schedule().orElseThrow().graph();
        hold(
                new StepDependencies(graph).areAcyclic() || report.isInvalid(),
                "steps that wait for each other are reported");
        checkCompletion(read.get());
        new NeverTwice(report)
                .firstBreach()
                .ifPresent(breach -> {
                    throw new Broken("nothing runs twice", breach);
                });
    }

    /// Only under `continuity`: Pacemaker's plans may wait forever. Also after the plan check has left out steps.
    private static void checkCompletion(Cib cib) {
        var decision = LiveScheduler.decide(cib, PRESENT, Policy.CONTINUITY, 1, "3.19.0");
        checkCompletion(decision.schedule().graph());
        checkCompletion(decision.graph());
    }

    private static void checkCompletion(TransitionGraph graph) {
        var run = TransitionRun.of(graph);
        for (var step = run.next(); step.isPresent(); step = run.next())
            run.confirm(step.get().id());
        hold(!run.isStuck(), "every plan can be completed");
    }

    private static void same(String text, Element rewritten, String promise) {
        Optional<Cib> read = Documents.read(Documents.text(rewritten));
        hold(read.isPresent() && text.equals(describe(simulate(read.get()))), promise);
    }

    private static void hold(boolean kept, String promise) {
        if (!kept) throw new Broken(promise, "");
    }

    private static SimulationReport simulate(Cib cib) {
        var time = new SimulationRequest.EffectiveTime.OfDocument();
        return Simulation.run(
                new SimulationRequest(
                        cib,
                        Depth.EXECUTION,
                        time,
                        List.of(),
                        List.of(),
                        Policy.PACEMAKER,
                        PRESENT));
    }

    private static String describe(SimulationReport report) {
        var everything = EnumSet.of(Extra.SCORES);
        return ReportText.render(report, everything)
                + GraphXml.write(report.schedule().orElseThrow().graph());
    }
}

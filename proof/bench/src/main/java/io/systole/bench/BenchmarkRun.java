package io.systole.bench;

import io.systole.cib.Cib;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.simulator.ReportText;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.SimulationRequest.Depth;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;

/// The steps that the benchmarks time for one CIB: parsing, scheduling, simulating and rendering the report.
final class BenchmarkRun {
    private final byte[] document;

    BenchmarkRun(byte[] document) {
        this.document = document;
    }

    Cib read() {
        return switch (CibReader.read(new ByteArrayInputStream(document), "generated")) {
            case ReadResult.Read(var cib) -> cib;
            case ReadResult.Refused(var problems) ->
                    throw new IllegalArgumentException(problems.toString());
        };
    }

    Schedule schedule(Cib cib) {
        return Scheduler.schedule(cib, now(cib), Policy.PACEMAKER);
    }

    SimulationReport simulate(Cib cib, Depth depth) {
        var time = new SimulationRequest.EffectiveTime.OfDocument();
        return Simulation.run(
                new SimulationRequest(
                        cib, depth, time, List.of(), List.of(), Policy.PACEMAKER, now(cib)));
    }

    /// Returns the text that the command line prints.
    String render(SimulationReport report) {
        return ReportText.render(report, EnumSet.noneOf(ReportText.Extra.class));
    }

    private static Instant now(Cib cib) {
        return cib.executionDate().orElse(Instant.EPOCH);
    }
}

package io.systole.cli.simulate;

import io.systole.cli.files.CibFiles;
import io.systole.scheduler.Schedule;
import io.systole.simulator.SimulationReport;
import io.systole.transition.xml.DotText;
import io.systole.transition.xml.GraphXml;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Saves the files that the options of `systole simulate` request: the input and output CIBs, the transition graph and its
/// diagram.
record SimulateFiles(SimulateOptions options, Consumer<String> warn) {
    void save(SimulationReport report) {
        options.output.input.given().ifPresent(path -> CibFiles.write(path, report.input().root()));
        report.schedule().ifPresent(this::save);
        if (report.execution().isEmpty()) {
            options.output
                    .output
                    .given()
                    .ifPresent(path ->
                            warn.accept(
                                    path
                                            + " is not written: -O saves the result of the simulation, so it needs -S."));
            return;
        }
        options.output
                .output
                .given()
                .ifPresent(path -> CibFiles.write(path, report.output().root()));
        if (options.inPlace.isGiven())
            CibFiles.write(Path.of(options.documentName()), report.output().root());
    }

    private void save(Schedule schedule) {
        var output = options.output;
        output.graph.given().ifPresent(it -> CibFiles.write(it, GraphXml.write(schedule.graph())));
        if (output.dotFile.given().isEmpty()) return;
        String dot =
                DotText.write(schedule.diagram(), output.allActions.isGiven(), output.isVerbose());
        CibFiles.write(output.dotFile.given().orElseThrow(), dot);
    }
}

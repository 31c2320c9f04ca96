package io.systole.scenarios;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.assessment.why.Answers;
import io.systole.control.assessment.why.PlacementExplainer;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// A file of `answers/`: a scenario whose last statement is `why RESOURCE` or `why-not RESOURCE NODE`.
record Question(Scenario scenario) {
    static final Instant NOW = Instant.parse("2026-07-01T12:00:00Z");

    static List<Question> all() throws IOException {
        var questions = new ArrayList<Question>();
        try (var found =
                Files.list(
                        ProjectDirectory.path()
                                .resolve("proof/scenarios/src/test/resources/answers"))) {
            for (Path file : found.sorted().toList())
                questions.add(new Question(Scenario.read(file)));
        }
        return questions;
    }

    ScenarioCluster cluster() {
        return ScenarioCluster.of(
                scenario.statements().subList(0, scenario.statements().size() - 1));
    }

    Snapshot snapshot(String document) {
        return switch (CibReader.read(document, scenario.name())) {
            case ReadResult.Refused(var problems) -> throw new AssertionError(problems.toString());
            case ReadResult.Read(var cib) -> new Snapshot(cib.root(), NOW, _ -> cluster().policy());
        };
    }

    Answers answers() {
        String[] words = scenario.statements().getLast().split("\\s+", -1);
        Snapshot cluster = snapshot(cluster().document());
        return words[0].equals("why")
                ? PlacementExplainer.why(cluster, words[1])
                : PlacementExplainer.whyNot(cluster, words[1], new NodeName(words[2]));
    }
}

package io.systole.pacemaker.handover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.model.PacemakerVersion;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.StockScheduler;
import io.systole.pacemaker.tools.ToolException;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Scheduler;
import io.systole.transition.xml.GraphXml;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Checks that an exchange of the scheduler is refused exactly where Systole would disturb a cluster that Pacemaker leaves alone.
/// It needs a directory that is not part of the repository: `xml/NAME.xml` are CIBs with an `execution-date` for which `crm_simulate` plans nothing,
/// and `pacemaker/exp/NAME.exp` and `continuity/exp/NAME.exp` are the graphs that `systole conformance --out` writes for them under each policy.
///
/// ```
/// mvn -Dquick -pl edge/pacemaker -am test -Dtest=ClustersAtRestTest -Dsystole.at.rest=DIRECTORY
/// ```
///
/// For another Pacemaker than the installed one, `-Dsystole.at.rest.programs=DIRECTORY` names its `crm_simulate` and `pacemakerd`.
@EnabledIfSystemProperty(
        named = "systole.at.rest",
        matches = ".+",
        disabledReason = "no clusters are named by -Dsystole.at.rest=FOLDER")
class ClustersAtRestTest {
    private static final Path DIRECTORY = Path.of(System.getProperty("systole.at.rest", ""));
    private static final Path PROGRAMS =
            Path.of(System.getProperty("systole.at.rest.programs", "/usr/sbin"));
    private static final Pattern DISTURBANCE =
            Pattern.compile(
                    "<action_set>\\s*<(rsc_op|crm_event) [^>]*operation=\"(stop|demote|migrate_to|stonith)\"");
    private static final Map<String, Optional<Element>> STOCK_GRAPHS = new HashMap<>();

    private record Cluster(String name, String text, Element document) {
        static Cluster read(Path file) throws IOException {
            String text = Files.readString(file);
            var tree =
                    assertInstanceOf(
                            XmlTreeReader.Parsed.Tree.class,
                            XmlTreeReader.parse(new StringReader(text), file.toString()));
            return new Cluster(
                    file.getFileName().toString().replace(".xml", ""), text, tree.root());
        }

        boolean hasMaskedSecrets() {
            return !Scheduler.schedule(CibReader.fromTree(document), now(), Policy.PACEMAKER)
                    .explanation()
                    .maskedChanges()
                    .isEmpty();
        }

        Instant now() {
            return Instant.ofEpochSecond(Long.parseLong(document.attribute("execution-date", "")));
        }
    }

    private interface Graphs {
        String of(Cluster cluster, Policy policy) throws IOException;
    }

    @Test
    void refusedIsWhatTheDaemonWouldDisturbBesideThatPacemaker() throws Exception {
        String features =
                Programs.ofThisHost()
                        .run(
                                Duration.ofMinutes(1),
                                List.of(PROGRAMS.resolve("pacemakerd").toString(), "--features"))
                        .output();
        var version = PacemakerVersion.ofFeatures(features).orElseThrow();
        compare(
                features,
                _ -> false,
                (cluster, policy) ->
                        GraphXml.write(
                                LiveScheduler.decide(
                                                CibReader.fromTree(cluster.document(), version),
                                                cluster.now(),
                                                policy,
                                                1,
                                                "3.16.1")
                                        .graph()));
    }

    /// `systole conformance` plans by the rules of the newest Pacemaker, and overlooks secrets that were masked in a file. The
    /// exchange must not: in a live document they are changed secrets, for which the daemon restarts the resource.
    @Test
    void refusedIsWhatTheSavedPlansDisturb() throws Exception {
        compare(
                "Pacemaker " + PacemakerVersion.NEWEST.release(),
                Cluster::hasMaskedSecrets,
                (cluster, policy) ->
                        Files.readString(
                                DIRECTORY.resolve(
                                        "%s/exp/%s.exp".formatted(policy, cluster.name()))));
    }

    private static void compare(String features, Predicate<Cluster> isExcused, Graphs graphs)
            throws IOException, ToolException {
        List<Path> files;
        try (var all = Files.list(DIRECTORY.resolve("xml"))) {
            files = all.sorted().toList();
        }
        assertFalse(files.isEmpty());
        var disturbed = new TreeSet<String>();
        var refused = new TreeSet<String>();
        for (Path file : files) {
            var cluster = Cluster.read(file);
            for (Policy policy : Policy.values()) {
                String name = policy + " " + cluster.name();
                if (DISTURBANCE.matcher(graphs.of(cluster, policy)).find()) disturbed.add(name);
                var forecaster = forecaster(cluster, features);
                var systole = new PlanSource.Systole(policy);
                // crm_simulate is slow, and what it plans can only take a refusal away.
                if (!forecaster.forecast(new PlanSource.Running(), systole).needsConsent())
                    continue;
                HandoverForecast forecast = forecaster.forecast(new PlanSource.Stock(), systole);
                if (!forecast.needsConsent()) continue;
                if (!disturbed.contains(name) && isExcused.test(cluster)) {
                    System.out.println(name + ": refused for its masked secrets");
                    continue;
                }
                refused.add(name);
                System.out.println(name + ": " + forecast.text());
            }
        }
        System.out.printf(
                "%d clusters, %d refusals, by the rules of %s%n",
                files.size(), refused.size(), features.lines().findFirst().orElseThrow());
        assertEquals(disturbed, refused);
    }

    private static HandoverForecaster forecaster(Cluster cluster, String features) {
        var stock = new StockScheduler(PROGRAMS.resolve("crm_simulate"));
        return new HandoverForecaster(
                new PacemakerTools((_, command) ->
                        new Programs.Result(
                                0,
                                command.getFirst().equals("cibadmin") ? cluster.text() : features,
                                "")),
                document ->
                        STOCK_GRAPHS.computeIfAbsent(
                                cluster.name(),
                                name ->
                                        Optional.of(
                                                stock.decide(document)
                                                        .orElseThrow(() ->
                                                                new AssertionError(
                                                                        "crm_simulate has no plan for "
                                                                                + name)))),
                cluster::now);
    }
}

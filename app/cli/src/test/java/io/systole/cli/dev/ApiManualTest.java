package io.systole.cli.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.systole.http.json.Json;
import io.systole.http.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The pages on the API and the metrics tell what is served.
@Tag("ci")
class ApiManualTest {
    private static final Path DOCS = Path.of(System.getProperty("systole.home"), "docs");

    private static Set<String> found(String pattern, String text) {
        return new TreeSet<>(
                Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList());
    }

    private static String page(String name) throws IOException {
        return Files.readString(DOCS.resolve(name));
    }

    @Test
    void thePageNamesExactlyTheRoutes() throws Exception {
        var api = (Map<?, ?>) JsonReader.read(PromisedApiTest.served("/v1/openapi.json"));
        var routes = new TreeSet<String>();
        for (var path : ((Map<?, ?>) Objects.requireNonNull(api.get("paths"))).entrySet())
            for (Object verb : ((Map<?, ?>) path.getValue()).keySet())
                routes.add(verb.toString().toUpperCase(Locale.ROOT) + " " + path.getKey());
        assertEquals(routes, found("`([A-Z]+ /[^`]+)`", page("reference/api.md")));
    }

    @Test
    void pageAndRulesNameMetricsAndStatesThatAreServed() throws Exception {
        String served = PromisedApiTest.served("/metrics");
        String name = "(systole_\\w+)";
        assertEquals(found(name, served), found(name, page("operate/monitoring.md")));
        for (String state : found("state=\"([\\w-]+)", served))
            assertTrue(page("operate/monitoring.md").contains("`" + state + "`"), state);
        for (String series : found("(systole_[^)]+)", page("alerts.yml"))) {
            String[] words = series.replace("state=", "").split("[^\\w-]+");
            assertTrue(found(name, served).contains(words[0]), series);
            for (int i = 1; i < words.length; i++)
                assertTrue(
                        served.contains("%s{state=\"%s\"}".formatted(words[0], words[i])), series);
        }
    }

    @Test
    void promtoolAcceptsTheRulesAndTheMetrics() throws Exception {
        promtool("", "promtool", "check", "rules", DOCS.resolve("alerts.yml").toString());
        promtool(PromisedApiTest.served("/metrics"), "promtool", "check", "metrics");
    }

    /// Prometheus evaluates the queries, on the metrics that a server has just given.
    @Test
    void eachQueryOfTheDashboardHasAResult(@TempDir Path directory) throws Exception {
        String served = PromisedApiTest.served("/metrics");
        var series =
                served.lines()
                        .filter(it -> !it.startsWith("#"))
                        .map(it -> it.split(" ", 2))
                        .map(it ->
                                Map.of(
                                        "series",
                                        it[0].contains("{")
                                                ? it[0].replace("{", "{cluster=\"office\",")
                                                : it[0] + "{cluster=\"office\"}",
                                        "values",
                                        it[1] + "+0x10"))
                        .toList();
        var queries = new ArrayList<Map<String, Object>>();
        for (String quoted : found("\"expr\": (\".*?[^\\\\]\")", page("grafana-dashboard.json"))) {
            String query = JsonReader.read(quoted).toString().replace("$cluster", "office");
            queries.add(
                    Map.of(
                            "expr",
                            "count(%s) > bool 0".formatted(query),
                            "eval_time",
                            "10m",
                            "exp_samples",
                            List.of(Map.of("labels", "{}", "value", 1))));
            for (String states : found("state=~\"([^\"]+)", query))
                for (String state : states.split("\\|"))
                    assertTrue(served.contains("state=\"%s\"".formatted(state)), query);
        }
        var dashboard = (Map<?, ?>) JsonReader.read(page("grafana-dashboard.json"));
        assertEquals(
                ((List<?>) Objects.requireNonNull(dashboard.get("panels"))).size(), queries.size());
        Path file =
                Files.writeString(
                        directory.resolve("test.yml"),
                        Json.write(
                                Map.of(
                                        "tests",
                                        List.of(
                                                Map.of(
                                                        "interval",
                                                        "1m",
                                                        "input_series",
                                                        series,
                                                        "promql_expr_test",
                                                        queries)))));
        promtool("", "promtool", "test", "rules", file.toString());
    }

    private static void promtool(String input, String... command) throws Exception {
        Process tool;
        try {
            tool = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException missing) {
            tool = abort("promtool is not on the PATH: install Prometheus");
        }
        try (var in = tool.outputWriter(UTF_8)) {
            in.write(input);
        }
        String said = new String(tool.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, tool.waitFor(), said);
    }
}

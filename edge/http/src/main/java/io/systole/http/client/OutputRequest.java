package io.systole.http.client;

import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.format.Display;
import io.systole.control.text.output.AnsiColors;
import io.systole.control.text.output.Query;
import io.systole.http.json.Json;
import io.systole.model.Tool;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;

/// A request to `systoled` for the formatted output of a [Query], with the caller's display settings.
public record OutputRequest(Query query, boolean isJson, Display display, AnsiColors colors) {
    public static final String PATH = "/v1/output";

    /// The names of the query parameters, in the order in which [#path] lists their values.
    public static final List<String> PARAMETERS =
            List.of(
                    "command",
                    "json",
                    "color",
                    "width",
                    "tool",
                    "prefersSystole",
                    "verbose",
                    "zone");

    String path() {
        List<Object> values =
                List.of(
                        String.join(" ", query.words()),
                        isJson,
                        colors == AnsiColors.ANSI,
                        display.width(),
                        display.tool().name(),
                        display.prefersSystole(),
                        display.verbose(),
                        display.zone().map(ZoneId::getId).orElse(""));
        var path = new StringJoiner("&", PATH + "?", "");
        for (int i = 0; i < values.size(); i++)
            path.add(
                    PARAMETERS.get(i)
                            + "="
                            + URLEncoder.encode(values.get(i).toString(), StandardCharsets.UTF_8));
        return path.toString();
    }

    /// Parses the query parameters, or returns empty if one is invalid.
    public static Optional<OutputRequest> parse(Function<String, Optional<String>> parameters) {
        Predicate<String> isSet = name -> parameters.apply(name).equals(Optional.of("true"));
        try {
            var display =
                    new Display(
                            Math.max(
                                    Display.MIN_WIDTH,
                                    parameters
                                            .apply("width")
                                            .map(Integer::valueOf)
                                            .orElse(Display.DEFAULT_WIDTH)),
                            parameters
                                    .apply("tool")
                                    .map(it -> Tool.valueOf(it.toUpperCase(Locale.ROOT)))
                                    .orElse(Tool.PACEMAKER),
                            isSet.test("prefersSystole"),
                            isSet.test("verbose"),
                            parameters.apply("zone").filter(it -> !it.isEmpty()).map(ZoneId::of));
            return Query.of(List.of(parameters.apply("command").orElse("").split(" ", -1)))
                    .map(it ->
                            new OutputRequest(
                                    it,
                                    isSet.test("json"),
                                    display,
                                    isSet.test("color") ? AnsiColors.ANSI : AnsiColors.NONE));
        } catch (IllegalArgumentException | DateTimeException failure) {
            return Optional.empty();
        }
    }

    /// Computes the output, in the daemon as well as in the command line.
    public String answer(OperatedCluster cluster) {
        return isJson ? Json.write(query.data(cluster)) : query.text(cluster, display, colors);
    }
}

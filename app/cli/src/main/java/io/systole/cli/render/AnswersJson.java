package io.systole.cli.render;

import io.systole.http.json.Json;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.TaskName;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.NodeChoice;
import io.systole.scheduler.result.explain.NodeRating;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ScorePart;
import io.systole.scheduler.result.explain.Why;
import io.systole.scheduler.result.explain.WhyNot;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.Consequences;
import io.systole.simulator.remedy.Fix;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Converts the answers to `--why` and `--why-not`, and the scores of nodes, for the JSON output of `systole simulate`.
///
/// The names of the members are part of the schema in `docs/reference/simulate.schema.json`, and so may differ from the names
/// in the code. An *obstacle* is a [Reason], a *remedy* is a [Fix], and a *weight* is one contribution to a score.
final class AnswersJson {
    private AnswersJson() {}

    static Map<String, Object> why(AdvisedAnswer<Why> advised) {
        Why why = advised.answer();
        var map = new LinkedHashMap<String, Object>();
        map.put("resource", why.resource());
        map.put("what", why.what());
        map.put("because", why.because());
        map.put("advice", advised.sentences());
        map.put("causes", obstacles(why.causes(), /* advice= */ Optional.empty()));
        map.put("remedies", remedies(advised.fix()));
        return map;
    }

    static Map<String, Object> whyNot(AdvisedAnswer<WhyNot> advised) {
        WhyNot whyNot = advised.answer();
        var map = new LinkedHashMap<String, Object>();
        map.put("resource", whyNot.resource());
        map.put("node", whyNot.node());
        map.put("verdict", whyNot.verdict());
        map.put("text", whyNot.describe());
        map.put("what", whyNot.what());
        map.put("obstacles", obstacles(whyNot.obstacles(), advised.fix().map(Fix::advice)));
        map.put("advice", advised.sentences());
        map.put("remedies", remedies(advised.fix()));
        return map;
    }

    static Map<String, Object> choice(NodeChoice choice) {
        var map = new LinkedHashMap<String, Object>();
        map.put("resource", choice.resource());
        map.put("node", choice.place());
        map.put(
                "nodes",
                choice.standings().stream().map(it -> nodeRating(choice.resource(), it)).toList());
        return map;
    }

    private static Map<String, Object> nodeRating(String resource, NodeRating rating) {
        var map = new LinkedHashMap<String, Object>();
        map.put("node", rating.node());
        map.put("chosen", rating.chosen());
        map.put("score", rating.score().points());
        map.put("contributions", value(rating.weights()));
        var hint =
                Optional.of(
                        "`--why-not %s=%s` tries what would change it."
                                .formatted(resource, rating.node()));
        map.put(
                "obstacles",
                rating.obstacles().stream().map(it -> obstacle(it.reason(), hint)).toList());
        return map;
    }

    private record Weight(Enum<?> cause, Optional<String> by, int points, String text) {}

    private static Weight weight(ScorePart part) {
        var by = Optional.of(part.by()).filter(it -> !it.isEmpty());
        return new Weight(part.kind(), by, part.points().points(), part.describe());
    }

    private record Remedy(String text, String condition, String effect, List<String> commands) {}

    private static List<Remedy> remedies(Optional<Fix> fix) {
        return fix.stream()
                .map(it ->
                        new Remedy(
                                it.action(),
                                it.condition(),
                                effect(it.consequences()),
                                it.commands()))
                .toList();
    }

    private static String effect(Consequences then) {
        return then.effect()
                + then.without(then.besides()::contains).sideEffects().map("; "::concat).orElse("");
    }

    private static List<Map<String, Object>> obstacles(
            List<Cause> causes, Optional<String> advice) {
        return Cause.reasons(causes).stream().map(it -> obstacle(it, advice)).toList();
    }

    /// Converts a reason by reflection: its `kind` is the name of its record, and its components become members.
    private static Map<String, Object> obstacle(Reason obstacle, Optional<String> advice) {
        var map = new LinkedHashMap<String, Object>();
        map.put("kind", dashed(obstacle.getClass().getSimpleName()));
        map.putAll(members((Record) obstacle));
        map.put("text", obstacle.sentence());
        map.put("advice", advice);
        return map;
    }

    /// Returns a JSON member for each component of a record: `otherNode` becomes `other-node`.
    private static Map<String, Object> members(Record whole) {
        var map = new LinkedHashMap<String, Object>();
        Json.members(whole).forEach((name, it) -> map.put(dashed(name), value(it)));
        return map;
    }

    private static Object value(Object value) {
        return switch (value) {
            case Optional<?> maybe -> maybe.map(AnswersJson::value);
            case List<?> list -> list.stream().map(AnswersJson::value).toList();
            case ScorePart part -> weight(part);
            case Score score -> score.points();
            case NodeName node -> node.value();
            case Outcome outcome -> outcome.clause();
            case TaskName task -> task.toString();

            case Role role -> role.toString();

            case Record part -> members(part);
            default -> value;
        };
    }

    /// Converts a name such as `NodeUnfit` to `node-unfit`.
    static String dashed(String name) {
        return name.replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }
}

package io.systole.cli.render;

import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.TaskName;
import io.systole.scheduler.explain.Cause;
import io.systole.scheduler.explain.NodeChoice;
import io.systole.scheduler.explain.NodeRating;
import io.systole.scheduler.explain.Outcome;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.explain.ScorePart;
import io.systole.scheduler.explain.Why;
import io.systole.scheduler.explain.WhyNot;
import io.systole.simulator.remedy.Advice;
import io.systole.simulator.remedy.Advised;
import io.systole.simulator.remedy.Way;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Answers to "why?" and "why not there?", for programs.
final class AnswersJson {
    private AnswersJson() {}

    static Map<String, Object> why(Advised<Why> advised) {
        Why why = advised.answer();
        var map = new LinkedHashMap<String, Object>();
        map.put("resource", why.resource());
        map.put("what", why.what());
        map.put("because", why.because());
        map.put("advice", advised.advice().sentences());
        map.put("causes", obstacles(why.causes(), Advice.NONE));
        map.put("remedies", remedies(advised.advice()));
        return map;
    }

    static Map<String, Object> whyNot(Advised<WhyNot> advised) {
        WhyNot whyNot = advised.answer();
        var map = new LinkedHashMap<String, Object>();
        map.put("resource", whyNot.resource());
        map.put("node", whyNot.node().value());
        map.put("verdict", word(whyNot.verdict()));
        map.put("text", whyNot.tell());
        map.put("what", whyNot.what());
        map.put("obstacles", obstacles(whyNot.obstacles(), advised.advice()));
        map.put("advice", advised.advice().sentences());
        map.put("remedies", remedies(advised.advice()));
        return map;
    }

    static Map<String, Object> choice(Advised<NodeChoice> advised) {
        NodeChoice choice = advised.answer();
        var map = new LinkedHashMap<String, Object>();
        map.put("resource", choice.resource());
        map.put("node", choice.place().map(NodeName::value));
        map.put(
                "nodes",
                choice.standings().stream()
                        .map(it -> standing(choice.resource(), it, advised.advice()))
                        .toList());
        return map;
    }

    private static Map<String, Object> standing(
            String resource, NodeRating standing, Advice advice) {
        var map = new LinkedHashMap<String, Object>();
        map.put("node", standing.node().value());
        map.put("chosen", standing.chosen());
        map.put("score", standing.score().points());
        map.put("contributions", weights(standing.weights()));
        var untried =
                Optional.of(
                        "`--why-not %s=%s` tries what would change it."
                                .formatted(resource, standing.node()));
        map.put(
                "obstacles",
                standing.obstacles().stream()
                        .map(it ->
                                obstacle(
                                        it.reason(), advice(it.reason(), advice).or(() -> untried)))
                        .toList());
        return map;
    }

    private static List<Map<String, Object>> weights(List<ScorePart> weights) {
        return weights.stream().map(AnswersJson::weight).toList();
    }

    private static Map<String, Object> weight(ScorePart weight) {
        var map = new LinkedHashMap<String, Object>();
        map.put("cause", word(weight.kind()));
        map.put("by", weight.by().isEmpty() ? Optional.empty() : Optional.of(weight.by()));
        map.put("points", weight.points().points());
        map.put("text", weight.tell());
        return map;
    }

    private static List<Map<String, Object>> remedies(Advice advice) {
        return advice.ways().stream().map(AnswersJson::remedy).toList();
    }

    private static Map<String, Object> remedy(Way way) {
        var map = new LinkedHashMap<String, Object>();
        map.put("text", way.deed());
        map.put("condition", way.condition());
        map.put("effect", way.effect());
        map.put("commands", way.commands());
        return map;
    }

    private static List<Map<String, Object>> obstacles(List<Cause> causes, Advice advice) {
        return Cause.reasons(causes).stream().map(it -> obstacle(it, advice(it, advice))).toList();
    }

    private static Optional<String> advice(Reason reason, Advice advice) {
        return Optional.ofNullable(advice.byReason().get(reason)).map(Advice::sentence);
    }

    private static Map<String, Object> obstacle(Reason obstacle, Optional<String> advice) {
        var map = new LinkedHashMap<String, Object>();
        map.put("kind", dashed(obstacle.getClass().getSimpleName()));
        map.putAll(members((Record) obstacle));
        map.put("text", obstacle.sentence());
        map.put("advice", advice);
        return map;
    }

    /// A member for each component of a record: `otherNode` is called `other-node`.
    private static Map<String, Object> members(Record whole) {
        var map = new LinkedHashMap<String, Object>();
        for (var component : whole.getClass().getRecordComponents()) {
            try {
                map.put(dashed(component.getName()), value(component.getAccessor().invoke(whole)));
            } catch (ReflectiveOperationException impossible) {
                throw new IllegalStateException(component + " can't be read", impossible);
            }
        }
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
            case Instant time -> time.toString();
            case Role role -> role.toString();
            case Enum<?> constant -> word(constant);
            case Record part -> members(part);
            default -> value;
        };
    }

    /// `NodeUnfit` as `node-unfit`.
    static String dashed(String name) {
        return name.replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /// `STAYS_AWAY` as `stays-away`.
    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

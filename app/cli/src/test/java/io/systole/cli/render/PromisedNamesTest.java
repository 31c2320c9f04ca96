package io.systole.cli.render;

import static java.util.Map.entry;

import io.systole.cib.Problem;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.HostFact;
import io.systole.cli.Promised;
import io.systole.cli.request.CheckCommand;
import io.systole.cli.review.ReviewJson;
import io.systole.control.assessment.risk.Finding;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.SchedulerNotice;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.guest.xen.XenDomain;
import io.systole.control.past.history.ClusterHistory;
import io.systole.control.past.history.ConfigurationHistory;
import io.systole.control.past.history.FalseAlarm;
import io.systole.control.past.history.PastResourceChange;
import io.systole.control.past.trace.HostEvent;
import io.systole.control.text.output.IdleWait;
import io.systole.http.json.Json;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.TaskName;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ResourceChange;
import io.systole.scheduler.result.explain.ScorePart;
import io.systole.scheduler.result.explain.WhyNot;
import io.systole.scheduler.result.outage.InterruptionCause;
import io.systole.scheduler.result.outage.Justification;
import io.systole.simulator.RunOutcome;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.HostScenario;
import io.systole.transition.Step;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Names that reach JSON or the CIB stay, also those that no example shows. The types of the API are in `openapi.json` instead.
class PromisedNamesTest {
    /// The records and enums that commands write as JSON, by their place in the answers.
    private static final Map<String, Class<?>> WRITTEN =
            Map.ofEntries(
                    entry("audit effect", AuditFinding.Effect.class),
                    entry("audit event", HostScenario.class),
                    entry("check", CheckCommand.Result.class),
                    entry("config history", ConfigurationHistory.Change.class),
                    entry("doctor", Finding.Data.class),
                    entry("history alarms", FalseAlarm.class),
                    entry("history failedChecks", FailedCheck.class),
                    entry("history followedDisks", FollowedDisks.class),
                    entry("history gaps", ClusterHistory.Gap.class),
                    entry("history hosts", HostEvent.class),
                    entry("history what", PastResourceChange.Manner.class),
                    entry("review", ReviewJson.class),
                    entry("simulate cause", ScorePart.Kind.class),
                    entry("simulate ground", InterruptionCause.class),
                    entry("simulate nature", Justification.class),
                    entry("simulate node health", NodeStatus.Health.class),
                    entry("simulate node kind", NodeStatus.Kind.class),
                    entry("simulate outcome", RunOutcome.Outcome.class),
                    entry("simulate severity", Problem.Severity.class),
                    entry("simulate step kind", Step.Kind.class),
                    entry("simulate verdict", WhyNot.Verdict.class),
                    entry("wait", IdleWait.class));

    /// Written as a single value, or in a form of their own.
    private static final List<Class<?>> OPAQUE =
            List.of(
                    NodeName.class,
                    Score.class,
                    ScorePart.class,
                    Outcome.class,
                    TaskName.class,
                    Role.class);

    private static final Pattern LITERAL = Pattern.compile("\"([\\w#:./-]+)\"");

    @Test
    void recordsAndEnumsKeepTheNamesThatAreWritten() throws IOException {
        Promised.assertKept(
                Promised.oneByOne(Promised.lines("types.txt")),
                new HashSet<>(Promised.oneByOne(describe())));
        Promised.renew("types.txt", describe());
    }

    /// This finds a name that is gone from all sources. What a name does is left to the scenarios and to `answers.txt`.
    @Test
    void optionsAttributesAndOtherLiteralNamesAreStillInTheSources() throws IOException {
        Set<String> literals = new HashSet<>();
        for (String layer : List.of("core", "edge", "app"))
            try (Stream<Path> modules =
                    Files.list(Path.of(System.getProperty("systole.home"), layer))) {
                for (Path module : modules.toList())
                    addLiterals(module.resolve("src/main/java"), literals);
            }
        Promised.assertKept(
                Promised.oneByOne(Promised.lines("literals.txt")).stream()
                        .map(it -> it.split(": ", 2)[1])
                        .toList(),
                literals);
    }

    private static void addLiterals(Path sources, Set<String> literals) throws IOException {
        if (!Files.isDirectory(sources)) return;
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList())
                LITERAL.matcher(Files.readString(file))
                        .results()
                        .forEach(it -> literals.add(it.group(1)));
        }
    }

    /// A line for each type, as in `types.txt`.
    static List<String> describe() {
        var lines = new ArrayList<String>();
        WRITTEN.forEach(
                (place, type) -> lines.add(line(place, names("", type, it -> it, List.of()))));
        for (Class<?> reason : Reason.class.getPermittedSubclasses())
            lines.add(
                    line(
                            "reason " + AnswersJson.dashed(reason.getSimpleName()),
                            names("", reason, AnswersJson::dashed, List.of())));
        lines.add(words("simulate node state", NodeStatus.State.values(), Object::toString));
        lines.add(words("simulate role", Role.values(), Object::toString));
        lines.add(words("simulate verb", ResourceChange.Verb.values(), Object::toString));
        lines.add(
                words(
                        "node attribute",
                        SchedulerNotice.Kind.values(),
                        SchedulerNotice.Kind::attribute));
        lines.add(words("systole-checks found", VmFinding.Kind.values(), Enum::name));
        lines.add(words("systole-checks problem", MigrationProblem.Kind.values(), Enum::name));
        lines.add(words("systole-checks unchecked", MissedPrecheck.Reason.values(), Enum::name));
        lines.add(words("systole-facts defect", HostFact.Defect.values(), Enum::name));
        lines.add(words("systole-facts domain", HostFact.DomainState.values(), Enum::name));
        lines.add(words("systole-run state", MaintenanceRun.State.values(), Object::toString));
        lines.add(words("systole-run remark", MaintenanceRun.Remark.values(), Object::toString));
        lines.add(words("systole-xen state", XenDomain.State.values(), Enum::name));
        return lines.stream().sorted().toList();
    }

    private static <T> String words(String place, T[] constants, Function<T, String> word) {
        return line(place, Stream.of(constants).map(word).toList());
    }

    private static String line(String place, List<String> names) {
        return place + ": " + String.join(", ", names);
    }

    /// The paths in a type's JSON; those of an enum with each of its words.
    ///
    /// @param entered the enclosing records, at which a recursive type ends
    private static List<String> names(
            String path, Type type, UnaryOperator<String> spelling, List<Type> entered) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            Class<?> raw = (Class<?>) generic.getRawType();
            String step =
                    raw == Optional.class
                            ? ""
                            : Collection.class.isAssignableFrom(raw) ? "[]" : ".*";
            return names(path + step, arguments[arguments.length - 1], spelling, entered);
        }
        if (!(type instanceof Class<?> plain)
                || entered.contains(type)
                || OPAQUE.stream().anyMatch(it -> it.isAssignableFrom(plain))) return List.of(path);
        if (plain.isEnum())
            return Stream.of(plain.getEnumConstants())
                    .map(it -> (path + " " + Json.line(it)).strip())
                    .toList();
        List<Type> inner = Stream.concat(entered.stream(), Stream.of(type)).toList();
        var names = new ArrayList<String>();
        if (plain.isRecord()) {
            if (path.isEmpty()) names.add("object");
            for (var part : plain.getRecordComponents())
                names.addAll(
                        names(
                                path + "." + spelling.apply(part.getName()),
                                part.getGenericType(),
                                spelling,
                                inner));
        } else if (plain.isSealed() && plain.isInterface()) {
            for (Class<?> variant : plain.getPermittedSubclasses())
                names.addAll(names(path, variant, spelling, inner));
        }
        return names.isEmpty() ? List.of(path) : names.stream().distinct().toList();
    }
}

package io.systole.scheduler.facts.status;

import io.systole.cib.config.OperationDefinition;
import io.systole.cib.status.HistoryEntry;
import io.systole.model.Behavior;
import io.systole.model.InstanceName;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.Score;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Counts how often a resource failed on a node, according to the node attributes `fail-count-NAME#TASK_INTERVAL` and
/// `last-failure-NAME#TASK_INTERVAL`.
///
/// Reading a count can disable the failure timeout: if a failed operation blocks its resource, the timeout no longer
/// applies after the first reading. So the order of reading matters.
final class FailureCounts {
    private static final String COUNT = "fail-count-";
    private static final String TIME = "last-failure-";

    /// @param lastFailure epoch seconds; 0 if there was none
    record Count(int failures, long lastFailure) {
        static final Count NONE = new Count(0, 0);
    }

    /// A node's fail counts and times of last failures, by the attribute's name without its prefix. Most nodes have none.
    private record Attributes(Map<String, String> counts, Map<String, String> times) {}

    private final SituationBuilder builder;
    private final Map<Node, Attributes> attributes = new HashMap<>();
    private final Map<String, Pattern> patterns = new HashMap<>();

    FailureCounts(SituationBuilder builder) {
        this.builder = builder;
    }

    /// Leaves an unconfirmed failure out of the counts. Pacemaker has counted it already, so the counts of the monitors are
    /// replaced by the values that they would have without it.
    void discount(UnconfirmedFailure unconfirmed) {
        unconfirmed
                .realFailCounts()
                .forEach((name, count) ->
                        on(unconfirmed.node())
                                .counts
                                .replace(name.substring(COUNT.length()), count.toString()));
    }

    boolean existOn(Node node) {
        return !on(node).counts.isEmpty();
    }

    /// Returns the count including expired failures. Also disables the resource's failure timeout if a failure blocks the
    /// resource.
    ///
    /// @param judged the entry that is being evaluated, if any. Only this entry is then examined for such a failure
    Count raw(Primitive resource, Node node, Optional<HistoryEntry> judged) {
        var known = on(node);
        if (known.counts.isEmpty()) return Count.NONE;
        var pattern = pattern(resource);
        var failures = Score.ZERO;
        for (var entry : known.counts.entrySet()) {
            if (!pattern.matcher(entry.getKey()).matches()) continue;
            // A count is a score, such as `3` or `INFINITY`. `health()` is only the parser.
            var value = builder.inventoryBuilder.options().health().parse(entry.getValue());
            if (value.isPresent()) failures = failures.plus(value.get());
        }
        if (failures.points() == 0) return Count.NONE;
        if (failures.points() > 0 && timeout(resource) > 0 && blocks(resource, node, judged)) {
            // `ONCE` is the interval zero: the failures never expire.
            builder.of(resource).failureTimeout = Interval.ONCE;
        }
        return new Count(failures.points(), lastFailure(known.times, pattern));
    }

    private static long lastFailure(Map<String, String> times, Pattern pattern) {
        long last = 0;
        for (var entry : times.entrySet()) {
            if (pattern.matcher(entry.getKey()).matches()) {
                last = Math.max(last, LenientParser.integer(entry.getValue()).orElse(0));
            }
        }
        return last;
    }

    /// Returns the count without expired failures.
    Count effective(Primitive resource, Node node, Optional<HistoryEntry> judged) {
        var count = raw(resource, node, judged);
        long timeout = timeout(resource);
        boolean mayExpire = count.failures > 0 && count.lastFailure > 0 && timeout > 0;
        return mayExpire && now() > count.lastFailure + timeout ? Count.NONE : count;
    }

    /// Returns the count of unexpired failures, including those of the resources that this one launches. As in Pacemaker, a
    /// part of a bundle counts only its own failures, and the sum is not capped at INFINITY.
    Count withLaunched(Primitive resource, Node node) {
        var own = effective(resource, node, /* judged= */ Optional.empty());
        if (resource.isBundled()) return own;
        int failures = own.failures;
        long last = own.lastFailure;
        for (Primitive inside : resource.launched()) {
            var count = withLaunched(inside, node);
            failures += count.failures;
            last = Math.max(last, count.lastFailure);
        }
        return failures > 0 ? new Count(failures, last) : Count.NONE;
    }

    /// Returns the seconds after which failures expire; 0: never.
    long timeout(Primitive resource) {
        return builder.of(resource).failureTimeout.roundedSeconds();
    }

    private long now() {
        return builder.inventoryBuilder.now().getEpochSecond();
    }

    /// Under `continuity` a failed migration is no failure of the resource. It is recorded separately for each target.
    private boolean isCounted(String name) {
        return !builder.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)
                || !(name.contains("#migrate_to_") || name.contains("#migrate_from_"));
    }

    /// Whether the entry is a failed migration with `on-fail=block`. Like any failure that blocks its resource it never expires,
    /// although `continuity` leaves it out of the fail count.
    boolean isBlockingMigration(Primitive resource, Node node, HistoryEntry entry) {
        return entry.task().isMigration()
                && builder.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)
                && blocks(resource, node, Optional.of(entry));
    }

    private Attributes on(Node node) {
        return attributes.computeIfAbsent(node, this::attributesOf);
    }

    private Attributes attributesOf(Node node) {
        var found = new Attributes(new HashMap<>(), new HashMap<>());
        node.attributes()
                .forEach((name, value) -> {
                    if (!isCounted(name)) return;
                    if (name.startsWith(COUNT))
                        found.counts.put(name.substring(COUNT.length()), value);
                    else if (name.startsWith(TIME))
                        found.times.put(name.substring(TIME.length()), value);
                });
        return found;
    }

    /// Returns the pattern for the resource's keys in [Attributes]. The instances of an anonymous clone share their counts.
    /// The name is not quoted, so a dot in it matches any character (a quirk of Pacemaker).
    private Pattern pattern(Primitive resource) {
        String name = builder.of(resource).name();
        String instances = "";
        if (!resource.isUnique()) {
            name = InstanceName.base(name);
            instances = "(:[0-9]+)?";
        }
        return patterns.computeIfAbsent(name + instances, FailureCounts::pattern);
    }

    private static Pattern pattern(String name) {
        String rest = "#.+_[0-9]+";
        try {
            return Pattern.compile(name + rest);
        } catch (PatternSyntaxException _) {
            return Pattern.compile(Pattern.quote(name) + rest);
        }
    }

    /// Whether an operation that failed there blocks its resource. Only an `on-fail` attribute of the `op` itself
    /// counts.
    private boolean blocks(Primitive resource, Node node, Optional<HistoryEntry> judged) {
        String name = resource.baseId();
        for (OperationDefinition operation : resource.operations()) {
            if (operation.attribute("on-fail").filter("block"::equals).isEmpty()) continue;
            List<HistoryEntry> entries =
                    judged.map(List::of).orElseGet(() -> builder.entries(node, name));
            for (HistoryEntry entry : entries) if (isFailureOf(operation, entry, name)) return true;
        }
        return false;
    }

    /// Whether the entry is a failure of the configured operation: the last failure of the resource, or a result with an
    /// unexpected exit code.
    private static boolean isFailureOf(
            OperationDefinition operation, HistoryEntry entry, String name) {
        if (!operation.attribute("name", "").equalsIgnoreCase(entry.task().toString()))
            return false;
        if (!operation.interval().equals(entry.interval())) return false;
        if (entry.id().equals(name + "_last_failure_0")) return true;
        String ofResult = name + "_" + entry.task() + "_" + entry.interval().millis();
        return entry.id().equals(ofResult) && entry.exitCode() != entry.expectedExitCode();
    }
}

package io.systole.cib.status;

import io.systole.cib.config.RemoteNodes;
import io.systole.cib.document.Element;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The state of `systole shutdown`, from the request until the resources are back.
///
/// Each host that was online has a permanent attribute with the request, and with what ran there:
/// `1767600000 poweroff limit=90 ran=web,db`. It also has a transient attribute, the [#mark]. The shutdown is in
/// force only while a member of the cluster has that mark, so a reboot of all hosts ends it.
///
/// @param stopLimit the longest timeout for the stop of a VM
/// @param ran the primitives and groups that ran on each host
public record ClusterShutdown(
        Instant requested,
        boolean powersOff,
        Optional<Duration> stopLimit,
        SequencedMap<NodeName, List<String>> ran,
        Phase phase) {
    public static final String ATTRIBUTE = "systole-shutdown";
    private static final String MARK = "#systole-shutdown-";

    /// How long the first starts wait for further hosts, after the latest one has joined.
    private static final Duration HOST_WAIT = Duration.ofMinutes(5);

    /// How long resources return to their former hosts.
    private static final Duration RETURN_TIME = Duration.ofMinutes(30);

    private static final Pattern NOTE =
            Pattern.compile(
                    "(?<at>\\d{1,11})(?<off> poweroff)?(?: limit=(?<limit>\\d{1,6}))?(?: cancelled=(?<cancelled>\\d{1,11}))?(?: ran=(?<ran>\\S+))?");

    public sealed interface Phase {
        /// All resources stop, and no host is fenced.
        record InForce() implements Phase {}

        record Cancelled(Instant at) implements Phase {}

        /// The hosts have booted again.
        ///
        /// @param lastJoin when the latest host was first probed
        /// @param missing the hosts that are not back; none once a resource has started
        record Rebooted(Instant lastJoin, List<NodeName> missing) implements Phase {}
    }

    /// The hosts for which the first starts wait.
    public record HostWait(List<NodeName> hosts, Instant until) {
        /// Returns a phrase such as `xen2 to boot, until 2026-01-05T08:02:00Z at the latest`.
        public String describe() {
            return "%s to boot, until %s at the latest".formatted(NameList.and(hosts), until);
        }
    }

    /// Returns empty if no host has a well-formed attribute.
    public static Optional<ClusterShutdown> in(Element document, Instant now) {
        var notes = notes(document);
        if (notes.isEmpty()) return Optional.empty();
        var ran = new LinkedHashMap<NodeName, List<String>>();
        for (var entry : notes.entrySet()) {
            String names = entry.getValue().group("ran");
            ran.put(entry.getKey(), names == null ? List.of() : List.of(names.split(",")));
        }
        Matcher note = notes.firstEntry().getValue();
        Phase phase =
                isInForce(document)
                        ? new Phase.InForce()
                        : number(note, "cancelled")
                                .<Phase>map(it -> new Phase.Cancelled(Instant.ofEpochSecond(it)))
                                .orElseGet(() -> rebooted(document, ran.keySet(), now));
        return Optional.of(
                new ClusterShutdown(
                        Instant.ofEpochSecond(number(note, "at").orElseThrow()),
                        note.group("off") != null,
                        number(note, "limit").map(Duration::ofSeconds),
                        Collections.unmodifiableSequencedMap(ran),
                        phase));
    }

    /// Whether a shutdown is noted, in any phase.
    public static boolean isNoted(Element document) {
        return !notes(document).isEmpty();
    }

    /// Whether a shutdown with a [#stopLimit] is noted, in any phase.
    public static boolean limitsStops(Element document) {
        return notes(document).values().stream().anyMatch(it -> it.group("limit") != null);
    }

    public static boolean isInForce(Element document) {
        return notes(document).values().stream()
                .limit(1)
                .anyMatch(it ->
                        it.group("cancelled") == null
                                && !marked(document, MARK + it.group("at")).isEmpty());
    }

    /// Whether the stop of a VM with these parameters saves its memory. That must not be cut short: half a state file would keep it from starting.
    public static boolean savesGuest(Map<String, String> parameters) {
        return !parameters.getOrDefault("snapshot", "").isEmpty();
    }

    /// Returns how long a guest of the agent `Xen` may take to shut down, if its stop has this limit. That is the agent's default.
    public static Duration guestWait(Duration stopLimit) {
        return stopLimit.multipliedBy(2).dividedBy(3);
    }

    /// Whether the agent would wait for the guest beyond a stop that is cut to this limit. It gets the parameters of the start, so no
    /// plan can change that. Such a stop keeps its timeout, and `systoled` powers the guest off.
    public static boolean outwaits(Map<String, String> parameters, Duration stopLimit) {
        return LenientParser.integer(parameters.getOrDefault("shutdown_timeout", "")).orElse(0)
                > guestWait(stopLimit).toSeconds();
    }

    public static boolean isMark(String name) {
        return name.matches(MARK + "\\d{1,11}");
    }

    /// Returns the members of the cluster that have this mark.
    public static List<NodeName> marked(Element document, String mark) {
        return members(document)
                .filter(it ->
                        values(it.children("transient_attributes"), mark).anyMatch("1"::equals))
                .map(ClusterShutdown::name)
                .toList();
    }

    public boolean isInForce() {
        return phase instanceof Phase.InForce;
    }

    /// Whether the shutdown has ended so recently that resources still return to their former hosts.
    public boolean isReturning(Instant now) {
        return switch (phase) {
            case Phase.InForce() -> false;
            case Phase.Cancelled(var at) -> now.isBefore(at.plus(RETURN_TIME));
            case Phase.Rebooted it -> now.isBefore(it.lastJoin().plus(RETURN_TIME));
        };
    }

    public Optional<HostWait> hostWait(Instant now) {
        return phase instanceof Phase.Rebooted(var lastJoin, var missing)
                        && !missing.isEmpty()
                        && now.isBefore(lastJoin.plus(HOST_WAIT))
                ? Optional.of(new HostWait(missing, lastJoin.plus(HOST_WAIT)))
                : Optional.empty();
    }

    public ClusterShutdown cancelled(Instant now) {
        return new ClusterShutdown(requested, powersOff, stopLimit, ran, new Phase.Cancelled(now));
    }

    /// Returns the name of the transient attribute, whose value is 1. Each request has its own, because the UPS daemons of
    /// several hosts may make theirs at once.
    public String mark() {
        return MARK + requested.getEpochSecond();
    }

    /// Returns the value of the host's [#ATTRIBUTE].
    public String note(NodeName host) {
        List<String> there = ran.getOrDefault(host, List.of());
        return requested.getEpochSecond()
                + (powersOff ? " poweroff" : "")
                + stopLimit.map(it -> " limit=" + it.toSeconds()).orElse("")
                + (phase instanceof Phase.Cancelled(var at)
                        ? " cancelled=" + at.getEpochSecond()
                        : "")
                + (there.isEmpty() ? "" : " ran=" + String.join(",", there));
    }

    private static SequencedMap<NodeName, Matcher> notes(Element document) {
        var notes = new LinkedHashMap<NodeName, Matcher>();
        for (Element node :
                document.grandchild("configuration", "nodes")
                        .map(Element::children)
                        .orElse(List.of()))
            values(node.children("instance_attributes"), ATTRIBUTE)
                    .map(NOTE::matcher)
                    .filter(Matcher::matches)
                    .forEach(it -> notes.put(name(node), it));
        return notes;
    }

    private static Phase rebooted(Element document, Set<NodeName> hosts, Instant now) {
        var missing = new ArrayList<>(hosts);
        // A remote node joins only by the start of its connection.
        missing.removeAll(RemoteNodes.in(document));
        var joins = new ArrayList<Instant>();
        for (Element state :
                members(document)
                        .filter(it -> it.attribute("join", "").equals("member"))
                        .toList()) {
            var entries =
                    ResourceHistory.in(state).stream()
                            .flatMap(it -> it.entries().stream())
                            .toList();
            missing.remove(name(state));
            if (entries.stream().anyMatch(it -> it.task().equals(Task.START))) missing.clear();
            entries.stream()
                    .map(HistoryEntry::began)
                    .min(Comparator.naturalOrder())
                    .ifPresent(joins::add);
        }
        // After a power failure a host's clock may be far ahead.
        Instant lastJoin =
                joins.stream()
                        .filter(it -> it.isBefore(now.plus(HOST_WAIT)))
                        .max(Comparator.naturalOrder())
                        .orElse(now);
        return new Phase.Rebooted(lastJoin, List.copyOf(missing));
    }

    /// Newer versions of Pacemaker write a time instead of `true`.
    private static Stream<Element> members(Element document) {
        return document.grandchildren("status", "node_state")
                .filter(it -> it.attribute("in_ccm", "").matches("true|[1-9]\\d*"));
    }

    private static Stream<String> values(Stream<Element> blocks, String name) {
        return blocks.flatMap(Element::selfAndDescendants)
                .filter(it -> it.attribute("name", "").equals(name))
                .map(it -> it.attribute("value", ""));
    }

    private static NodeName name(Element node) {
        return new NodeName(node.attribute("uname", node.id()));
    }

    private static Optional<Long> number(Matcher note, String group) {
        return Optional.ofNullable(note.group(group)).map(Long::parseLong);
    }
}

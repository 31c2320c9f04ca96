package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.control.quorum.Shutdown;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/// Maintenance of several hosts, one after the other: each is emptied, worked on and refilled. An attribute of
/// each host records the progress, so that any process can continue the run.
public final class MaintenanceRun {
    /// `2:draining ran=web,db`: the host's position in the run, its state, and the resources that ran there
    /// when the run began. A host outside of the run has position 0.
    private static final String ATTRIBUTE = "systole-run";

    /// Before the boot id of a host that is to reboot: `1:working boot=4f9c ran=web`.
    private static final String BOOT = "boot=";

    /// The progress of the run with one host.
    public enum State {
        WAITING,
        /// Like `WAITING`, but the run continues only after it is resumed.
        PAUSED,
        DRAINING,
        /// The host is empty and can be worked on.
        WORKING,
        RETURNING,
        DONE,
        SKIPPED;

        public boolean isOver() {
            return this == DONE || this == SKIPPED;
        }

        private boolean isUnderWay() {
            return this == DRAINING || this == WORKING || this == RETURNING;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// What the state of a host does not tell. It stands behind it: `1:working failed ran=web`.
    public enum Remark {
        /// The work on the host has failed.
        FAILED,
        /// The work on the host was interrupted.
        INTERRUPTED,
        /// The run was aborted before the host's turn was over.
        ABORTED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private MaintenanceRun() {}

    public static List<Remark> remarks(Element document, NodeName host) {
        List<String> words = List.of(note(document, host).split(" "));
        return Stream.of(Remark.values()).filter(it -> words.contains(it.toString())).toList();
    }

    public static Element remarked(Element document, NodeName host, Remark remark) {
        if (!of(document).containsKey(host) || remarks(document, host).contains(remark))
            return document;
        return CibDocument.withAttribute(
                document,
                host,
                ATTRIBUTE,
                note(document, host).replaceFirst("^\\S+", "$0 " + remark));
    }

    /// The host is refilled by itself once it is back with another boot id than this one.
    public static Element awaitingBoot(Element document, NodeName host, String presentBoot) {
        if (of(document).get(host) != State.WORKING) return document;
        Element plain = working(document, host);
        return CibDocument.withAttribute(
                plain,
                host,
                ATTRIBUTE,
                note(plain, host)
                        .replaceFirst(
                                "^\\S+", "$0 " + Matcher.quoteReplacement(BOOT + presentBoot)));
    }

    /// The boot id that the host must lose, unless its work has failed.
    public static Optional<String> formerBoot(Element document, NodeName host) {
        if (remarks(document, host).contains(Remark.FAILED)) return Optional.empty();
        return Stream.of(note(document, host).split(" "))
                .filter(it -> it.startsWith(BOOT))
                .findFirst()
                .map(it -> it.substring(BOOT.length()));
    }

    /// Whether the host is in the cluster with another boot id than this one.
    public static boolean hasRebooted(Snapshot cluster, NodeName host, String formerBoot) {
        return CibDocument.hasJoined(cluster.document(), host)
                && cluster.reports()
                        .checks()
                        .boot(host)
                        .filter(it -> !it.equals(formerBoot))
                        .isPresent();
    }

    /// The work on the host begins once more.
    public static Element working(Element document, NodeName host) {
        return of(document).get(host) == State.WORKING
                ? with(document, host, State.WORKING)
                : document;
    }

    /// The hosts of the current or last run, in its order.
    public static SequencedMap<NodeName, State> of(Element document) {
        var states = new LinkedHashMap<NodeName, State>();
        CibDocument.hosts(document).keySet().stream()
                .filter(host -> position(document, host) > 0)
                .sorted(Comparator.comparingInt(host -> position(document, host)))
                .forEach(host -> state(note(document, host)).ifPresent(it -> states.put(host, it)));
        return states;
    }

    private static String note(Element document, NodeName host) {
        return CibDocument.attribute(document, host, ATTRIBUTE).orElse("");
    }

    private static int position(Element document, NodeName host) {
        return LenientParser.atLeast(note(document, host).split(":", 2)[0], 0);
    }

    private static Optional<State> state(String note) {
        String word = note.split(" ", 2)[0];
        for (State state : State.values())
            if (word.endsWith(":" + state)) return Optional.of(state);
        return Optional.empty();
    }

    private static List<String> ran(Element document, NodeName host) {
        return Drain.parseRan(note(document, host));
    }

    public static Element begin(Element document, List<NodeName> hosts) {
        Element changed = document;
        for (NodeName host : CibDocument.hosts(document).keySet()) {
            int position = hosts.indexOf(host) + 1;
            State state = position > 0 ? State.WAITING : State.SKIPPED;
            List<String> there = Drain.movableOn(document, host);
            changed = with(changed, host, position, state, there);
        }
        return changed;
    }

    private static Element with(Element document, NodeName host, State state) {
        return with(document, host, state, ran(document, host));
    }

    private static Element with(Element document, NodeName host, State state, List<String> ran) {
        Element changed = with(document, host, position(document, host), state, ran);
        return state != State.DONE && remarks(document, host).contains(Remark.ABORTED)
                ? remarked(changed, host, Remark.ABORTED)
                : changed;
    }

    private static Element with(
            Element document, NodeName host, int position, State state, List<String> ran) {
        return position == 0 && ran.isEmpty()
                ? CibDocument.withoutAttribute(document, host, ATTRIBUTE)
                : CibDocument.withAttribute(
                        document, host, ATTRIBUTE, position + ":" + state + Drain.ranText(ran));
    }

    private static Element replacing(Element document, State old, State state) {
        Element changed = document;
        for (Map.Entry<NodeName, State> host : of(document).entrySet())
            if (host.getValue() == old) changed = with(changed, host.getKey(), state);
        return changed;
    }

    /// Whether there are hosts to come, or something that is wanted back after the last one.
    static boolean isOpen(Element document) {
        return !of(document).values().stream().allMatch(State::isOver)
                || CibDocument.hosts(document).keySet().stream()
                        .anyMatch(host -> !ran(document, host).isEmpty());
    }

    /// The host that is being emptied, worked on or refilled.
    public static Optional<NodeName> current(Element document) {
        return of(document).entrySet().stream()
                .filter(host -> host.getValue().isUnderWay())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /// The run continues with no further host until it is resumed.
    public static Element paused(Element document) {
        return replacing(document, State.WAITING, State.PAUSED);
    }

    public static Element resumed(Element document) {
        return replacing(document, State.PAUSED, State.WAITING);
    }

    /// Skips all hosts that have not begun.
    public static Element aborted(Element document) {
        Element changed = resumed(document);
        for (var host : of(document).entrySet())
            if (!host.getValue().isOver())
                changed = remarked(changed, host.getKey(), Remark.ABORTED);
        return replacing(changed, State.WAITING, State.SKIPPED);
    }

    /// Refills the current host, although it was not worked on.
    public static Element skipped(Element document, Instant now) {
        return current(document)
                .map(host -> with(Drain.end(document, host, now), host, State.SKIPPED))
                .orElse(document);
    }

    /// Refills the host after the work on it.
    public static Element worked(Element document, NodeName host, Instant now) {
        return with(Drain.end(document, host, now), host, State.RETURNING);
    }

    /// The next step of the run, if it is due.
    static Optional<Element> due(ClusterView view) {
        Element document = view.document();
        Optional<NodeName> current = current(document);
        if (current.isPresent()) return due(view, current.get());

        if (of(document).values().stream().allMatch(State::isOver))
            return view.isSettled() ? moveAllBack(view) : Optional.empty();
        return of(document).entrySet().stream()
                .filter(host -> host.getValue() == State.WAITING)
                .map(Map.Entry::getKey)
                .findFirst()
                .filter(host -> view.isSettled(host) && view.allowsChange())
                .map(host -> with(Drain.begin(document, host, view.now()), host, State.DRAINING));
    }

    /// After the last host, moves all resources back that are still elsewhere. All at once, so that the
    /// scheduler can solve a swap.
    private static Optional<Element> moveAllBack(ClusterView view) {
        Element document = view.document();
        Element changed = document;
        for (NodeName host : CibDocument.hosts(document).keySet()) {
            // A host that was left out still has the reason for the run.
            if (of(document).containsKey(host) && !Drain.isOn(document, host))
                changed = Drain.withoutReason(changed, host);
            List<String> ran = ran(document, host);
            if (ran.isEmpty()) continue;
            List<String> there = Drain.movableOn(document, host);
            for (String resource : ran)
                if (!there.contains(resource))
                    changed = TemporaryRule.added(changed, resource, host, view.now());
            State state = state(note(document, host)).orElse(State.DONE);
            changed = with(changed, host, state, List.of());
        }
        return CibDocument.isSame(document, changed)
                ? Optional.empty()
                : Optional.of(LiveReturn.only(view.snapshot(), changed));
    }

    private static Optional<Element> due(ClusterView view, NodeName host) {
        Element document = view.document();
        return switch (of(document).get(host)) {
            case DRAINING ->
                    view.host(host) instanceof HostState.Empty
                                    && !(view.shutdown(host) instanceof Shutdown.CostsQuorum)
                                    && view.allowsChange()
                            ? Optional.of(with(document, host, State.WORKING))
                            : Optional.empty();
            case WORKING ->
                    formerBoot(document, host)
                            .filter(it -> hasRebooted(view.snapshot(), host, it))
                            .map(_ ->
                                    LiveReturn.only(
                                            view.snapshot(), worked(document, host, view.now())));
            case RETURNING ->
                    view.host(host) instanceof HostState.Active
                                    && view.isSettled(host)
                                    && view.allowsChange()
                            ? Optional.of(with(document, host, State.DONE))
                            : Optional.empty();
            case null, default -> Optional.empty();
        };
    }
}

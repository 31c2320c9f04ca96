package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import io.systole.random.DocumentReducer;
import io.systole.random.Documents;
import io.systole.simulated.AgentCall;
import io.systole.simulated.Fault;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A cluster and all that happens to it, without chance. As text: one [Event] per line, a line `----`, and the CIB.
///
/// @param pace selects how long each VM needs to migrate; the line `pace N`, unless it is 0
record Script(Element configuration, long pace, List<Event> events) {
    /// Without these events a judge would find the same for another cause: the cluster lacks the reports or the time.
    private static final Set<Event.Kind> PREMISES =
            Set.of(Event.Kind.REPORT_FACTS, Event.Kind.SUPERVISE, Event.Kind.RECOVER);

    private static final String SEPARATOR = "\n----\n";
    private static final String PACE = "pace ";

    static Script parse(String text) {
        String[] parts = text.split(SEPARATOR, 2);
        long pace = 0;
        var events = new ArrayList<Event>();
        for (String line : parts[0].lines().toList())
            if (line.startsWith(PACE)) pace = Long.parseLong(line.substring(PACE.length()));
            else if (!line.isBlank() && !line.startsWith("#")) events.add(Event.parse(line));
        return new Script(Documents.read(parts[1]).orElseThrow().root(), pace, events);
    }

    /// The first three arguments of [Event.Kind#NEXT].
    static String nameOf(AgentCall call, NodeName host) {
        return call.action() + " " + call.resource() + " " + host;
    }

    /// Plays the script before the judges that it is meant for.
    ///
    /// @throws Finding if a promise is broken
    void judge() {
        if (events.isEmpty() || events.getFirst().kind() != Event.Kind.MANAGE_DEFINITIONS) play();
        else events.stream().skip(1).forEach(new DefinitionCluster(configuration, pace)::apply);
    }

    /// @throws Finding if a promise is broken
    JudgedCluster play() {
        var outcomes = new HashMap<String, Deque<Optional<Fault>>>();
        var cluster =
                new JudgedCluster(
                        configuration,
                        pace,
                        (call, host) -> {
                            var next = outcomes.get(nameOf(call, host));
                            return next == null || next.isEmpty()
                                    ? Optional.empty()
                                    : next.remove();
                        });
        for (Event event : events) {
            List<String> words = event.arguments();
            if (event.kind() != Event.Kind.NEXT) cluster.apply(event);
            else
                outcomes.computeIfAbsent(
                                String.join(" ", words.subList(0, 3)), _ -> new ArrayDeque<>())
                        .add(Outcome.parse(words.subList(3, words.size())));
        }
        return cluster;
    }

    /// Without the events and the parts of the configuration that the failure does not need.
    Script reduced(Predicate<Script> fails) {
        Script before;
        Script smallest = this;
        do {
            before = smallest;
            Script shorter = smallest.withFewerEvents(fails);
            Element smaller =
                    DocumentReducer.withFewerElements(
                            shorter.configuration,
                            it -> fails.test(new Script(it, shorter.pace, shorter.events)));
            smallest = new Script(smaller, shorter.pace, shorter.events);
            var usual = new Script(smaller, 0, shorter.events);
            if (fails.test(usual)) smallest = usual;
        } while (!smallest.toString().equals(before.toString()));
        return smallest;
    }

    private Script withFewerEvents(Predicate<Script> fails) {
        Script shortest = this;
        for (int length = Integer.highestOneBit(events.size()); length > 0; length /= 2)
            for (int at = shortest.events.size() - length; at >= 0; at -= length) {
                var fewer = new ArrayList<>(shortest.events);
                if (!fewer.subList(at, at + length).removeIf(it -> !PREMISES.contains(it.kind())))
                    continue;
                var candidate = new Script(configuration, pace, fewer);
                if (fails.test(candidate)) shortest = candidate;
            }
        return shortest;
    }

    @Override
    public String toString() {
        return (pace == 0 ? "" : PACE + pace + "\n")
                + events.stream().map(Event::toString).collect(Collectors.joining("\n"))
                + SEPARATOR
                + Documents.text(configuration);
    }
}

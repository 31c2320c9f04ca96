package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.transfer.DrainNote;
import io.systole.scheduler.facts.transfer.RunProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The node attribute with a host's progress in a maintenance run: `2:working failed boot=4f9c ran=web,db`. Unknown words are
/// ignored, and dropped at the host's next step.
///
/// @param position the host's place in the sequence of the run; 0 for a host outside of it
/// @param words    the remarks after the state, each `NAME` or `NAME=VALUE`, such as `failed` and `boot=4f9c`
/// @param ran      the resources that ran on the host when the run began, and are to be moved back at its end
record RunHostState(int position, State state, List<String> words, List<String> ran) {
    private static final String ATTRIBUTE = RunProgress.ATTRIBUTE;

    static Optional<RunHostState> of(Element document, NodeName host) {
        String text = CibValues.attribute(document, host, ATTRIBUTE).orElse("");
        List<String> all = List.of(text.split(" ", -1));
        return Stream.of(State.values())
                .filter(state -> all.getFirst().endsWith(":" + state))
                .findFirst()
                .map(state ->
                        new RunHostState(
                                LenientParser.atLeast(text.split(":", 2)[0], 0),
                                state,
                                all.stream().skip(1).filter(it -> !it.startsWith("ran=")).toList(),
                                DrainNote.parseRan(text)));
    }

    /// Returns the CIB with this state in the host's attribute. A host outside the run has the attribute only to record
    /// [#ran], so it is removed if that list is empty.
    Element in(Element document, NodeName host) {
        if (position == 0 && ran.isEmpty())
            return CibValues.withoutAttribute(document, host, ATTRIBUTE);
        String text = words.stream().map(it -> " " + it).collect(Collectors.joining());
        return CibValues.withAttribute(
                document, host, ATTRIBUTE, position + ":" + state + text + DrainNote.ranText(ran));
    }

    /// Returns the value of a word, which is the empty string if the word has none.
    Optional<String> value(String name) {
        return words.stream()
                .filter(it -> name(it).equals(name))
                .findFirst()
                .map(it -> it.substring(Math.min(it.length(), name.length() + 1)));
    }

    Optional<List<String>> list(String name) {
        return value(name).map(it -> it.isEmpty() ? List.of() : List.of(it.split(",")));
    }

    RunHostState with(String name, String value) {
        if (value(name).equals(Optional.of(value))) return this;
        var others = keeping(it -> !it.equals(name)).words.stream();
        String word = value.isEmpty() ? name : name + "=" + value;
        return new RunHostState(
                position, state, Stream.concat(others, Stream.of(word)).toList(), ran);
    }

    /// Returns a copy with only the words whose names pass the test.
    RunHostState keeping(Predicate<String> name) {
        return new RunHostState(
                position, state, words.stream().filter(it -> name.test(name(it))).toList(), ran);
    }

    RunHostState with(State next) {
        return new RunHostState(position, next, words, ran);
    }

    RunHostState withRan(List<String> resources) {
        return new RunHostState(position, state, words, resources);
    }

    private static String name(String word) {
        return word.split("=", 2)[0];
    }
}

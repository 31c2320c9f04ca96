package io.systole.cli.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextComparisonTest {
    private static final String GRAPH =
            """
            <transition_graph cluster-delay="60s"  transition_id="1">
              <synapse id="0"><action_set><rsc_op id="3" operation="stop" operation_key="a_stop_0" on_node="n"><attributes b="1"/></rsc_op></action_set><inputs/></synapse>
              <synapse id="1"><action_set><pseudo_event id="2" operation="x" operation_key="x"><attributes/></pseudo_event></action_set><inputs><trigger><rsc_op id="3" operation="stop" operation_key="a_stop_0" on_node="n"/></trigger></inputs></synapse>
            </transition_graph>
            """;
    private static final String RENUMBERED =
            """
            <transition_graph cluster-delay="60s" batch-limit="4" transition_id="9">
              <synapse id="0"><action_set><pseudo_event id="7" operation="x" operation_key="x"><attributes/></pseudo_event></action_set><inputs><trigger><rsc_op id="8" operation="stop" operation_key="a_stop_0" on_node="n"/></trigger></inputs></synapse>
              <synapse id="1"><action_set><rsc_op id="8" operation="stop" operation_key="a_stop_0" on_node="n"><attributes b="1" crm_feature_set="3.20.5"/></rsc_op></action_set><inputs/></synapse>
            </transition_graph>
            """;

    @Test
    void numbersAndOrderOfAGraphAreNoDifference() {
        assertTrue(TextComparison.equivalent(OutputKind.GRAPH, GRAPH, RENUMBERED));
        assertFalse(TextComparison.strict(OutputKind.GRAPH, GRAPH, RENUMBERED));
    }

    @Test
    void anotherParameterOrAnotherInputIsADifference() {
        assertFalse(
                TextComparison.equivalent(
                        OutputKind.GRAPH, GRAPH, GRAPH.replace("b=\"1\"", "b=\"2\"")));
        assertFalse(
                TextComparison.equivalent(
                        OutputKind.GRAPH, GRAPH, GRAPH.replaceAll("<trigger>.*</trigger>", "")));
    }

    @Test
    void whatIsNoGraphEqualsNothing() {
        assertFalse(TextComparison.equivalent(OutputKind.GRAPH, "<a", "<a"));
    }

    @Test
    void theOrderOfExecutionIsNoDifferenceTheOrderOfOtherLinesIs() {
        String summary =
                """
                Transition Summary:
                  * Start  a
                  * Start  b

                Executing Cluster Transition:
                  * one
                  * two
                """;
        String executedOtherwise = summary.replace("  * one\n  * two", "  * two\n  * one");
        String reportedOtherwise =
                summary.replace("  * Start  a\n  * Start  b", "  * Start  b\n  * Start  a");
        assertTrue(TextComparison.equivalent(OutputKind.SUMMARY, summary, executedOtherwise));
        assertFalse(TextComparison.strict(OutputKind.SUMMARY, summary, executedOtherwise));
        assertFalse(TextComparison.equivalent(OutputKind.SUMMARY, summary, reportedOtherwise));
    }

    @Test
    void repeatedScoresCountOnlyStrictly() {
        assertTrue(TextComparison.equivalent(OutputKind.SCORES, "a\nb\n", "b\na\nb\n"));
        assertFalse(TextComparison.strict(OutputKind.SCORES, "a\nb\n", "b\na\nb\n"));
        assertTrue(TextComparison.strict(OutputKind.SCORES, "\na\nb\n", "b\na\n"));
    }

    @Test
    void linesOfAPictureAreSortedAndReportedOnce() {
        assertTrue(
                TextComparison.strict(
                        OutputKind.DOT,
                        "digraph {\n\"a\"\n\"b\"\n}\n",
                        " digraph {\n\"b\"\n\"a\"\n\"b\"\n}\n"));
    }

    @Test
    void whiteSpaceNeverCounts() {
        assertTrue(TextComparison.strict(OutputKind.SUMMARY, "A:\n  * b c\n", "A:\n\n\t*  bc"));
    }

    @Test
    void argumentsAreSplitAsAShellWould() {
        assertEquals(
                List.of("-t", "2014-05-07 00:28:00"),
                RecordedCase.of("origin\t8\tgroup\ttest\t-t '2014-05-07 00:28:00'").arguments());
        assertEquals(List.of(), RecordedCase.of("simple\t1\tgroup\ttest\t").arguments());
    }
}

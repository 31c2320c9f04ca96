package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the commands say about a cluster with SBD. Two hosts have `two_node`.
class SbdCommandsTest extends SimulatedCommands {
    private void start(UnaryOperator<Element> change) {
        cluster =
                started(document ->
                        change.apply(
                                CibValues.withOption(
                                        CibValues.withOption(document, "have-watchdog", "true"),
                                        "stonith-watchdog-timeout",
                                        "10s")));
    }

    private static Element changing(
            Element document, String section, UnaryOperator<Element> change) {
        return document.changingChild("configuration", it -> it.changingChild(section, change));
    }

    private static Element withThirdHost(Element document) {
        return changing(
                document, "nodes", it -> it.adding(Element.of("node", "id", "3", "uname", "xen3")));
    }

    /// The device `fence-xen1` gets this agent, and reaches only xen1. There is no other device.
    private static Element withOnlyDevice(Element element, String agent) {
        if (element.is("primitive") && element.id().equals("fence-xen1"))
            return element.with("type", agent);
        return element.withChildren(
                element.children().stream()
                        .filter(it ->
                                Stream.of("id", "rsc")
                                        .noneMatch(name ->
                                                it.attribute(name, "").equals("fence-xen2")))
                        .map(it -> withOnlyDevice(it, agent))
                        .toList());
    }

    @Test
    void oneOfTwoHostsMustStayOn() {
        start(document -> document);
        assertNotEquals(0, type("drain xen2"));
        assertTrue((out + err).contains("the other host would reset"), out + err);
        assertFalse((out + err).contains("what is missing"), out + err);
        assertNotEquals(0, type("fence test xen2"));
    }

    @Test
    void twoHostsAreNotProtected() {
        start(document -> document);
        assertEquals(11, type("doctor"));
        assertReported("At risk: if xen1 were lost, the other hosts would reset");
        assertReported("Danger: SBD has no disk, and Corosync has two_node.");
    }

    @Test
    void withADiskOneHostIsEnough() {
        start(document -> withOnlyDevice(document, "fence_sbd"));
        type("status");
        assertReported("Protected");
        assertEquals(0, type("drain xen2"), () -> out + err);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ignore", "freeze"})
    void noPolicyKeepsHostsRunningWithoutQuorum(String policy) {
        start(document ->
                CibValues.withOption(withThirdHost(document), "no-quorum-policy", policy));
        type("doctor");
        assertReported("no-quorum-policy=%s keeps no VM running".formatted(policy));
        assertEquals(0, type("drain xen3"), () -> out + err);
        assertNotEquals(0, type("drain xen2"));
        assertTrue((out + err).contains("the other hosts would reset"), out + err);
    }

    @Test
    void freezeIsNotRecommended() {
        start(SbdCommandsTest::withThirdHost);
        type("doctor");
        assertReported("Protected");
        assertFalse(out.contains("freeze") || out.contains("two_node"), out);
    }

    @Test
    void theWatchdogFencesOnlyTheHostsInItsList() {
        start(document -> withOnlyDevice(withThirdHost(document), "fence_watchdog"));
        type("doctor");
        assertReported("xen2 and xen3 can't be fenced: no fence device can reach them");
        assertFalse(out.contains("xen1 can't be fenced"), out);
    }

    @Test
    void withoutItsTimeoutTheWatchdogFencesNoHost() {
        start(document ->
                CibValues.withOption(
                        withOnlyDevice(withThirdHost(document), "fence_watchdog"),
                        "stonith-watchdog-timeout",
                        "0"));
        type("doctor");
        assertReported("xen1, xen2 and xen3 can't be fenced: no fence device can reach them");
    }
}

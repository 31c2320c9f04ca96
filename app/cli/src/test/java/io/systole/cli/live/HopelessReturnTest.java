package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `undrain` and maintenance runs don't wait for a VM whose return has a lasting obstacle.
class HopelessReturnTest extends TextbookCommands {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    stop web --yes | kvm1 is ready, and empty
                    depend web --on mail; stop mail --yes | kvm1 is ready, and empty
                    avoid web kvm1 | web is left on kvm3: web is banned
                    maintenance on web | web is left on kvm3: web is unmanaged
                    pin mail kvm1 --no-wait; separate web mail --always | must not run where mail does
                    """)
    void undrainEndsAtOnce(String duringTheDrain, String message) {
        expect("drain kvm1", 0);
        for (String command : duringTheDrain.split("; ")) expect(command, 0);

        Instant began = cluster.now();
        expect("undrain kvm1", 0, message);

        assertNotReported("comes back");
        assertEndedSoonAfter(began);
        assertNotEquals(Optional.of(KVM1), host("web"));
    }

    @Test
    void aVmDoesNotReturnToAFullHost() {
        expect("drain kvm1", 0);
        change(it -> {
            Element sized =
                    ResourceSettings.changing(it, "web", web -> web.adding(memory("web", "4")));
            for (NodeName host : List.of(KVM1, KVM2, KVM3)) {
                Element capacity = memory(host.value(), host.equals(KVM1) ? "2" : "8");
                sized = CibValues.changingNode(sized, host, node -> node.adding(capacity));
            }
            return CibValues.withOption(sized, "placement-strategy", "utilization");
        });

        assertUndrainEndsSoon("web is left on kvm3");
    }

    @Test
    void nothingReturnsWhileAllResourcesAreStopped() {
        expect("drain kvm1", 0);
        change(it -> CibValues.withOption(it, "stop-all-resources", "true"));

        assertUndrainEndsSoon("kvm1 is ready, and empty");
    }

    @Test
    void aVmDoesNotReturnToAHostThatItsExclusiveLocationOmits() {
        expect("drain kvm1", 0);
        addConstraint(
                Element.of("rsc_location", "id", "only", "rsc", "web")
                        .with("node", "kvm3")
                        .with("score", "0")
                        .with("resource-discovery", "exclusive"));

        assertUndrainEndsSoon("web is left on kvm3");
    }

    @Test
    void aVmDoesNotReturnToAHostInMaintenance() {
        expect("drain kvm1", 0);
        change(it -> CibValues.withAttribute(it, KVM1, "maintenance", "true"));

        assertUndrainEndsSoon("web is left on kvm3");
    }

    @Test
    void aVmDoesNotReturnToAHostOnWhichItHasFailedTooOften() {
        change(it -> ResourceSettings.with(it, "web", "migration-threshold", "1"));
        expect("drain kvm1", 0);
        change(it -> CibValues.withAttribute(it, KVM1, "fail-count-web#monitor_10000", "1"));

        assertUndrainEndsSoon("web is left on kvm3");
    }

    @Test
    void aVmStaysWithItsPinnedPartner() {
        expect("drain kvm1", 0);
        expect("pin mail kvm3", 0);
        addConstraint(
                Element.of("rsc_colocation", "id", "together", "rsc", "web")
                        .with("with-rsc", "mail")
                        .with("score", "INFINITY"));

        assertUndrainEndsSoon("web is left on kvm3");
    }

    @Test
    void aSecondDrainEndsTheReturn() {
        expect("drain kvm1", 0);
        requireAttributeThatKvm1Lacks();
        expect("undrain kvm1 --no-wait", 0);
        pass(60);
        expect("drain kvm1", 0);
        change(it -> connected(it, KVM1));

        expect("undrain kvm1 --stay", 0, "kvm1 is ready, and empty");
    }

    @Test
    void aMaintenanceRunGoesOnIfAVmIsStoppedDuringTheWork() {
        expect("maintenance run kvm1 kvm3 --no-wait", 0);
        pass(300);
        expect("stop web --yes", 0);

        Instant began = cluster.now();
        expect("maintenance resume --work true", 0);

        assertEndedSoonAfter(began);
    }

    @Test
    void aVmWhoseRuleWaitsForAnAttributeStillComesBack() {
        expect("drain kvm1", 0);
        requireAttributeThatKvm1Lacks();

        expect("undrain kvm1 --no-wait", 0, "web comes back live if kvm1 can take it");
        pass(300);
        change(it -> connected(it, KVM1));

        assertEquals(Optional.of(KVM1), host("web"));
    }

    private void requireAttributeThatKvm1Lacks() {
        for (NodeName host : List.of(KVM2, KVM3)) change(it -> connected(it, host));
        var unconnected =
                Element.of("expression", "id", "e", "attribute", "pingd")
                        .with("operation", "not_defined");
        var location =
                Element.of("rsc_location", "id", "connected", "rsc", "web")
                        .adding(
                                Element.of("rule", "id", "r", "score", "-INFINITY")
                                        .adding(unconnected));
        addConstraint(location);
    }

    private void addConstraint(Element rule) {
        change(it -> CibValues.changingSection(it, "constraints", all -> all.adding(rule)));
    }

    private static Element connected(Element document, NodeName host) {
        return CibValues.withAttribute(document, host, "pingd", "1");
    }

    private static Element memory(String owner, String amount) {
        return Element.of("utilization", "id", owner + "-size")
                .adding(
                        Element.of("nvpair", "id", owner + "-memory", "name", "memory")
                                .with("value", amount));
    }

    private void assertUndrainEndsSoon(String message) {
        Instant began = cluster.now();
        expect("undrain kvm1", 0, message);
        assertEndedSoonAfter(began);
    }

    private void assertEndedSoonAfter(Instant began) {
        Duration taken = Duration.between(began, cluster.now());
        assertTrue(taken.toMinutes() < 5, () -> "it has taken " + taken + ":\n" + out);
        assertEquals(List.of(), TemporaryRule.resources(cluster.document()));
    }
}

package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Output;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.Task;
import io.systole.simulated.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// What the commands say and do when a migration is slow, or leaves a VM in doubt.
class MigrationTroubleTest extends TextbookCommands {
    private static final String UNSEEN =
            "web is in doubt: it has migrated to kvm3 and probably runs there, but its agent can't check that (not installed).";
    private static final String COPYING =
            "its migration to kvm3 has timed out, and may still be copying";

    private final List<Long> timeouts = new ArrayList<>();

    private void slowDown(int seconds) {
        faults =
                (call, _) -> {
                    if (!call.is(Task.MIGRATE_TO) || !call.resource().equals("web"))
                        return Optional.empty();
                    timeouts.add(call.timeout().toSeconds());
                    return Optional.of(new Fault.Slow(Duration.ofSeconds(seconds)));
                };
    }

    private void assertReportedOnce(String part) {
        assertEquals(
                1,
                Pattern.compile(Pattern.quote(part))
                        .matcher(Output.unwrapped(out))
                        .results()
                        .count(),
                out);
    }

    private void drainToAHostWithoutTheXml() {
        cluster.resourceFaults().removeDefinition("web", KVM3);
        expect("drain kvm1 --timeout 20m", 12, "kvm1 must stay on. " + UNSEEN);
    }

    private void outliveTheTimeout() {
        change(it -> ResourceSettings.withParameter(it, "web", "migrate_options", "--p2p"));
        slowDown(300);
    }

    @Test
    void theTimeoutDoublesWhateverTheTargetAndIsShown() {
        slowDown(300);
        expect("drain kvm1 --timeout 90s", 75, "(timeout 60 s)", "(timeout 120 s)");
        expect("status", 0, "%, timeout 120 s");
        expect("status -o json", 0, "\"limit\": 120");
        expect("drain kvm1 --timeout 30m", 0, "(timeout 240 s)", "(timeout 480 s)");
        assertEquals(List.of(60L, 120L, 240L, 480L), timeouts);
    }

    @Test
    void aSuccessEndsTheDoubling() {
        slowDown(50);
        expect("drain kvm1", 0);
        expect("undrain kvm1", 0);
        assertEquals(List.of(60L, 120L, 60L), timeouts.subList(0, 3));
    }

    @Test
    void aVmThatItsTargetCannotSeeIsNamedOnceWithTheWayOut() {
        drainToAHostWithoutTheXml();
        expect("status", 0, "At risk: " + UNSEEN, "systole cleanup web");
        assertReportedOnce("usually the domain XML");
        assertNotReported("may be shut down");
        expect("why web", 0, "is not installed");
        assertReportedOnce("usually the domain XML");
        expect("undrain kvm1 --timeout 20m", 12, UNSEEN);
        expect("drain kvm3 --plan", 12, "1 resource moves live, 1 in doubt");
        expect("drain kvm3 --plan --partly -o json", 12, "\"verdict\": \"blocked\"");
        expect("drain kvm3 --partly --timeout 20m", 12, "kvm3 must stay on. " + UNSEEN);
    }

    @Test
    void aCleanUpOfAVmInDoubtNeedsConsent() {
        expect("cleanup web --plan", 10, "would be cleared");
        drainToAHostWithoutTheXml();
        for (String line : List.of("cleanup web --plan", "cleanup web", "cleanup web kvm3")) {
            expect(line, 11, "can start web twice. First restore what the agent lacks on kvm3");
            pass(30);
            expect("status", 0, UNSEEN);
        }
        expect("cleanup db", 0);

        cluster.resourceFaults().restoreDefinition("web", KVM3);
        expect("cleanup web --yes", 0);
        pass(60);
        expect("drain kvm1", 0, "kvm1 is empty");
        assertEquals(0, cluster.running().counters("web", cluster.now()).twice());
    }

    @Test
    void aDrainWaitsForAMigrationThatIsStillCopying() {
        outliveTheTimeout();
        expect("drain kvm1 --timeout 30m", 0, "kvm1 is not empty yet", "kvm1 is empty");
        assertReportedOnce(COPYING);
        assertNotReported("what is wrong");
    }

    @Test
    void afterATimeoutOfXenByLibvirtNeitherCopyIsStopped() {
        change(it -> ResourceSettings.withParameter(it, "web", "hypervisor", "xen:///system"));
        pass(120);
        long stops = cluster.running().counters("web", cluster.now()).stops();
        slowDown(300);
        expect("drain kvm1 --timeout 20m", 12, COPYING, "xl unpause DOMAIN");
        pass(900);
        expect("status", 0, "At risk: web is in doubt");
        assertNotReported("domjobabort");
        assertEquals(stops, cluster.running().counters("web", cluster.now()).stops());
        assertTrue(
                cluster.running().isThere("web", KVM1) && cluster.running().isThere("web", KVM3));
    }

    @Test
    void aMigrationThatIsStillCopyingIsNotDone() {
        outliveTheTimeout();
        expect("migrate web kvm3 --timeout 90s", 75, COPYING);
        // Also while the hosts are probed again.
        for (int i = 0; i < 40; i++) {
            cluster.step();
            expect("cleanup web --plan", 11, COPYING);
        }
        expect("status", 0, "At risk: web is in doubt");
        assertReportedOnce("virsh domjobabort");
    }
}

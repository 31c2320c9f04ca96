package io.systole.control.assessment.risk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.control.Documents;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class InstallationRiskTest {
    private static final Map<String, String> ALL_NEW = Map.of("xen1", "0.9.0+2", "xen2", "0.9.0+2");
    private static final Map<String, String> ONE_OLD = Map.of("xen1", "0.9.0+2", "xen2", "0.9.0+1");

    @Test
    void equalHostsAreNoFinding() {
        assertEquals("", findings(ALL_NEW, ALL_NEW));
    }

    @Test
    void hostsThatDifferAreNamedWhicheverDaemonShowsIt() {
        for (String found :
                List.of(
                        findings(ONE_OLD, ONE_OLD),
                        findings(ONE_OLD, Map.of()),
                        findings(Map.of(), ONE_OLD)))
            assertEquals(
                    "The hosts have different versions of Systole: 0.9.0+1 on xen2; 0.9.0+2 on xen1.",
                    found);
    }

    @Test
    void aSchedulerThatAnUpgradeHasLeftRunningIsNamed() {
        assertEquals(
                "The scheduler on xen2 is Systole 0.9.0+1, but its systoled is 0.9.0+2.",
                findings(ONE_OLD, ALL_NEW));
    }

    private static String findings(Map<String, String> schedulers, Map<String, String> daemons) {
        var attributes =
                new ReportAttributes(
                        Map.of("systole-scheduler", schedulers, "systole-version", daemons),
                        Optional.empty());
        var snapshot =
                new Snapshot(
                        Documents.settled(),
                        Instant.EPOCH,
                        _ -> Policy.CONTINUITY,
                        DaemonReports.ofHosts(
                                HostPrechecks.NONE, attributes.passedOn(), List.of()));
        return Assessment.of(ClusterView.of(snapshot)).findings().stream()
                .filter(it ->
                        it.kind() == RiskKind.MIXED_VERSIONS || it.kind() == RiskKind.OLD_SCHEDULER)
                .map(Finding::what)
                .collect(Collectors.joining());
    }
}

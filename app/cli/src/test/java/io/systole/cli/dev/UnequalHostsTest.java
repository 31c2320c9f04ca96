package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Three simulated hosts with 23000 MB for guests. n1 runs a1, n2 runs b1 to b4, and n3 runs c1.
@Isolated("replaces the standard streams")
class UnequalHostsTest {
    private static final String LARGE = "16000 a1,c1|4000 b1,b2,b3,b4";
    private static final String SMALL = "1000 a1,c1,b1,b2,b3,b4";

    @TempDir private Path folder;
    private String cib =
            Files.readString(
                    Path.of(
                            System.getProperty("systole.home", "../.."),
                            "app/cli/src/test/resources/reported/rolling-upgrade.xml"));
    private String output = "";

    UnequalHostsTest() throws IOException {}

    @Test
    void aRunSendsVmsToTheHostThatIsDone() throws IOException {
        dev("maintenance run n1 n2 n3 --plan");
        assertShown("b1 migrates live from n2 to n1", "b4 migrates live from n2 to n1");
        assertNotShown("from n2 to n3");
    }

    @Test
    void vmsThatFitNowhereElseAreAtRiskAndStay() throws IOException {
        measure(LARGE);
        dev("status", "drain n1", "migrate c1 n2", "why-not a1 n2");
        assertShown(
                "At risk: if n1 were lost, n3 would lack 9000 MB of memory for a1",
                "n1 can NOT be emptied",
                "c1 can't migrate to n2: 9000 MB",
                "a1 can't run on n2: 9000 MB",
                "0 migrations, 0 stops");
    }

    @Test
    void aRecoveryThatCannotFitOverfillsByTheLeast() throws IOException {
        measure("10200 a1|15400 c1|7600 b1|6400 b2,b3|2500 b4");
        dev("doctor");
        assertShown("would lack 2500 MB");
    }

    @Test
    void aForcedDrainWarnsAndEnds() throws IOException {
        measure(LARGE);
        dev("drain n2 --force", "status");
        assertShown(
                "n1 would lack 1000 MB", "In maintenance: n2 is drained", "4 migrations, 0 stops");
    }

    @Test
    void forcingForMemoryDoesNotOverrideTheProcessor() throws IOException {
        measure(LARGE);
        incompatible("n3 cpu-features avx2");
        dev("drain n1 --force");
        assertShown("a1 has arrived on n2");
    }

    @Test
    void theFactorMakesRoom() throws IOException {
        measure(LARGE);
        option("memory-overcommit", "1.5");
        dev("status", "drain n1");
        assertShown("Protected", "1 migration, 0 stops");
        assertNotShown("would lack");
    }

    @Test
    void aBadFactorIsNamedAndIgnored() throws IOException {
        measure(LARGE);
        option("memory-overcommit", "150%");
        dev("doctor");
        assertShown("'150%' is not a factor from 0.5 to 10", "would lack 9000 MB");
    }

    @Test
    void aClusterThatIsOvercommittedAlreadyIsDrainedWithAWarning() throws IOException {
        measure("16000 a1,c1|7000 b1,b2,b3,b4");
        dev("migrate b4 n2 --force", "drain n2", "status");
        assertShown("In maintenance: n2 is drained", "n1 would lack 7000 MB");
    }

    @Test
    void aHostWithoutAReportIsNotChecked() throws IOException {
        measure(SMALL);
        cib = cib.replace("id='m3' name='#systole-memory'", "id='m3' name='other'");
        dev("status", "drain n1");
        assertShown(
                "as far as is known", "The memory of n3 was not checked", "a1 has arrived on n3");
    }

    @Test
    void declaredCapacitiesKeepAVmDown() throws IOException {
        measure(LARGE);
        dev("declare-capacity", "status", "declare-capacity");
        assertShown(
                "n1 gets a capacity of 23000 MB",
                "a1 would stay down",
                "declared already",
                "0 migrations, 0 stops");
    }

    @Test
    void aRunGoesOnIfAVmCannotReturn() throws IOException {
        measure(SMALL);
        incompatible("n1 cpu-features rtm");
        dev("maintenance run n1 n2", "wait 900", "maintenance status");
        assertShown(
                "a1 is left on n3",
                "lacks features that its guest uses: rtm",
                "b4 has arrived on n2",
                "0 stops");
        assertNotShown("a1 has arrived on n1");
    }

    @Test
    void aRecoveryMayUseAnyProcessor() throws IOException {
        incompatible("n2 cpu-features avx2|n3 cpu-vendor Intel");
        dev("status", "drain n1", "kill n1", "wait 120");
        assertShown("Protected", "the processor there is not by Intel", "a1 is started on n3");
    }

    @Test
    void theFirstEstimateGoesBySizeAndSaysSo() throws IOException {
        measure("20000 a1|100 c1,b1,b2,b3,b4");
        dev("drain n1 --plan");
        assertShown(
                "The moves take about 3 min at an assumed 100 MB/s: no migration has been timed yet.");
    }

    private void measure(String sizes) {
        cib =
                cib.replaceAll(
                        "<node_state id=\"(\\d)\"[^>]*>",
                        "$0<transient_attributes id='$1'><instance_attributes id='s$1'><nvpair id='m$1' name='#systole-memory' value='23000|%s'/></instance_attributes></transient_attributes>"
                                .formatted(sizes));
    }

    private void incompatible(String hostsForA1) {
        cib =
                cib.replaceFirst(
                        "<meta_attributes id=\"a1-m\">",
                        "$0<nvpair id='i' name='systole-incompatible-hosts' value='%s'/>"
                                .formatted(hostsForA1));
    }

    private void option(String name, String value) {
        cib =
                cib.replace(
                        "</cluster_property_set>",
                        "<nvpair id='o' name='%s' value='%s'/></cluster_property_set>"
                                .formatted(name, value));
    }

    private void dev(String... lines) throws IOException {
        output =
                DevPrompt.run(
                                List.of(
                                        "--cib",
                                        Files.writeString(folder.resolve("cib.xml"), cib)
                                                .toString()),
                                lines)
                        .output();
    }

    private void assertShown(String... parts) {
        for (String part : parts)
            assertTrue(Output.shows(output, part), () -> part + " is not in:\n" + output);
    }

    private void assertNotShown(String part) {
        assertFalse(Output.shows(output, part), output);
    }
}

package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Output;
import io.systole.cli.command.CommandLines;
import io.systole.cli.simulate.AuditCommand;
import io.systole.cli.simulate.Simulate;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Clusters that people reported, run on simulated hosts.
@Isolated("replaces the standard streams")
@Tag("ci")
class ReportedClustersTest {
    private static final Path REPORTS =
            Path.of(System.getProperty("systole.home", "../.."))
                    .resolve("app/cli/src/test/resources/reported");

    private final StringWriter out = new StringWriter();

    @TempDir private Path folder;

    private int dev(String file, String... lines) {
        var result =
                DevPrompt.run(List.of("--cib", REPORTS.resolve(file + ".xml").toString()), lines);
        out.write(result.output());
        return result.exitCode();
    }

    private String variant(String file, String text, String replacement) throws IOException {
        Files.writeString(
                folder.resolve(file + ".xml"),
                Files.readString(REPORTS.resolve(file + ".xml")).replace(text, replacement));
        return folder.resolve(file).toString();
    }

    private void assertShown(String... parts) {
        for (String part : parts)
            assertTrue(Output.shows(out.toString(), part), () -> part + " is not in:\n" + out);
    }

    @Test
    void aBlockedVmIsShownWhereItRunsUntilItIsCleanedUp() {
        dev(
                "third-party-vms",
                "fail-migration books sub2",
                "drain sub1",
                "status",
                "cleanup books",
                "truth");
        assertShown(
                "books is blocked: its migration has failed",
                "probably runs on sub1, not on sub2",
                "systole cleanup books",
                "books has arrived on sub2",
                "0 stops");
    }

    @Test
    void aSecondaryThatCannotTakeOverIsARisk() {
        dev("secondary-cannot-take-over", "status", "doctor");
        assertShown(
                "At risk: if db1 were lost, no instance of hdb could be promoted",
                "Danger: If db1 is drained or fails");
    }

    @Test
    void theVmThatWouldGiveWayIsNamedBeforehand() {
        dev("priority-without-room", "status", "kill n1", "status");
        assertShown(
                "At risk: if n1 were lost, test would be stopped to make room for a higher priority",
                "erp n2 running",
                "test does not run");
    }

    @Test
    void anUnhealthyHostStaysUnhealthy() {
        dev("health-agent-locked-out", "why-not web n1");
        assertShown("#health-storage of n1 is red");
    }

    @Test
    void aRemoteNodeIsDrainedAndRefilledLive() {
        assertEquals(
                0,
                dev("healthy-remote-hosts", "drain cmp1", "status", "undrain cmp1"),
                out::toString);
        assertShown(
                "tenant has arrived on cmp2",
                "cmp1 empty · may be shut down",
                "tenant has arrived on cmp1",
                "0 stops");
    }

    @Test
    void aVmThatOnlyOneRemoteNodeMayRunIsARisk() {
        dev("remote-hosts", "status", "drain cmp1", "kill cmp1", "status");
        assertShown(
                "if cmp1 were lost, gpu would stay down",
                "drain cmp1 cmp1 can NOT be emptied: gpu stays",
                "location 'gpu-not-on-cmp2'",
                "set on-drain=stop on gpu",
                "To move the other VMs anyway",
                "cmp1 down · was fenced",
                "tenant cmp2 running");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "healthy-database",
                "healthy-nfs-on-drbd",
                "bundle-replicas",
                "healthy-remote-hosts"
            })
    void aHealthyClusterIsProtected(String file) {
        dev(file, "doctor");
        assertShown("Protected:", "No problems found");
    }

    @Test
    void anIdThatIsUsedTwiceIsRefused() {
        assertEquals(78, dev("id-used-twice", "status"));
        assertShown("primitive 'ip': the id is used twice");
    }

    @Test
    void utilizationWithoutAStrategyIsNamedWithAllThatIsMissing() {
        dev("utilization-without-strategy", "doctor --tool pcs");
        assertShown(
                "Utilization is configured, but has no effect without placement-strategy",
                "First give each host its capacity (the utilization hv_memory)");
        // The VMs would all be stopped, because no host offers hv_memory.
        assertFalse(out.toString().contains("pcs property set placement-strategy"), out::toString);
    }

    @Test
    void liveMigrationIsNotAdvisedWhereItWouldBlockADrain() {
        dev("vm-in-group-on-drbd", "doctor");
        assertShown("1. Danger: Fencing is disabled.");
        assertFalse(out.toString().contains("allow-migrate"), out::toString);
    }

    @Test
    void aBlockedMigrationOutlastsTheFailureTimeout() {
        String vm = "VM_dns.infra.example.org";
        dev(
                "block-with-failure-timeout",
                "fail-migration " + vm + " n3",
                "drain n2",
                "wait 120",
                "why " + vm);
        assertShown(
                "why %s Nothing happens to %s".formatted(vm, vm),
                "on-fail=block prevents a new attempt",
                "0 migrations");
    }

    @Test
    void afterAPowerCutOneOfTwoHostsWaitsForTheOther() {
        dev("power-cut-one-host", "kill n1 &", "kill n2", "revive n1", "status");
        assertShown("Unprotected: the cluster has no quorum", "pcs quorum unblock");
    }

    @Test
    void aDefinitionThatLibvirtWouldRemoveIsFound() {
        dev("config-in-libvirt-dir", "doctor");
        assertShown("erp and wiki are defined in /etc/libvirt/qemu/");
    }

    @Test
    void theDefaultStopTimeoutOfAVmIsFound() {
        dev("default-stop-timeout", "doctor");
        assertShown(
                "The stop timeout of relay is only 20 s", "a stop that times out fences the host");
    }

    @Test
    void clonesThatAreNotInterleavedAreFound() throws IOException {
        dev(variant("clones-not-interleaved", "name=\"interleave\"", "name=\"notify\""), "doctor");
        assertShown("(interleave is not set)");
    }

    @Test
    void aColocationWithoutThePromotedRoleIsFound() throws IOException {
        dev(
                variant(
                        "healthy-database",
                        "score=\"2000\" with-rsc-role=\"Promoted\"",
                        "score=\"INFINITY\""),
                "doctor");
        assertShown("lacks with-rsc-role=Promoted");
    }

    @Test
    void whenEveryTargetKeepsFailingARelocationIsOffered() {
        dev(
                "passthrough-drain",
                "fail-migration cad n2 99",
                "fail-migration cad n3 99",
                "drain n1 &",
                "wait 1800 &",
                "why cad",
                "drain n1 --plan");
        assertShown(
                "it stays on n1. because cad is kept on n1",
                "systole relocate cad",
                "cad stays on n1: its migration has failed");
    }

    @Test
    void aVmArrivesOnTheOnlyHostThatWorksAndDoesNotPreferTheDrainedOne() {
        dev(
                "one-host-incompatible",
                "fail-migration cad n2 2",
                "fail-migration cad n3 99",
                "drain n1 &",
                "wait 120 &",
                "why-not cad n2",
                "migrate cad n2 &",
                "wait 3600 &");
        assertShown("cad has arrived on n2", "0 stops");
        for (String wrong : List.of("prefers n1", "final scores"))
            assertFalse(Output.shows(out.toString(), wrong), out::toString);
    }

    @Test
    void aStartAfterOnFailStopNamesTheCleanUp() {
        dev("guest-off-on-fail-stop", "destroy erp n1", "wait 120", "why erp", "start erp");
        assertShown(
                "because erp may not run on n1 until it is cleaned up (on-fail=stop)",
                "then clean up erp there: `systole cleanup erp n1`");
    }

    @Test
    void aChainOfStopsThatOutlastsAShutdownIsNamed() throws IOException {
        dev(
                variant(
                        "ordered-not-colocated",
                        "name=\"stop\" interval=\"0s\" timeout=\"120s\"",
                        "name=\"stop\" interval=\"0s\" timeout=\"19min\""),
                "doctor");
        assertShown("The stop of erp, then erp-fs, then erp-data may take 21m40s");
    }

    @Test
    void aSecondaryWithoutAScoreIsBehindUnlessTheAgentAlwaysRemovesIt() throws IOException {
        String text =
                Files.readString(REPORTS.resolve("drbd-disconnected.xml"))
                        .replace("value=\"1000\"", "value=\"0\"");
        for (String value : List.of("unexpected", "true")) {
            Files.writeString(
                    folder.resolve("hidden.xml"),
                    text.replace(
                            "id=\"r0-p\">",
                            "id=\"r0-p\"><nvpair id='h' name='remove_master_score_if_peer_primary' value='%s'/>"
                                    .formatted(value)));
            out.getBuffer().setLength(0);
            dev(folder.resolve("hidden").toString(), "doctor");
            assertEquals(
                    value.equals("unexpected"),
                    Output.shows(out.toString(), "n1 has the only current data"),
                    out::toString);
        }
    }

    @Test
    void aDiskNeedsBothOfItsConstraints() throws IOException {
        dev("drbd-ordered-after-start", "doctor");
        dev(
                variant(
                        "drbd-ordered-after-start",
                        "first=\"erp-a-clone\"",
                        "first=\"files-b-clone\""),
                "doctor");
        dev(
                variant(
                        "drbd-ordered-after-start",
                        "first=\"erp-a-clone\" first-action=\"start\"",
                        "first=\"files-b-clone\" first-action=\"promote\""),
                "doctor");
        assertShown(
                "erp and files may start before the promotion",
                "Nothing orders erp after the promotion of erp-a-clone",
                "<rsc_order id=\"erp-after-promoted-erp-a-clone\"",
                "Nothing keeps erp on the host where files-b-clone is promoted");
    }

    @Test
    void freezeOnTwoHostsComesWithItsCondition() {
        dev("xen-two-primaries", "doctor");
        assertShown(
                "Warning: The cluster ignores", "use freeze only with two_node or a quorum device");
        assertFalse(out.toString().contains("Danger"), out::toString);
    }

    @Test
    void aDrainOfAllHostsNamesTheShutdown() {
        dev("ups", "drain n1 n2 n3 --plan");
        assertShown("To stop the whole cluster: systole shutdown");
    }

    @Test
    void anUnusedShareThatWouldFenceAllHostsIsNamedUntilItBlocks() throws IOException {
        dev(
                variant(
                        "unused-share-healthy",
                        "id=\"iso-op2\"",
                        "id=\"iso-op2\" on-fail=\"block\""),
                "doctor");
        dev("ups", "doctor");
        assertFalse(out.toString().contains("A failed stop"), out::toString);
        dev("unused-share-healthy", "doctor");
        assertShown(
                "A failed stop of iso, which no VM depends on, would fence each host",
                "on-fail=\"block\"");
    }

    @Test
    void anNfsServerRunsUntilItsNextHostHasUnmounted() {
        dev("nfs-server-in-cluster", "drain n1");
        assertTrue(
                out.toString()
                        .matches(
                                "(?s).*web has arrived.*store is stopped on n3.*nas-ip is stopped.*"),
                out::toString);
        assertFalse(out.toString().contains("finite score"), out::toString);
    }

    @Test
    void theRefusalForAnUnmanagedVmNamesTheWayOut() {
        dev("backup-hold", "maintenance on db", "drain n2");
        assertShown("To move it: set is-managed=true on db: `systole maintenance off db`");
    }

    @Test
    void soManyVmsBootAtATimeAsTheLimitAllows() throws IOException {
        dev(
                variant(
                        "boot-storm",
                        "</cluster_property_set>",
                        "<nvpair id='limit' name='start-limit' value='3'/></cluster_property_set>"),
                "wait 300",
                "kill n1",
                "wait 300");
        var byTime =
                out.toString()
                        .lines()
                        .filter(it -> it.matches("\\S+ +v\\d is started on n2."))
                        .collect(
                                Collectors.groupingBy(
                                        it -> it.substring(0, 5),
                                        TreeMap::new,
                                        Collectors.counting()));
        assertEquals(List.of(3L, 3L, 2L), List.copyOf(byTime.values()), out::toString);
    }

    @Test
    void aGroupOfVmsIsShownAsADependency() {
        dev("vms-in-one-group", "depend", "doctor");
        assertShown(
                "restarts with them: guests: first, second, third",
                "makes second and third depend on first, and reboot with it");
    }

    @Test
    void aDangerIsNeverBelowProtected() throws IOException {
        dev(
                variant(
                        "ups",
                        "</cluster_property_set>",
                        "<nvpair id='quorum' name='no-quorum-policy' value='ignore'/></cluster_property_set>"),
                "doctor");
        assertShown(
                "At risk: the cluster ignores the loss of its quorum.",
                "Danger: The cluster ignores");
    }

    @Test
    void aServiceThatDiesAtAnyTimeIsNoticedByARegularCheck() {
        dev(
                "guest-hangs",
                "doctor",
                "check db --every 10s",
                "break-service db",
                "wait 60",
                "status",
                "drain n1");
        assertShown(
                "systole check db --every 10s",
                "At risk: db is unhealthy",
                "db is unhealthy already");
        assertFalse(Output.shows(out.toString(), "failed after its migration"), out::toString);
    }

    private int run(CommandLine command, String file, String... words) {
        return CommandLines.configure(command)
                .setOut(new PrintWriter(out))
                .execute(
                        Stream.concat(
                                        Stream.of(REPORTS.resolve(file + ".xml").toString()),
                                        Stream.of(words))
                                .toArray(String[]::new));
    }

    @Test
    void anAuditNamesAVmThatKeepsFailing() {
        assertEquals(11, run(new CommandLine(new AuditCommand().command()), "crash-loop"));
        assertShown("db has failed 40 times on n1, last at 2027-01-01", "systole history db");
        run(new CommandLine(new Simulate().command()), "crash-loop", "--why", "db");
        assertShown("it stays on n1", "and db has failed 40 times on n1, last at 2027-01-01");
    }

    @Test
    void aHoldIsNoReasonForTheRestartOfAContainer() {
        run(
                new CommandLine(new Simulate().command()),
                "nagios-check",
                "-i",
                "db-port_monitor_10000@n1=1",
                "--why",
                "db");
        assertShown(
                "because the monitor of db-port on n1 failed", "db is the container of db-port");
        assertFalse(out.toString().contains("is kept"), out::toString);
    }

    @Test
    void aDrainStopsAtTheFirstBrokenServices() {
        dev(
                "no-network-on-target",
                "lose-service db",
                "lose-service web",
                "lose-service mail",
                "lose-service wiki",
                "lose-service files",
                "lose-service shop",
                "drain n1",
                "status");
        assertShown(
                "n1 can NOT be emptied",
                "The migration to n2 has broken the service of db and web, so",
                "The way back: `systole undrain n1`");
        assertFalse(out.toString().contains("may be shut down"), out::toString);
    }

    @Test
    void noReplicaMigratesToShareAnotherHost() {
        dev("galera", "drain n1 --plan", "why-not gal3 n2", "drain n1", "status");
        assertShown(
                "2 resources move live",
                "gal3 then shares n3 with gal1",
                "gal3 should not run where gal2 does",
                "shares n3 with gal1, against");
        assertFalse(Output.shows(out.toString(), "gal3 migrates from"), out::toString);
    }
}

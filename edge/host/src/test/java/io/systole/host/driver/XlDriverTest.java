package io.systole.host.driver;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.control.cluster.load.LoadMeter;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.host.protocol.HypervisorLoad;
import io.systole.host.protocol.ListedDomain.Migration;
import io.systole.model.GuestKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// What only the driver for `xl` does. [GuestDriverContractTest] has the rest.
class XlDriverTest {
    private static final long MIB = 1 << 20;

    private final FakeHypervisor xen;
    private final GuestDriver driver;

    XlDriverTest(@TempDir Path root) {
        xen = new FakeHypervisor(GuestKind.XL, root);
        driver = xen.vm().driver();
    }

    private MigrationProgress progressAfter(long mebibytes) throws IOException {
        xen.send(mebibytes);
        return assertInstanceOf(Hypervisor.Copying.class, driver.job("www")).progress();
    }

    @Test
    void theBytesOfTheTransportGiveTheSpeedAndTheTimeOfTheFirstRound() throws IOException {
        assertEquals(
                new MigrationProgress(0.25, OptionalLong.empty(), OptionalLong.empty()),
                progressAfter(512));
        assertEquals(
                new MigrationProgress(0.5, OptionalLong.of(512 * MIB / 10), OptionalLong.of(20)),
                progressAfter(512));
        assertEquals(List.of("xl list"), xen.calls, "only the guest's memory costs a process");
    }

    @Test
    void aGuestWhosePagesAreSentAgainIsNeitherDoneNorGivenATime() throws IOException {
        progressAfter(1024);
        assertEquals(
                new MigrationProgress(0.99, OptionalLong.of(2048 * MIB / 10), OptionalLong.empty()),
                progressAfter(2048));
    }

    @Test
    void aMigrationWhoseGuestIsSuspendedIsNotAbortedAndGoesOn() {
        xen.send(2048);
        xen.flags = "---ss-";
        assertRefused("the migration is in its last step", () -> driver.abort("web", "www"));
        assertEquals(List.of("kill -STOP 71", "xl list", "kill -CONT 71"), xen.calls);
    }

    @Test
    void aTransportIsNotLeftStoppedIfXlFails() {
        xen.send(512);
        xen.nonsense = "libxl_list_domain failed.";
        assertThrows(IOException.class, () -> driver.abort("web", "www"));
        assertEquals("kill -CONT 71", xen.calls.getLast());
    }

    @Test
    void anotherUsersProcessIsNoSender() throws IOException {
        xen.host.process(70, 1, 1000, "xl migrate www host2");
        assertIsNotSent();
    }

    @Test
    void aSetuidProgramIsNoSender() throws IOException {
        xen.host.process(70, 1, 0, "sudo xl migrate www host2");
        Files.setAttribute(xen.host.file("proc/70/exe", ""), "unix:mode", 04700);
        assertIsNotSent();
    }

    private void assertIsNotSent() throws IOException {
        assertEquals(Migration.NONE, driver.list(Map.of()).getFirst().migration());
        assertRefused("xl is not sending www", () -> driver.abort("web", "www"));
    }

    @Test
    void aSearchForSendersThatFailsIsNoEmptyList() throws IOException {
        Files.move(xen.host.root().resolve("proc"), xen.host.root().resolve("gone"));
        assertThrows(IOException.class, () -> driver.list(Map.of()));
    }

    @Test
    void onlyALeftoverThatStandsStillIsDestroyed() throws IOException {
        xen.flags = "--p---";
        xen.otherRows = "www--incoming 7 0 0 --p--- 0.0\nwww--migratedaway 8 64 1 -b---- 0.0";
        assertRefused(
                "'www' is not the name of a leftover",
                () -> xen.drivers().removeLeftover(3, "www"));
        assertRefused(
                "domain 3 is not a paused or suspended www--incoming",
                () -> xen.drivers().removeLeftover(3, "www--incoming"));
        assertRefused(
                "domain 8 is not a paused or suspended www--migratedaway",
                () -> xen.drivers().removeLeftover(8, "www--migratedaway"));
        xen.drivers().removeLeftover(7, "www--incoming");
        assertEquals(
                List.of("xl destroy 7"),
                xen.calls.stream().filter(it -> it.contains("destroy")).toList());
    }

    @Test
    void whatIsNoResourceIsAFixedLoadButAnArrivingGuestIsNot() throws IOException {
        xen.otherRows = "other--incoming 5 1024 0 --p--- 0.0";
        var size = new LoadReport.Amount(8, 32768);
        assertEquals(
                Optional.of(
                        new HypervisorLoad.Machine(
                                size, new LoadMeter.Counter(101.5, 4608), false)),
                driver.load(Map.of("www", "web")).machine());
        xen.xenOptions = "";
        assertEquals(
                Optional.of(
                        new HypervisorLoad.Machine(size, new LoadMeter.Counter(101.5, 512), true)),
                driver.load(Map.of("www", "web")).machine());
    }

    @Test
    void theDisksOfScriptsAreNoChangeAndTheirTargetsAreNotShown() throws IOException {
        xen.host.file(
                "web.cfg",
                "name = 'www'\nmemory = 64\n# disk = [ '/old,raw,xvdc,rw' ]\ndisk = [ 'drbd:r0,xvda,w', 'vdev=xvdb,script=block-iscsi,target=iqn=a,portal=b' ]\n");
        xen.disks = List.of("r0", "iqn=a,portal=b", "/old", "iqn=c,password=d");
        var inspection = driver.inspect(Map.of("www", xen.vm().definition().orElseThrow()));
        assertEquals(
                List.of("the disk /old", "a disk from the network"),
                requireNonNull(inspection.guests().get("www")).changes().stream()
                        .map(DeviceChange::describe)
                        .toList());
    }

    private static void assertRefused(String cause, Executable request) {
        assertEquals(cause, assertThrows(IOException.class, request).getMessage());
    }

    @Test
    void guestsGetWhatDomain0Leaves() throws IOException {
        assertEquals(32768 - 512 - 4096, driver.offer().orElseThrow().memory());
        xen.xenOptions = "";
        assertEquals(32768 - 512 - 1024, driver.offer().orElseThrow().memory());
    }

    @Test
    void aBroadwellHasAvx2ButNotAvx512() throws IOException {
        xen.xenOptions +=
                "\nhw_caps                : bfebfbff:77fef3ff:2c100800:00000121:00000001:001cbfbb:00000000:00000100";
        xen.host.file("proc/cpuinfo", "vendor_id\t: GenuineIntel\n");
        var platform = driver.offer().orElseThrow().platform();
        assertEquals("Intel", platform.vendor());
        assertEquals(
                List.of("abm", "adx", "aes", "avx", "avx2"),
                platform.features().stream().filter(it -> it.startsWith("a")).toList());
    }
}

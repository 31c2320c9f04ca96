package io.systole.host.driver;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.cluster.load.LoadMeter;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.host.protocol.HypervisorLoad;
import io.systole.host.protocol.JobFormat;
import io.systole.host.protocol.ListedDomain;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// What each driver must do, and that it does exactly what its kind's capabilities promise.
@ParameterizedClass
@EnumSource(names = "OTHER", mode = EnumSource.Mode.EXCLUDE)
class GuestDriverContractTest {
    private static final Map<String, String> RESOURCES = Map.of("www", "web");

    private final GuestKind kind;
    private final FakeHypervisor hypervisor;
    private final GuestDriver driver;

    GuestDriverContractTest(GuestKind kind, @TempDir Path root) {
        this.kind = kind;
        hypervisor = new FakeHypervisor(kind, root);
        driver = hypervisor.vm().driver();
    }

    @Test
    void theVmHasTheDriverOfItsKindAndTheDomainOfItsDefinition() {
        assertEquals(kind, driver.kind());
        assertEquals("www", hypervisor.vm().domain());
    }

    @Test
    void allGuestsAreListedWithTheirStatesAndResources() throws IOException {
        assertEquals(List.of("web RUNNING", "none RUNNING"), listed());
        hypervisor.flags = "--p---";
        assertEquals(List.of("web PAUSED", "none RUNNING"), listed());
    }

    @Test
    void aGuestThatIsGoneIsMissedByTheNextInspectionAndIsNotListed() throws IOException {
        assertTrue(kind.has(GuestCapability.NOTICED_CRASH));
        var definitions = Map.of("www", hypervisor.vm().definition().orElseThrow());
        driver.inspect(definitions);
        hypervisor.calls.clear();
        assertEquals(definitions.keySet(), driver.inspect(definitions).guests().keySet());
        assertEquals(List.of(), hypervisor.calls, "watching a guest costs no process");

        hypervisor.destroyDomain();
        assertEquals(Map.of(), driver.inspect(definitions).guests());
        assertEquals(List.of("none RUNNING"), listed());
    }

    @Test
    void aGuestThatRebootsStaysListed() throws IOException {
        hypervisor.beginReboot();
        assertTrue(
                listed().contains(kind == GuestKind.QEMU ? "web RUNNING" : "web ENDED"),
                listed().toString());
    }

    /// Through the helper's format, which must keep a name with a space.
    private List<String> listed() throws IOException {
        List<ListedDomain> domains = driver.list(RESOURCES);
        String answer = domains.stream().map(it -> it.format() + "\n").collect(joining()) + "ok";
        assertEquals(domains, ListedDomain.all(_ -> answer, "0"));
        return domains.stream().map(it -> it.resource().orElse("none") + " " + it.state()).toList();
    }

    @Test
    void aHypervisorThatFailsIsNotTakenForOneWithoutGuests() {
        hypervisor.error = "error: failed to connect to the hypervisor";
        for (Executable query :
                List.<Executable>of(
                        () -> driver.list(RESOURCES), () -> driver.load(RESOURCES), this::changes))
            assertTrue(
                    String.valueOf(assertThrows(IOException.class, query).getMessage())
                            .contains("failed to connect"));
    }

    @Test
    void anAnswerInAnUnknownFormIsAFailure() {
        hypervisor.nonsense = "Name Kennung Zustand";
        hypervisor.send(512);
        assertThrows(IOException.class, () -> driver.list(RESOURCES));
        if (kind.has(GuestCapability.PROGRESS))
            assertThrows(IOException.class, () -> driver.job("www"));
    }

    @Test
    void theLoadOfTheClustersGuestIsMeasured() throws IOException {
        assertTrue(kind.has(GuestCapability.LOAD));
        HypervisorLoad load = driver.load(RESOURCES);
        assertEquals(load, HypervisorLoad.parse(load.format()));
        assertEquals(
                List.of(new LoadMeter.Counter(20, 2048)),
                load.vms().stream().map(HypervisorLoad.Vm::counter).toList());
    }

    @Test
    void aMigrationShowsItsProgressIfTheKindPromisesThat() throws IOException {
        assertEquals(new Hypervisor.Idle(), driver.job("www"));
        hypervisor.send(512);
        Hypervisor.Job job = driver.job("www");
        assertEquals(job, JobFormat.parse(JobFormat.format(job)));
        assertEquals(
                kind.has(GuestCapability.PROGRESS) ? 0.25 : -1,
                job instanceof Hypervisor.Copying it ? it.progress().share() : -1);
    }

    @Test
    void aMigrationIsAbortedIfTheKindPromisesThatAndOtherwiseTheAbortIsRefused()
            throws IOException {
        assertThrows(IOException.class, () -> driver.abort("web", "www"), "nothing migrates");
        hypervisor.send(512);
        if (kind.has(GuestCapability.ABORT)) driver.abort("web", "www");
        else assertThrows(IOException.class, () -> driver.abort("web", "www"));
        assertEquals(!kind.has(GuestCapability.ABORT), hypervisor.isMigrating);
    }

    @Test
    void anAttachedDiskIsShown() throws IOException {
        assertEquals(List.of(), changes());
        useDisks("/vms/www.img", "/vms/more.img");
        List<DeviceChange> changes = changes();
        assertEquals(
                List.of(DeviceChange.Kind.HARDWARE),
                changes.stream().map(DeviceChange::kind).toList());
        assertTrue(changes.getFirst().used().contains("/vms/more.img"), changes::toString);
    }

    @Test
    void anotherImageIsShownAndCanBeFollowedIfTheKindPromisesThat() throws IOException {
        useDisks("/vms/overlay.img");
        List<DeviceChange> changes = changes();
        assertFalse(changes.isEmpty());
        assertEquals(kind.has(GuestCapability.FOLLOWED_DISKS), changes.getFirst().isOfImage());
    }

    private void useDisks(String... disks) {
        hypervisor.disks = List.of(disks);
        hypervisor.pass(Duration.ofMinutes(1));
        hypervisor.host.file(
                "run/libvirt/%s/www.xml".formatted(hypervisor.libvirtDirectory()),
                "<domstatus state='changed'/>");
    }

    private List<DeviceChange> changes() throws IOException {
        var inspection = driver.inspect(Map.of("www", hypervisor.vm().definition().orElseThrow()));
        return requireNonNull(inspection.guests().get("www")).changes();
    }

    @Test
    void anAutostartIsFoundWhereTheHypervisorKeepsIt() throws IOException {
        assertEquals(Map.of(), driver.autostarts());
        String link =
                switch (kind) {
                    case XL -> "etc/xen/auto/web.cfg";
                    case XEN_LIBVIRT -> "etc/libvirt/libxl/autostart/www.xml";
                    case QEMU, OTHER -> "etc/libvirt/qemu/autostart/www.xml";
                };
        assertEquals(
                Map.of("www", hypervisor.host.file(link, "name = 'www'\n")), driver.autostarts());
    }

    @Test
    void aSavedImageIsLookedForWhereTheHypervisorKeepsIt() {
        String image =
                switch (kind) {
                    case XL -> "var/lib/xen/save/www";
                    case XEN_LIBVIRT -> "var/lib/libvirt/libxl/save/www.save";
                    case QEMU, OTHER -> "var/lib/libvirt/qemu/save/www.save";
                };
        assertEquals(hypervisor.host.root().resolve(image), driver.files("www").savedImage());
    }

    @Test
    void theServiceThatStopsGuestsAtAShutdownIsNamed() throws IOException {
        assertEquals(Optional.empty(), driver.shutdownService());
        for (String service : List.of("xendomains", "libvirt-guests"))
            hypervisor.host.file("run/systemd/units/invocation:%s.service".formatted(service), "");
        assertEquals(
                Optional.of(kind == GuestKind.XL ? "xendomains" : "libvirt-guests"),
                driver.shutdownService());
    }
}

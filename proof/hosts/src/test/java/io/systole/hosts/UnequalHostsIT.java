package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.domain.SizedGuests.memory;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.SizedGuests;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// Guests that are large for their hosts, and hosts with different processors and machine types. No capacity is declared.
@RealHosts({GUESTS, LIBVIRT})
@Order(RealHosts.LONGEST)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UnequalHostsIT {
    private static DomainCluster domains;
    private static Cluster cluster;
    private static SizedGuests sized;

    @BeforeAll
    static void start() throws IOException {
        domains = DomainCluster.start("xen1", "xen2", "xen3");
        cluster = domains.cluster();
        sized = new SizedGuests(domains);
    }

    @AfterAll
    static void end() throws IOException {
        domains.close();
    }

    @Test
    @Order(1)
    void aDrainFindsTheOnlyWayInWhichTheGuestsFit() {
        sized.define("db", "xen1", memory(600));
        sized.define("web", "xen1", memory(500));
        sized.define("mail", "xen1", memory(500));
        sized.define("second", "xen2", memory(800));
        sized.define("third", "xen3", memory(1200));
        sized.add("db web mail second third");
        domains.untilAnswers(
                "drain xen1 --plan",
                "knows all sizes",
                it ->
                        words(it).contains("no migration has been timed")
                                && !it.contains("no report"));

        domains.systole("drain xen1 --yes").expectSuccess();

        assertEquals(List.of("mail", "second", "web"), sized.on("xen2"));
        assertEquals(List.of("db", "third"), sized.on("xen3"));
        domains.systole("undrain xen1 --yes").expectSuccess();
        assertSays("drain xen1 --plan", "judging by 3 earlier migrations");
        for (String guest : List.of("db", "web", "mail")) assertEquals(1, cluster.boots(guest));
    }

    @Test
    @Order(2)
    void aGuestThatFitsNowhereIsNotMigratedButRecovered() {
        // Without this one, web and mail would make room.
        sized.define("small", "xen1", memory(200));
        sized.add("small");
        domains.untilAnswers(
                "status",
                "names the missing memory",
                it ->
                        it.startsWith("At risk")
                                && words(it).contains("would lack 200 MB of memory"));
        Command refused = domains.systole("drain xen3 --yes");
        assertEquals(12, refused.exitCode(), refused.output());
        assertTrue(
                words(refused.output())
                        .matches(".*200 MB of memory are missing.*memory-overcommit.*--force.*"),
                refused.output());
        assertEquals(List.of("third"), sized.on("xen3"));

        domains.lose(domains.host("xen3"));

        until("the guest has booted again", () -> cluster.boots("third") == 2);
        assertEquals(List.of("second", "third"), sized.on("xen2"));
        domains.untilWhole();
    }

    @Test
    @Order(3)
    void aGuestGoesOnlyToAHostThatHasItsFeaturesAndItsMachineType() {
        for (String guest : List.of("db", "web", "mail", "small", "second", "third"))
            cluster.disable(guest);
        // An operation would fail while libvirtd restarts.
        until("all guests are off", () -> sized.on("xen2").isEmpty() && sized.on("xen3").isEmpty());
        cluster.untilIdle();
        domains.host("xen2").run("pretend-processor Nehalem");
        domains.host("xen3").run("pretend-processor Westmere pc-i440fx-7.0");
        sized.define("aes", "xen1", model("Westmere"));
        sized.define("typed", "xen1", "s|machine='pc'|machine='pc-i440fx-7.0'|;" + model("Conroe"));
        // Without KVM, this mode stands for host-passthrough.
        sized.define("all", "xen1", "s|<on_reboot>|<cpu mode='maximum'/>&|");
        sized.add("aes typed all");
        domains.untilAnswers(
                "drain xen1 --plan",
                "names the features",
                it ->
                        words(it)
                                .matches(
                                        ".*all can't migrate to xen2.*all can't migrate to xen3.*"));

        domains.systole("drain xen1 --partly --yes");

        assertEquals(List.of("all"), sized.on("xen1"));
        assertEquals(List.of("typed"), sized.on("xen2"));
        assertEquals(List.of("aes"), sized.on("xen3"));
        assertSays("why all", "lacks features that its guest uses: .*avx");
        assertSays("why-not aes xen2", "uses: aes");
        assertSays("why-not typed xen3", "lacks its machine type pc-i440fx-7.0");
        assertSays("doctor", "can run the model Nehalem");
        domains.systole("undrain xen1 --yes").expectSuccess();
    }

    @Test
    @Order(4)
    void libvirtComparesTheProcessorsAlike() {
        List<String> guests = List.of("Penryn", "SandyBridge", "Haswell", "Broadwell");
        guests.forEach(it -> sized.define(it, "xen1", model(it)));
        sized.add(String.join(" ", guests));
        guests.forEach(it ->
                domains.host("xen1")
                        .run(
                                "virsh dumpxml %1$s | sed '/<vendor>/d' >/shared/%1$s.live"
                                        .formatted(it)));
        cluster.untilIdle();
        var verdicts = new HashSet<Boolean>();
        for (String processor :
                List.of("Conroe", "IvyBridge", "Skylake-Server", "Opteron_G5", "EPYC-Rome")) {
            Host host = domains.host("xen2");
            host.run("pretend-processor " + processor);
            var isRefused = new LinkedHashMap<String, Boolean>();
            guests.forEach(it ->
                    isRefused.put(
                            it,
                            !host.attempt(
                                            "virsh hypervisor-cpu-compare /shared/%s.live"
                                                    .formatted(it))
                                    .succeeded()));
            verdicts.addAll(isRefused.values());
            until(
                    "%s refuses %s".formatted(processor, isRefused),
                    Duration.ofSeconds(1),
                    () -> {
                        // A plan makes the hosts look at themselves again.
                        domains.systole("drain xen1 --plan");
                        return guests.stream()
                                .allMatch(it ->
                                        Objects.requireNonNull(isRefused.get(it))
                                                .equals(
                                                        host.attempt(
                                                                        "crm_resource --meta -r %s -g systole-incompatible-hosts"
                                                                                .formatted(it))
                                                                .output()
                                                                .contains("xen2 cpu-")));
                    });
        }
        assertEquals(Set.of(true, false), verdicts);
    }

    @Test
    @Order(5)
    void declaringTheCapacitiesStopsNothing() {
        List<String> before = sized.on("xen1");

        domains.systole("declare-capacity --yes").expectSuccess();

        cluster.untilIdle();
        assertEquals(
                "1800",
                domains.anyHost()
                        .run("crm_attribute --utilization -N xen1 -n hv_memory -G -q")
                        .strip());
        assertEquals(before, sized.on("xen1"));
        for (String guest : before) assertEquals(1, cluster.boots(guest), guest);
    }

    /// The guest gets those features of the model that QEMU can emulate.
    private static String model(String name) {
        return "s|<on_reboot>|<cpu check='none'><model>%s</model></cpu>&|".formatted(name);
    }

    private static void assertSays(String arguments, String pattern) {
        String answer = words(domains.systole(arguments).output());
        assertTrue(answer.matches(".*" + pattern + ".*"), answer);
    }

    private static String words(String text) {
        return text.replaceAll("\\s+", " ");
    }
}

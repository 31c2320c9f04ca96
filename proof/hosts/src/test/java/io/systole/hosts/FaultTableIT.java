package io.systole.hosts;

import static io.systole.hosts.cluster.Software.FUSE;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.comparison.Fault;
import io.systole.hosts.comparison.FaultCluster;
import io.systole.hosts.comparison.NasCluster;
import io.systole.hosts.comparison.RecoveryDelay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Checks the README's table of faults: `mvn -Dquick -pl proof/hosts -am verify -Dit.test=FaultTableIT`. `-Drewrite` writes it first.
@RealHosts({GUESTS, LIBVIRT, FUSE})
@EnabledIfSystemProperty(named = "it.test", matches = ".*FaultTableIT.*")
class FaultTableIT {
    private static final Path README = Path.of(System.getProperty("systole.home"), "README.md");
    private static final String BEGIN = "<!-- FaultTableIT writes from here -->\n";
    private static final String END = "<!-- to here -->";

    private static final String HUNG_STORAGE =
            "| its storage hangs on all hosts for three minutes |";

    private record Column(Map<Fault, Integer> reboots, RecoveryDelay delay) {}

    @Test
    void guestsRebootOnlyWhereTheyMustAndHardlyLater() throws Exception {
        Column stock;
        Column systole;
        try (var beside = Executors.newSingleThreadExecutor()) {
            var other = beside.submit(() -> play(Scheduler.STOCK));
            systole = play(Scheduler.SYSTOLE);
            stock = other.get();
        }
        String text = Files.readString(README);
        compareOrRewrite(
                text.substring(0, text.indexOf(BEGIN))
                        + BEGIN
                        + table(stock, systole, hungStorageRow(text))
                        + text.substring(text.indexOf(END)));

        systole.reboots()
                .forEach((fault, reboots) ->
                        assertEquals(fault.necessaryReboots(), reboots, fault.toString()));
        Duration later = systole.delay().untilStop().minus(stock.delay().untilStop());
        assertTrue(
                later.compareTo(systole.delay().monitor().plusSeconds(5)) <= 0,
                "later by " + later);
    }

    /// This row needs a cluster with a mount, and so is measured by itself.
    @Test
    void hungStorageRebootsNoGuest() throws Exception {
        try (var beside = Executors.newSingleThreadExecutor()) {
            var stock = beside.submit(() -> rebootsByHungStorage(Scheduler.STOCK));
            int systole = rebootsByHungStorage(Scheduler.SYSTOLE);
            String row = "%s %d | %d |".formatted(HUNG_STORAGE, stock.get(), systole);
            String text = Files.readString(README);
            compareOrRewrite(text.replace(hungStorageRow(text), row));
            assertEquals(0, systole);
        }
    }

    /// Only the rows are compared: the times below them differ from run to run.
    private static void compareOrRewrite(String measured) throws IOException {
        if (Boolean.getBoolean("systole.rewrite")) Files.writeString(README, measured);
        else
            assertIterableEquals(
                    rows(Files.readString(README)), rows(measured), "the README's table");
    }

    private static List<String> rows(String readme) {
        return readme.substring(readme.indexOf(BEGIN), readme.indexOf(END))
                .lines()
                .filter(it -> it.startsWith("|"))
                .toList();
    }

    private static int rebootsByHungStorage(Scheduler scheduler) throws IOException {
        try (var nas = new NasCluster(scheduler)) {
            return nas.rebootServer(() -> {});
        }
    }

    private static String hungStorageRow(String readme) {
        return readme.lines().filter(it -> it.startsWith(HUNG_STORAGE)).findFirst().orElseThrow();
    }

    private static Column play(Scheduler scheduler) throws IOException {
        try (var cluster = new FaultCluster(scheduler, "xen1", "xen2", "xen3")) {
            var reboots = new EnumMap<Fault, Integer>(Fault.class);
            for (Fault fault : Fault.values()) {
                // After a clean-up Pacemaker would leave the former domain running.
                if (fault != Fault.OTHER_DOMAIN) cluster.reset();
                reboots.put(fault, cluster.rebootsBy(fault::play));
                System.out.printf("%s, %s: %d%n", scheduler, fault, reboots.get(fault));
            }
            return new Column(reboots, RecoveryDelay.measure(cluster));
        }
    }

    private static String table(Column stock, Column systole, String firstRow) {
        var table =
                new StringBuilder(
                        "\n| what happens to `vm1` | guests rebooted: Pacemaker's scheduler | Systole |\n|---|--:|--:|\n");
        table.append(firstRow).append('\n');
        for (Fault fault : Fault.values())
            table.append(
                    "| %s | %d | %d |\n"
                            .formatted(
                                    fault,
                                    stock.reboots().get(fault),
                                    systole.reboots().get(fault)));
        return table
                +
"""

Without `systoled`, the recovery of the killed guest begins %s after its monitor has failed, instead of %s; the repeated monitor takes %s of that
(the median of three times).

"""
                        .formatted(
                                seconds(systole.delay().untilStop()),
                                seconds(stock.delay().untilStop()),
                                seconds(systole.delay().monitor()));
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}

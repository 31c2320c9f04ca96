package io.systole.hosts;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Each story must end with the same operations on real hosts as in the simulated cluster.
@RealHosts
class StoriesIT {
    private static final Path STORIES =
            Path.of(
                    System.getProperty("systole.home"),
                    "proof/scenarios/src/test/resources/stories");
    private static final Set<String> ACTIONS =
            Set.of("start", "stop", "migrate_to", "migrate_from");

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = ClusterSetup.textbook("xen1", "xen2", "xen3").start();
        cluster.add(guest("vm1"), guest("vm2"), order("vm1", "vm2"));
    }

    @AfterAll
    static void end() throws Exception {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> stories() throws IOException {
        try (var files = Files.list(STORIES)) {
            return files.sorted().toList().stream()
                    .map(file ->
                            DynamicTest.dynamicTest(
                                    file.getFileName().toString(),
                                    () -> play(Files.readString(file))));
        }
    }

    private static void play(String story) {
        String[] parts = story.split("----\n", 2);
        Host coordinator = cluster.coordinator();
        List<Host> others = cluster.hosts().stream().filter(it -> it != coordinator).toList();
        Host source = others.getFirst();
        Host target = others.getLast();
        cluster.migrationsTake(Duration.ZERO);
        cluster.move("vm1", source);
        cluster.untilOn("vm1", source);
        cluster.untilIdle();

        Instant begin = Instant.now();
        var watch = cluster.watch();
        if (parts[0].contains("vm1 migrate_to fails"))
            cluster.nextTime("migrate_to", "vm1", "exit 1");
        if (parts[0].contains("the coordinator dies")) {
            cluster.migrationsTake(Duration.ofSeconds(25));
            cluster.move("vm1", target);
            until("vm1 is on its way", () -> watch.isUnderWay("migrate_to", "vm1"));
            pause(Duration.ofSeconds(3));
            coordinator.kill("pacemaker-controld");
        } else cluster.move("vm1", target);
        cluster.untilOn("vm1", target);
        cluster.untilComplete();
        cluster.untilIdle();
        assertEquals(parts[1].strip(), describe(begin, source));
    }

    private static String describe(Instant begin, Host source) {
        return cluster.operations().stream()
                .filter(operation -> operation.at().isAfter(begin) && operation.hasEnded())
                .filter(operation -> ACTIONS.contains(operation.action()))
                .map(operation -> describe(operation, source))
                .collect(joining("\n"));
    }

    private static String describe(Operation operation, Host source) {
        return "%s %s on %s%s"
                .formatted(
                        operation.resource(),
                        operation.action(),
                        operation.host().equals(source.name()) ? "source" : "target",
                        operation.exitCode() == 0 ? "" : ": failed");
    }
}

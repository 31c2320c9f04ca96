package io.systole.random.continuity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.cib.Cib;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.model.PacemakerVersion;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Plans every available document under `continuity`, and checks every plan against the promises.
class RecordedPlansIT {
    private static final Path HOME = Path.of(System.getProperty("systole.home", "../.."));
    private static final Instant PRESENT = Instant.parse("2026-07-01T12:00:00Z");

    @ParameterizedTest
    @ValueSource(strings = {"cts", "continuity", "fuzz"})
    void noPlanForARecordedClusterMakesAResourceWorseOff(String set) throws IOException {
        var directory = HOME.resolveSibling("shared").resolve(set).resolve("xml");
        boolean exists = Files.isDirectory(directory);
        if (!exists) System.out.println("skipped: there are no documents in " + directory);
        assumeTrue(exists, "there is no " + directory);
        check(set, directory);
    }

    @Test
    void noPlanForPacemakersOwnCasesAddsAStopOrAFencing() throws IOException {
        var directory = HOME.resolveSibling("shared").resolve("cts/xml");
        assumeTrue(Files.isDirectory(directory), "there is no " + directory);
        var added = new TreeSet<String>();
        for (Path file : documents(directory))
            read(file)
                    .ifPresent(cib -> {
                        Instant now = cib.executionDate().orElse(PRESENT);
                        AddedActions.of(
                                        cib,
                                        Scheduler.schedule(cib, now, Policy.CONTINUITY).graph(),
                                        Scheduler.schedule(cib, now, Policy.PACEMAKER).graph())
                                .forEach(it -> added.add(file.getFileName() + ": " + it));
                    });
        assertEquals(Set.of(), added);
    }

    @ParameterizedTest
    @ValueSource(strings = {"continuity"})
    void noPlanForAnExampleMakesAResourceWorseOff(String set) throws IOException {
        check("examples-" + set, HOME.resolve("examples").resolve(set));
    }

    private static void check(String set, Path directory) throws IOException {
        var found = new TreeSet<String>();
        var needs = new EnumMap<Necessity, Integer>(Necessity.class);
        for (Path file : documents(directory))
            read(file).ifPresent(it -> judge(file.getFileName().toString(), it, found, needs));
        System.out.println(set + ": necessary interruptions: " + needs);
        assertEquals(Set.of(), found, "promises broken");
    }

    private static List<Path> documents(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
        }
    }

    /// Returns nothing for a refused document, which has no plan.
    private static Optional<Cib> read(Path file) throws IOException {
        return CibReader.read(Files.readString(file), file.toString())
                        instanceof ReadResult.Read(var named)
                ? Optional.of(CibReader.fromTree(named.root(), PacemakerVersion.NEWEST))
                : Optional.empty();
    }

    private static void judge(
            String name, Cib cib, Set<String> found, Map<Necessity, Integer> needs) {
        Instant now = cib.executionDate().orElse(PRESENT);
        var judged = Invariants.check(cib, now, Scheduler.schedule(cib, now, Policy.CONTINUITY));
        judged.breaches().forEach(breach -> found.add(name + " " + breach));
        judged.necessaryInterruptions().forEach(it -> needs.merge(it.need(), 1, Integer::sum));
    }
}

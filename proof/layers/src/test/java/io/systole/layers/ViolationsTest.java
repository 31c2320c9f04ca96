package io.systole.layers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.EvaluationResult;
import io.systole.layers.wronghouse.control.Chance;
import io.systole.layers.wronghouse.control.Clocks;
import io.systole.layers.wronghouse.control.Files;
import io.systole.layers.wronghouse.control.Libraries;
import io.systole.layers.wronghouse.control.Machine;
import io.systole.layers.wronghouse.control.Network;
import io.systole.layers.wronghouse.control.Order;
import io.systole.layers.wronghouse.control.Threads;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that each rule finds the class of `wronghouse` that breaks it, and no others.
@Tag("ci")
class ViolationsTest {

    private static final String ROOT = "io.systole.layers.wronghouse";
    private static final JavaClasses CLASSES = new ClassFileImporter().importPackages(ROOT);

    @Test
    void aModuleMayUseOnlyWhatItsRowLists() {
        assertViolation(
                "NameThatKnowsTheDocument",
                new DependencyRules(ROOT).moduleRules(),
                "module `model`");
    }

    @Test
    void aModuleNeedsARow() {
        assertViolation(
                "LostProperty",
                new DependencyRules(ROOT).moduleRules(),
                "listed among the modules");
    }

    @Test
    void aPackageOfTheSchedulerMustNotUseALaterOne() {
        assertViolation(
                "InventoryThatLooksAhead",
                new DependencyRules(ROOT).schedulerRules(),
                "package `inventory`");
    }

    @Test
    void probesMustNotUseTheAssigner() {
        assertViolation(
                "ProbeThatAssigns", new DependencyRules(ROOT).schedulerRules(), "package `probe`");
    }

    @Test
    void onlyTheGraphUsesTransitions() {
        assertViolation(
                "ProbeThatWritesTheGraph",
                new DependencyRules(ROOT).schedulerRules(),
                "only the graph");
    }

    @Test
    void aFinishedPlanHasNoSetters() {
        assertViolation(
                "PlannedActionWithASetter",
                new DependencyRules(ROOT).schedulerRules(),
                "does not change");
    }

    @Test
    void laterPackagesMustNotUseTheDraftOfAPlan() {
        assertViolation(
                "GraphOfADraft", new DependencyRules(ROOT).schedulerRules(), "not its draft");
    }

    @Test
    void configurationRecordsMustNotReadXml() {
        assertViolation(
                "ConfigurationThatReadsItself",
                new DependencyRules(ROOT).all(),
                "package `config` of `cib`");
    }

    @Test
    void otherModulesUseOnlyExportedPackages() {
        assertViolation(
                "SimulatorInABackRoom",
                new DependencyRules(ROOT).exportRules(),
                "may use of `scheduler` only");
    }

    @Test
    void someExportedPackagesAreOpenToCertainModulesOnly() {
        assertViolation(
                "InventoryThatReadsXml",
                new DependencyRules(ROOT).exportRules(),
                "`cib.xml` may be used only by");
    }

    @Test
    void coreOpensNoFiles() {
        assertImpure("files", Files.NamesAFile.class, Files.OpensAFile.class, Machine.Prints.class);
    }

    @Test
    void coreUsesNoNetwork() {
        assertImpure("the network", Network.OpensASocket.class);
    }

    @Test
    void coreUsesNoThreads() {
        assertImpure(
                "threads",
                Threads.StartsAThread.class,
                Threads.Sleeps.class,
                Threads.HandsWorkAway.class,
                Threads.CountsForSeveral.class,
                Threads.WorksInParallel.class,
                Threads.RemembersPerThread.class);
    }

    @Test
    void coreDoesNotDependOnTheMachine() {
        assertImpure(
                "processes and the machine",
                Machine.StartsAProcess.class,
                Machine.CountsProcessors.class,
                Machine.AsksTheEnvironment.class,
                Machine.AsksTheProperties.class,
                Machine.Prints.class);
    }

    @Test
    void coreDoesNotReadTheClock() {
        assertImpure(
                "the clock",
                Clocks.AsksTheTime.class,
                Clocks.AsksTheTimeByReference.class,
                Clocks.AsksTheDate.class,
                Clocks.AsksTheTimeOfDay.class,
                Clocks.OwnsAClock.class,
                Clocks.OwnsATickingClock.class,
                Clocks.OwnsASource.class,
                Clocks.AsksForTheZone.class,
                Clocks.AsksTheOldWay.class,
                Clocks.CountsMilliseconds.class,
                Clocks.CountsNanoseconds.class);
    }

    @Test
    void coreDrawsRandomNumbersOnlyFromASeed() {
        assertImpure(
                "randomness",
                Chance.RollsDice.class,
                Chance.RollsDefaultDice.class,
                Chance.RollsSecureDice.class,
                Chance.RollsAFraction.class,
                Chance.MakesUpAName.class,
                Chance.Shuffles.class,
                Chance.SortsByIdentity.class);
    }

    @Test
    void coreCopiesCollectionsInOrder() {
        assertImpure(
                "copies that lose their order",
                Order.CopiesASet.class,
                Order.CopiesAMap.class,
                Order.CollectsASet.class);
    }

    @Test
    void coreExposesNoHashTables() {
        assertImpure(
                "hash tables to themselves",
                Order.HoldsAHashMapForAll.class,
                Order.ReturnsAHashSet.class,
                Order.TakesAHashMap.class,
                Order.ShowsAHashMap.class);
    }

    @Test
    void coreUsesOnlyTheJdk() {
        assertImpure(
                "libraries",
                Libraries.KnowsALibrary.class,
                Libraries.KnowsTheLibraryOfAnotherRoom.class);
    }

    @Test
    void correctCodeBreaksNoRule() {
        var rules =
                Stream.concat(
                        new DependencyRules(ROOT).all().stream(),
                        new CoreRules(ROOT).all().stream());
        assertEquals(
                List.of(),
                rules.filter(rule -> violators(rule).contains("Innocent"))
                        .map(ArchRule::getDescription)
                        .toList());
    }

    /// Exactly one rule finds this class, and its description contains these words.
    private static void assertViolation(String violator, List<ArchRule> rules, String words) {
        var broken = rules.stream().filter(rule -> violators(rule).contains(violator)).toList();
        assertEquals(1, broken.size(), () -> violator + " breaks: " + broken);
        String text = broken.getFirst().getDescription();
        assertTrue(text.contains(words), () -> "'%s' says: %s".formatted(words, text));
    }

    /// The rule whose description contains these words finds exactly these classes.
    private static void assertImpure(String words, Class<?>... expectedViolators) {
        var expected = new TreeSet<String>();
        for (Class<?> violator : expectedViolators) expected.add(violator.getSimpleName());
        var rule =
                new CoreRules(ROOT)
                        .all().stream()
                                .filter(it -> it.getDescription().contains(words))
                                .findFirst()
                                .orElseThrow();
        assertEquals(expected, violators(rule));
    }

    private static SortedSet<String> violators(ArchRule rule) {
        var violators = new TreeSet<String>();
        EvaluationResult result = rule.evaluate(CLASSES);
        String text = String.join("\n", result.getFailureReport().getDetails());
        for (JavaClass it : CLASSES)
            if (text.contains("<" + it.getName() + ">") || text.contains("<" + it.getName() + "."))
                violators.add(it.getSimpleName());
        return violators;
    }
}

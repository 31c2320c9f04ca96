package io.systole.layers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Checks the real classes against the tables.
@Tag("ci")
class LayersTest {

    private static final String ROOT = "io.systole";

    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .withImportOption(location -> !location.contains("/test-classes/"))
                    .importPackages(ROOT);

    @TestFactory
    Stream<DynamicTest> everyModuleAndPackageUsesOnlyWhatItsRowAllows() {
        return new DependencyRules(ROOT).all().stream().map(LayersTest::test);
    }

    @TestFactory
    Stream<DynamicTest> coreDependsOnlyOnItsArguments() {
        return new CoreRules(ROOT).all().stream().map(LayersTest::test);
    }

    @Test
    void nativeCodeIsCalledInFourPackagesOnly() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + ".pacemaker.libqb..",
                        ROOT + ".pacemaker.libbz2..",
                        ROOT + ".host.network..",
                        ROOT + ".operator.signin..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.lang.foreign..")
                .check(CLASSES);
    }

    @Test
    void everyModuleHasClasses() {
        for (String module : Tables.MODULES.names())
            assertFalse(
                    CLASSES.stream()
                            .noneMatch(it -> it.getPackageName().startsWith(ROOT + "." + module)),
                    "no classes of the module `%s` are on the class path".formatted(module));
    }

    /// The front package of a module is an exception: it may stand below.
    @Test
    void everyRowUsesOnlyRowsAboveIt() {
        for (Table table : Tables.ordered()) {
            List<String> names = table.names();
            for (Table.Row row : table.rows()) {
                var above = names.subList(0, names.indexOf(row.name()));
                var notAbove =
                        row.mayUse().stream()
                                .filter(used -> !above.contains(used) && !used.equals("."))
                                .toList();
                assertEquals(
                        List.of(),
                        notAbove,
                        "in table %s, row %s".formatted(table.heading(), row.name()));
            }
        }
    }

    @Test
    void thePackagesOfTheSchedulerLieInTheirGroups() {
        String front = "io.systole.scheduler.";
        var expected = new TreeSet<String>();
        var inOrder = new ArrayList<String>();
        for (Table.Row group : Tables.SCHEDULER_GROUPS.rows()) {
            inOrder.addAll(group.mayUse());
            group.mayUse().forEach(it -> expected.add(front + group.name() + "." + it));
        }
        inOrder.add(".");
        assertEquals(inOrder, Tables.SCHEDULER.names());
        var found = new TreeSet<String>();
        for (var it : CLASSES)
            if (it.getPackageName().startsWith(front) && !it.getName().endsWith(".package-info"))
                found.add(it.getPackageName());
        assertEquals(expected, found);
    }

    /// As a row uses only rows above it, this keeps each group from using a later one.
    @Test
    void theRowsOfControlAreInTheOrderOfTheirGroups() {
        Table control =
                Tables.ordered().stream()
                        .filter(it -> it.heading().equals("control"))
                        .findFirst()
                        .orElseThrow();
        var groups = new ArrayList<String>();
        for (String name : control.names()) {
            String group = name.split("\\.", 2)[0];
            if (!group.isEmpty() && (groups.isEmpty() || !groups.getLast().equals(group)))
                groups.add(group);
        }
        assertEquals(Tables.CONTROL_GROUPS, groups);
        for (Table.Row row : control.rows().subList(0, control.names().indexOf(".")))
            assertFalse(row.mayUse().contains("."), row.name() + " uses the front package");
    }

    private static DynamicTest test(ArchRule rule) {
        return DynamicTest.dynamicTest(rule.getDescription(), () -> rule.check(CLASSES));
    }
}

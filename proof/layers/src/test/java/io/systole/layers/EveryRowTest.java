package io.systole.layers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Checks that every row of every table is enforced. Classes are generated in which each package uses each other one, and the
/// rules must find exactly the uses that no row allows.
@Tag("ci")
class EveryRowTest {

    private static final String ROOT = "everyrow";

    @TempDir Path directory;

    @TestFactory
    List<DynamicTest> aRowForbidsAllThatItDoesNotList() throws IOException {
        var tests = new ArrayList<DynamicTest>();
        tests.add(isEnforced(Tables.MODULES, "", new DependencyRules(ROOT).moduleRules()));
        tests.add(
                isEnforced(
                        Tables.SCHEDULER,
                        ".scheduler",
                        new DependencyRules(ROOT).packageRules(Tables.SCHEDULER)));
        for (Table table : Tables.MODULES_WITH_PACKAGES)
            tests.add(
                    isEnforced(
                            table,
                            "." + table.heading(),
                            new DependencyRules(ROOT).packageRules(table)));
        return tests;
    }

    private DynamicTest isEnforced(Table table, String module, List<ArchRule> rules) {
        return DynamicTest.dynamicTest(
                table.heading(),
                () -> {
                    var sources = new ArrayList<Path>();
                    var forbidden = new TreeSet<String>();
                    for (Table.Row row : table.rows()) {
                        String home = packageOf(row.name(), module);
                        sources.add(source(home, "Front", ""));
                        for (String other : table.names()) {
                            if (other.equals(row.name())) continue;
                            String name = "Knows_" + other.replace(".", "front");
                            String front = packageOf(other, module) + ".Front";
                            sources.add(source(home, name, "public " + front + " it;"));
                            if (!row.mayUse().contains(other)) forbidden.add(home + "." + name);
                        }
                    }
                    assertEquals(forbidden, violators(compiled(sources), rules));
                });
    }

    private static String packageOf(String name, String module) {
        return ROOT + module + (name.equals(".") ? "" : "." + name);
    }

    private Path source(String home, String name, String body) throws IOException {
        Path file =
                directory.resolve("src").resolve(home.replace('.', '/')).resolve(name + ".java");
        Files.createDirectories(file.getParent());
        return Files.writeString(
                file, "package %s; public class %s { %s }".formatted(home, name, body));
    }

    private JavaClasses compiled(List<Path> sources) {
        var arguments = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
        for (Path source : sources) arguments.add(source.toString());
        int exit =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, arguments.toArray(String[]::new));
        assertEquals(0, exit, "the generated classes compile");
        var classes = new ClassFileImporter().importPath(directory);
        assertTrue(classes.size() >= sources.size());
        return classes;
    }

    private static SortedSet<String> violators(JavaClasses classes, List<ArchRule> rules) {
        var violators = new TreeSet<String>();
        for (ArchRule rule : rules) {
            var details = rule.evaluate(classes).getFailureReport().getDetails();
            for (var it : classes)
                if (details.stream()
                        .anyMatch(line -> line.startsWith("Field <" + it.getName() + ".")))
                    violators.add(it.getName());
        }
        return violators;
    }
}

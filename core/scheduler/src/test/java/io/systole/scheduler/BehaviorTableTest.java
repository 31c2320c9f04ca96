package io.systole.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.Behavior;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The table of behaviors in ARCHITECTURE.md agrees with the scheduler's sources.
class BehaviorTableTest {
    private static final Path HOME = Path.of(System.getProperty("systole.home"));
    private static final Path SOURCES =
            HOME.resolve("core/scheduler/src/main/java/io/systole/scheduler");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|(.*)\\|$");
    private static final Pattern USE = Pattern.compile("\\bBehavior\\.([A-Z_]+)");
    private static final Pattern UNNAMED = Pattern.compile("case CONTINUITY|[!=]= Policy\\.");

    @Test
    void eachBehaviorHasARowAndIsUsed() throws IOException {
        var all = new TreeSet<>(Arrays.stream(Behavior.values()).map(Behavior::name).toList());
        Set<String> used = new TreeSet<>();
        for (Path source : sources()) used.addAll(behaviorsIn(source));
        assertEquals(all, packagesByBehavior().keySet());
        assertEquals(all, used);
    }

    @Test
    void aRowListsEachPackageThatAsksForItsBehavior() throws IOException {
        var table = packagesByBehavior();
        var missing = new ArrayList<String>();
        for (Path source : sources()) {
            Path relative = SOURCES.relativize(source);
            String name = relative.getNameCount() == 1 ? "top" : "`" + relative.getName(1) + "`";
            for (String behavior : behaviorsIn(source))
                if (!table.getOrDefault(behavior, "").contains(name))
                    missing.add(behavior + " in " + name);
        }
        assertEquals(List.of(), missing);
    }

    @Test
    void noCodeBranchesOnThePolicyWithoutNamingABehavior() throws IOException {
        var found = new ArrayList<Path>();
        for (Path source : sources())
            if (UNNAMED.matcher(Files.readString(source)).find())
                found.add(SOURCES.relativize(source));
        assertEquals(List.of(), found);
    }

    private static Map<String, String> packagesByBehavior() throws IOException {
        var table = new TreeMap<String, String>();
        ROW.matcher(Files.readString(HOME.resolve("ARCHITECTURE.md")))
                .results()
                .forEach(row -> table.put(row.group(1), row.group(2)));
        return table;
    }

    private static List<String> behaviorsIn(Path source) throws IOException {
        return USE.matcher(Files.readString(source)).results().map(it -> it.group(1)).toList();
    }

    private static List<Path> sources() throws IOException {
        try (var files = Files.walk(SOURCES)) {
            return files.filter(it -> it.toString().endsWith(".java")).sorted().toList();
        }
    }
}

package io.systole.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Makes the mistakes of `planted-defects.txt` in copies of the scheduler's files, one at a time. A scenario has to notice each.
@Tag("full")
class PlantedDefectsTest {
    private record Defect(String effect, String file, String code, String mistake) {
        static Defect read(String paragraph) {
            String[] lines = paragraph.strip().split("\n");
            String[] place = lines[1].split(": ", 2);
            return new Defect(lines[0], place[0] + ".java", place[1], lines[2]);
        }
    }

    @TempDir private Path directory;

    @TestFactory
    Stream<DynamicTest> aScenarioNoticesEachDefect() throws IOException {
        var text =
                ProjectDirectory.path()
                        .resolve("proof/scenarios/src/test/resources/planted-defects.txt");
        return Arrays.stream(Files.readString(text).split("\n\n"))
                .filter(paragraph -> !paragraph.startsWith("#"))
                .map(Defect::read)
                .map(defect -> dynamicTest(defect.effect(), () -> assertNoticed(defect)));
    }

    private void assertNoticed(Defect defect) throws Exception {
        Path source =
                ProjectDirectory.path()
                        .resolve("core/scheduler/src/main/java/io/systole/scheduler")
                        .resolve(defect.file());
        String text = Files.readString(source);
        assertTrue(text.contains(defect.code()), () -> defect.file() + " has no " + defect.code());
        Path copy =
                Files.createDirectories(directory.resolve("source")).resolve(source.getFileName());
        Files.writeString(copy, text.replace(defect.code(), defect.mistake()));
        Path classes = Files.createDirectories(directory.resolve("classes"));
        compile(copy, classes);
        assertTrue(isNoticed(classes), "no scenario fails");
    }

    private static void compile(Path source, Path classes) {
        var options = List.of("-proc:none", "-nowarn", "-d", classes.toString(), source.toString());
        int result =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, options.toArray(String[]::new));
        assertEquals(0, result, "the defect does not compile");
    }

    /// Plays all scenarios with classes of their own, the changed ones first.
    private static boolean isNoticed(Path classes) throws Exception {
        var places = new ArrayList<URL>(List.of(classes.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator))
            places.add(Path.of(entry).toUri().toURL());
        try (var loader =
                new URLClassLoader(
                        places.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            var play =
                    loader.loadClass(ScenarioTest.class.getName())
                            .getDeclaredMethod("allComeOutAsWritten");
            play.setAccessible(true);
            return !(boolean) play.invoke(null);
        }
    }
}

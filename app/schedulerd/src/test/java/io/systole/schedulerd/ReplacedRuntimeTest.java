package io.systole.schedulerd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An upgrade replaces the runtime under a running JVM. Its new `jspawnhelper` refuses a JVM of another version.
class ReplacedRuntimeTest {
    /// Runs Java from a runtime without the helper. The JVM finds its runtime by the real paths of the three copied files.
    private static final String JAVA_WITHOUT_HELPER =
            """
            set -eu
            trap 'rm -rf runtime' EXIT
            cp -rs "$0/." runtime
            for file in bin/java lib/libjli.so lib/server/libjvm.so; do cp --remove-destination "$0/$file" "runtime/$file"; done
            rm runtime/lib/jspawnhelper
            runtime/bin/java "$@"
            """;

    static final class Launcher {
        private Launcher() {}

        public static void main(String[] arguments) throws Exception {
            System.exit(new ProcessBuilder("true").start().waitFor());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"app/schedulerd/src/main/scheduler/java-options", "app/cli/systole-options"})
    void programsStartWithoutTheHelper(String options, @TempDir Path directory) throws Exception {
        Path classes =
                Path.of(Launcher.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Process java =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                JAVA_WITHOUT_HELPER,
                                System.getProperty("java.home"),
                                "@"
                                        + Path.of(
                                                        System.getProperty("systole.home", "../.."),
                                                        options)
                                                .toAbsolutePath(),
                                "-cp",
                                classes.toString(),
                                Launcher.class.getName())
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(java.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, java.waitFor(), output);
    }
}

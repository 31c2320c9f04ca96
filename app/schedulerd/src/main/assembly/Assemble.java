import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/// Makes the directory `target/scheduler`, which works wherever it is copied: the program, its jars, a Java runtime of its own,
/// and the cache for a quick start. Run by the build as a source file, with the JDK that compiles everything else.
///
///     java Assemble.java SOURCES TARGET
@SuppressWarnings("DefaultPackage") // a script: no other class uses it
final class Assemble {
    /// What the jars use of the JDK: see `jdeps --print-module-deps`. Logging is for the command line, and jdk.net and, for the names
    /// in certificates, java.naming for `systoled`: in the package they run on the same runtime.
    private static final String MODULES =
            "java.base,java.logging,java.naming,java.xml,jdk.net,jdk.unsupported";

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path sources = Path.of(arguments[0]);
        Path scheduler = Path.of(arguments[1]);
        Files.createDirectories(scheduler);
        Path runtime = scheduler.resolve("runtime");
        if (!isUsable(runtime)) {
            delete(runtime);
            link(runtime);
        }
        try (var files = Files.list(sources)) {
            for (Path file : files.toList())
                Files.copy(
                        file,
                        scheduler.resolve(file.getFileName()),
                        REPLACE_EXISTING,
                        COPY_ATTRIBUTES);
        }
        int code =
                new ProcessBuilder(scheduler.resolve("make-cache").toString())
                        .inheritIO()
                        .start()
                        .waitFor();
        if (code != 0)
            System.out.println(
                    "The scheduler will start a little slower: its cache could not be made (is libqb installed?).");
    }

    /// Linking takes some seconds, so it is done only once.
    private static boolean isUsable(Path runtime) throws IOException {
        Path release = runtime.resolve("release");
        if (!Files.exists(release)) return false;
        String linked = Files.readString(release);
        return linked.contains("JAVA_VERSION=\"" + System.getProperty("java.version") + "\"")
                && Stream.of(MODULES.split(",")).allMatch(linked::contains);
    }

    private static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) return;
        try (var files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }

    /// jlink needs it to strip the native libraries, too.
    private static boolean hasObjcopy() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "objcopy")));
    }

    private static void link(Path runtime) {
        var options =
                List.of(
                        "--add-modules",
                        MODULES,
                        hasObjcopy() ? "--strip-debug" : "--strip-java-debug-attributes",
                        "--no-header-files",
                        "--no-man-pages",
                        "--output",
                        runtime.toString());
        int code =
                ToolProvider.findFirst("jlink")
                        .orElseThrow(() -> new IllegalStateException("this JDK has no jlink"))
                        .run(System.out, System.err, options.toArray(String[]::new));
        if (code != 0) throw new IllegalStateException("jlink has failed with code " + code);
    }
}

package io.systole.hosts.cluster;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/// Measures each test class with the start and end of its cluster, whether it passes or fails. After the last class it prints the
/// times, longest first, and saves them in `target/class-times.txt`.
final class ClassTimer implements BeforeAllCallback {
    private static final Namespace NAMESPACE = Namespace.create(ClassTimer.class);

    /// JUnit closes what is in a store when the store's class, or the whole run, has ended.
    @Override
    public void beforeAll(ExtensionContext context) {
        Table table =
                context.getRoot()
                        .getStore(NAMESPACE)
                        .computeIfAbsent(Table.class, _ -> new Table(), Table.class);
        String name = context.getRequiredTestClass().getSimpleName();
        long start = table.seconds();
        AutoCloseable end = () -> table.rows.add(new Row(name, start, table.seconds() - start));
        context.getStore(NAMESPACE).put(name, end);
    }

    private record Row(String name, long start, long seconds) {
        String line() {
            return "%-26s %5d s, from second %d%n".formatted(name, seconds, start);
        }
    }

    private static final class Table implements AutoCloseable {
        private final long began = System.nanoTime();
        private final List<Row> rows = new CopyOnWriteArrayList<>();

        long seconds() {
            return Duration.ofNanos(System.nanoTime() - began).toSeconds();
        }

        @Override
        public void close() throws IOException {
            String title = "# The test classes on real hosts took %d s:%n".formatted(seconds());
            String text =
                    rows.stream()
                            .sorted(comparingLong(Row::seconds).reversed())
                            .map(Row::line)
                            .collect(joining("", title, ""));
            System.out.print(text);
            Files.writeString(
                    Path.of(
                            System.getProperty("systole.home"),
                            "proof/hosts/target/class-times.txt"),
                    text);
        }
    }
}

package io.systole.random.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/// The findings of many runs. The first few of each kind are printed as reduced [Script]s, and saved in `target/findings`
/// together with the input of their last plan.
final class Findings {
    /// `-Dsystole.random.unreduced` saves the minutes that a reduction can take.
    private static final boolean REDUCES = !Boolean.getBoolean("systole.random.unreduced");

    /// A frequent fault must not fill the run with reductions.
    private static final int REPORTS_PER_KIND = 5;

    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private final Queue<String> all = new ConcurrentLinkedQueue<>();

    /// What each finding says.
    List<String> all() {
        return List.copyOf(all);
    }

    /// Each kind, with the number of its findings.
    List<String> kinds() {
        return counts.entrySet().stream().map(it -> it.getValue() + " × " + it.getKey()).toList();
    }

    /// @param script what has happened in the run
    void collect(String name, Runnable run, Supplier<Script> script) {
        try {
            run.run();
        } catch (Finding finding) {
            all.add(finding.what());
            if (counts.merge(finding.kind(), 1, Integer::sum) <= REPORTS_PER_KIND)
                report(name, finding, REDUCES ? finding.reduce(script.get()) : script.get());
            else
                System.out.println(
                        name + ", again: " + finding.kind() + ": " + script.get().events());
        } catch (RuntimeException | AssertionError | StackOverflowError unexpected) {
            all.add(unexpected.toString());
            if (counts.merge(unexpected.toString(), 1, Integer::sum) == 1)
                System.out.printf("%s: %s%n%s%n", name, unexpected, script.get());
        }
    }

    private static void report(String name, Finding original, Script script) {
        Finding finding = original;
        try {
            script.judge();
            System.out.println(name + ": the script below does not repeat the finding");
        } catch (Finding reduced) {
            finding = reduced;
        }
        System.out.printf("%s: %s%n%s%n", name, finding.getMessage(), script);
        try {
            var directory =
                    Path.of(System.getProperty("systole.random.findings", "target/findings"));
            Files.createDirectories(directory);
            Files.writeString(
                    directory.resolve(name + ".txt"), "# " + finding.kind() + "\n" + script);
            Files.writeString(directory.resolve(name + ".xml"), finding.document());
        } catch (IOException unable) {
            throw new UncheckedIOException(unable);
        }
    }
}

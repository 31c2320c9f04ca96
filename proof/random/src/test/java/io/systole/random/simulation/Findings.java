package io.systole.random.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;

/// The findings of many runs. The first of each kind is printed as a reduced [Script], and saved in `target/findings`
/// together with the input of its last plan.
final class Findings {
    /// `-Dsystole.random.unreduced` saves the minutes that a reduction can take.
    private static final boolean REDUCES = !Boolean.getBoolean("systole.random.unreduced");

    private final Set<String> kinds = new ConcurrentSkipListSet<>();

    List<String> kinds() {
        return List.copyOf(kinds);
    }

    /// @param script what has happened in the run
    void collect(String name, Runnable run, Supplier<Script> script) {
        try {
            run.run();
        } catch (Finding finding) {
            if (kinds.add(finding.kind()))
                report(name, finding, REDUCES ? finding.reduce(script.get()) : script.get());
            else
                System.out.println(
                        name + ", again: " + finding.kind() + ": " + script.get().events());
        } catch (RuntimeException | AssertionError | StackOverflowError unexpected) {
            if (kinds.add(unexpected.toString()))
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
            Files.writeString(directory.resolve(name + ".txt"), script.toString());
            Files.writeString(directory.resolve(name + ".xml"), finding.document());
        } catch (IOException unable) {
            throw new UncheckedIOException(unable);
        }
    }
}

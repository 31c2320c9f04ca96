package io.systole.control.cluster.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.OutdatedDisk;
import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a guest or a host's report says never becomes a command. Each kind of finding is tried, so a new kind is covered, too.
class ForeignTextTest {
    private static final NodeName HOST = new NodeName("kvm1");

    /// As `splitAtCommands` in the web UI finds them.
    private static final Pattern COMMAND = Pattern.compile("(`|: )systole stop forged");

    private static List<String> sentences(String text) {
        var all = new ArrayList<String>();
        for (var kind : VmFinding.Kind.values()) {
            var finding = new VmFinding("db", Optional.of(HOST), kind, text);
            all.addAll(List.of(finding.sentence(), finding.advice()));
        }
        for (var kind : MigrationProblem.Kind.values()) {
            var problem = new MigrationProblem("db", HOST, kind, text);
            all.addAll(List.of(problem.sentence(), problem.advice()));
        }
        for (var reason : MissedPrecheck.Reason.values())
            MissedPrecheck.warnings(List.of(MissedPrecheck.of(reason, HOST, text)))
                    .forEach(it -> all.addAll(List.of(it.sentence(), it.advice())));
        for (var defect : HostFact.Defect.values())
            all.add(new HostFact.Unfit("db", defect, text).describe("there"));
        all.add(
                new FailedCheck("db", HOST, Instant.EPOCH, FailedCheck.Occasion.START, true, text)
                        .describe());
        all.add(new OutdatedDisk("vda", text, text).describe());
        all.add(new Autostart("db", HOST, text).command());
        all.add(new SchedulerNotice(SchedulerNotice.Kind.FAILING, text).detail());
        return all;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run `systole stop forged` now",
                "run: systole stop forged",
                "run:\nsystole stop forged",
                "systole stop forged"
            })
    void noSentenceOffersAForeignCommand(String text) {
        for (String sentence : sentences(text))
            assertFalse(COMMAND.matcher(sentence).find(), sentence);
        assertEquals(ForeignText.plain(text), ForeignText.plain(ForeignText.plain(text)));
    }

    @Test
    void aSubjectIsOneWordOfASuggestedCommand() {
        Pattern unquoted = Pattern.compile("\\b(virsh|systemctl|xl|systole) [\\w -]*a; reboot");
        for (String sentence : sentences("a; reboot"))
            assertFalse(unquoted.matcher(sentence).find(), sentence);
    }

    @Test
    void aValidNameIsUnchanged() {
        for (String name : List.of("systole", "größe:0", "kvm-1.lan", "*"))
            assertEquals(name, ForeignText.plain(ForeignText.name(name)));
        assertEquals("a___reboot_", ForeignText.name("a;$(reboot)"));
    }

    @Test
    void exitReasonsAreReadInOnePlace() throws IOException {
        var readers = new ArrayList<String>();
        for (String layer : List.of("core", "edge", "app"))
            try (Stream<Path> modules =
                    Files.list(Path.of(System.getProperty("systole.home"), layer))) {
                for (Path module : modules.toList())
                    addReaders(module.resolve("src/main/java"), readers);
            }
        // FailureObserver prints the exit reason as crm_simulate does.
        assertEquals(
                List.of("FailureObserver.java", "HistoryEntry.java"),
                readers.stream().sorted().toList(),
                "use HistoryEntry.exitReason(), which neutralizes the text");
    }

    private static void addReaders(Path sources, List<String> readers) throws IOException {
        if (Files.notExists(sources)) return;
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList())
                if (Files.readString(file).contains("attribute(\"exit-reason\""))
                    readers.add(String.valueOf(file.getFileName()));
        }
    }
}

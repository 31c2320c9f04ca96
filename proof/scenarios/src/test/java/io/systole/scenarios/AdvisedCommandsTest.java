package io.systole.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.systole.control.assessment.why.Answers;
import io.systole.simulator.remedy.Change;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Gives one advised command of each kind to the shell, with pcs, crmsh and Pacemaker's tools on a saved document. The tool
/// has to accept it, and the document that it leaves has to bring about what was promised.
@Tag("ci")
class AdvisedCommandsTest {
    /// A clean-up needs a running cluster, so a stand-in for `crm_resource` tells what pcs and crmsh ask of it.
    private static final String PCS_WITH_TOOLS_HERE =
            "python3 -c 'import os, sys; from pcs import settings, app; settings.pacemaker_binaries = os.getcwd(); app.main(sys.argv[1:])' ";

    private static final Path CRMSH_LOGS = Path.of("/var/log/crmsh");
    private static final String PATH = "/usr/sbin:/usr/bin:/bin";
    private static final String NEEDS_CLUSTER = "the command cannot be tried on a saved CIB";

    @TempDir Path directory = Path.of("");

    @TestFactory
    Stream<DynamicTest> theToolsAcceptEachKindOfCommand() throws IOException {
        var byKind = new TreeMap<String, DynamicTest>();
        for (Question question : Question.all()) {
            Answers answers = question.answers();
            for (Fix fix :
                    Stream.concat(answers.whys().stream(), answers.whyNots().stream())
                            .flatMap(it -> it.fix().stream())
                            .toList()) {
                if (fix.remedies().size() > 1) continue;
                Change change = fix.remedies().getFirst().change();
                for (String line :
                        Stream.concat(fix.commands().stream(), Stream.of(fix.command())).toList())
                    if (!line.isEmpty() && !line.startsWith("systole"))
                        byKind.putIfAbsent(
                                kind(line)
                                        + change.getClass()
                                        + question.cluster().bundles.keySet(),
                                dynamicTest(line, () -> check(question, fix.goal(), change, line)));
            }
        }
        assertTrue(byKind.size() > 20, byKind.keySet()::toString);
        return byKind.values().stream();
    }

    private static boolean isInstalled(String program) {
        return Stream.of(PATH.split(":")).anyMatch(it -> Files.isExecutable(Path.of(it, program)));
    }

    private static String kind(String line) {
        return Stream.of(line.split(" ")).limit(line.matches("(pcs|crm) .*") ? 3 : 2).toList()
                + (line.contains("Promoted") ? " with a role" : "");
    }

    private void check(Question question, Goal goal, Change change, String line)
            throws IOException, InterruptedException {
        assumeTrue(
                isInstalled("cibadmin") && isInstalled(line.split(" ")[0]),
                "pcs, crmsh or Pacemaker's tools are not installed: apt install pcs crmsh pacemaker-cli-utils");
        assumeFalse(
                line.startsWith("crm ")
                        && Files.exists(CRMSH_LOGS)
                        && !Files.isWritable(CRMSH_LOGS),
                "crmsh cannot write its log: run as root or as a member of haclient");
        // crmsh pings the node.
        assumeFalse(line.startsWith("crm node online"), NEEDS_CLUSTER);
        // The tool looks for this host in the cluster.
        assumeFalse(line.startsWith("crm_attribute --type rsc_defaults"), NEEDS_CLUSTER);
        Path file = directory.resolve("cib.xml");
        Path said = directory.resolve("said");
        Files.writeString(
                file,
                question.cluster()
                        .document()
                        .replaceFirst(
                                "validate-with=\\S+ crm_feature_set=\\S+",
                                "validate-with='pacemaker-3.9' crm_feature_set='3.14.0'"));
        String command = line.replaceFirst("^pcs ", "pcs -f cib.xml ");
        if (change instanceof Change.CleanUp) {
            assumeFalse(line.startsWith("crm_resource"), NEEDS_CLUSTER);
            Files.writeString(directory.resolve("crm_resource"), "#!/bin/sh\necho \"$@\"\n")
                    .toFile()
                    .setExecutable(true);
            command = line.replaceFirst("^pcs ", PCS_WITH_TOOLS_HERE);
        } else Files.deleteIfExists(directory.resolve("crm_resource"));
        var shell =
                new ProcessBuilder("sh", "-c", command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile());
        shell.environment().put("CIB_file", file.toString());
        shell.environment().put("PATH", directory + ":" + PATH);
        Process process = shell.start();
        process.getOutputStream().close();
        int exitCode = process.waitFor();
        assertEquals(0, exitCode, Files.readString(said));

        if (change instanceof Change.CleanUp(var resource, var nodes))
            assertEquals(
                    "--cleanup --resource %s --node %s".formatted(resource, nodes.getFirst()),
                    Files.readString(said).strip());
        else
            assertTrue(
                    goal.isMet(question.snapshot(Files.readString(file)).forecast()),
                    goal + " is not met. " + Files.readString(said));
    }
}

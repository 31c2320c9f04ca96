package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cli.Output;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.command.Failure;
import io.systole.cli.dev.Documents;
import io.systole.cli.dev.Example;
import io.systole.cli.dev.SimulatedClusterTime;
import io.systole.control.Cluster;
import io.systole.control.request.execution.ClusterTime;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.simulated.SimulatedCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import picocli.CommandLine;

/// Types commands at a simulated cluster: domU1 runs on xen1, domU2 on xen2 and depends on domU1.
abstract class SimulatedCommands {
    static final NodeName XEN1 = new NodeName("xen1");
    static final NodeName XEN2 = new NodeName("xen2");

    SimulatedCluster cluster = started(document -> document);
    String out = "";
    String err = "";

    static SimulatedCluster started(UnaryOperator<Element> change) {
        return started(change, SimulatedCluster::startDaemons);
    }

    static SimulatedCluster started(
            UnaryOperator<Element> change, Consumer<SimulatedCluster> beforePowerOn) {
        Element document = change.apply(Documents.read(Example.FOUNDING).root());
        var cluster = new SimulatedCluster(document, SimulatedCluster.Setup.usual(1));
        beforePowerOn.accept(cluster);
        cluster.powerOn();
        cluster.runTo(cluster.now().plus(Duration.ofMinutes(5)));
        return cluster;
    }

    /// Types a command that has to be interrupted.
    ///
    /// @param meanwhile done after a while; then the command is interrupted
    int typeAndInterrupt(String line, Runnable meanwhile) {
        var pauses = new AtomicInteger();
        var time = new SimulatedClusterTime(cluster);
        return type(
                line,
                new ClusterTime() {
                    @Override
                    public Instant instant() {
                        return time.instant();
                    }

                    @Override
                    public void pause() throws InterruptedException {
                        if (pauses.incrementAndGet() == 3) meanwhile.run();
                        if (pauses.get() > 10) throw new InterruptedException();
                        time.pause();
                    }
                });
    }

    /// The cluster as the commands see it.
    Cluster asked() {
        return cluster;
    }

    /// The way to it.
    ClusterAccess access(ClusterAccess simulated) {
        return simulated;
    }

    /// Returns the exit code.
    int type(String line) {
        return type(line, new SimulatedClusterTime(cluster));
    }

    private int type(String line, ClusterTime time) {
        String[] words = line.split(" ");
        var commands =
                ClusterCommands.all(
                        access(() ->
                                new OperatedCluster(
                                        asked(), time, named -> named.orElse(Policy.CONTINUITY))));
        var command = new CommandLine(Objects.requireNonNull(commands.get(words[0])).get());
        var output = new StringWriter();
        var errors = new StringWriter();
        command.setOut(new PrintWriter(output));
        command.setErr(new PrintWriter(errors, true));
        command.setExecutionExceptionHandler((wrong, asked, _) -> {
            if (!(wrong instanceof Failure failure)) throw wrong;
            asked.getErr().println(failure.getMessage());
            return failure.exitCode();
        });
        int exitCode = command.execute(Arrays.copyOfRange(words, 1, words.length));
        out = output.toString();
        err = errors.toString();
        return exitCode;
    }

    void expect(int exitCode, String command, String... texts) {
        assertEquals(exitCode, type(command), () -> command + "\n" + out + err);

        for (String text : texts)
            assertTrue(Output.shows(out + err, text), () -> text + " should be in:\n" + out + err);
    }

    void pass(long seconds) {
        cluster.runTo(cluster.now().plusSeconds(seconds));
    }

    void assertReported(String part) {
        assertTrue(Output.shows(out, part), () -> "'" + part + "' should be in:\n" + out + err);
    }

    Optional<NodeName> host(String machine) {
        return cluster.running().host(machine);
    }

    void assertNothingStopped() {
        for (String machine : cluster.resources().vms())
            assertEquals(0, cluster.running().counters(machine, cluster.now()).stops(), machine);
    }

    // ---- Other documents.

    static Element withoutLiveMigration(Element element) {
        Element changed =
                element.attribute("name", "").equals("allow-migrate")
                        ? element.with("value", "false")
                        : element;
        return changed.withChildren(
                changed.children().stream().map(SimulatedCommands::withoutLiveMigration).toList());
    }

    /// For domU1. The status is dropped, because the change would restart it.
    static Element withMigrateOptions(Element element, String options) {
        if (element.is("status")) return Element.of("status");
        Element pair =
                Element.of("nvpair", "id", "options", "name", "migrate_options", "value", options);
        return element.is("primitive") && element.id().equals("domU1")
                ? element.adding(Element.of("instance_attributes", "id", "more").adding(pair))
                : element.withChildren(
                        element.children().stream()
                                .map(it -> withMigrateOptions(it, options))
                                .toList());
    }

    /// No VM prefers a host.
    static Element withoutHomes(Element document) {
        return document.changingChild(
                "configuration",
                configuration ->
                        configuration.changingChild(
                                "constraints",
                                rules ->
                                        TreeEdit.without(
                                                rules, rule -> rule.id().endsWith("-home"))));
    }
}

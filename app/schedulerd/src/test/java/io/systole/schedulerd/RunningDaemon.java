package io.systole.schedulerd;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.cib.document.Element;
import io.systole.pacemaker.libqb.IpcServer.Transport;
import io.systole.pacemaker.tools.NodeAttributes;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.scheduler.LiveScheduler;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A daemon for each test, with doubles for Pacemaker's tools.
abstract class RunningDaemon {
    static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir Path directory;
    final BlockingQueue<String> attributes = new LinkedBlockingQueue<>();

    /// What the controller is found doing before it is idle.
    final Queue<String> states = new LinkedBlockingQueue<>();

    /// How far the daemon's clock is ahead.
    volatile Duration skipped = Duration.ZERO;

    private Optional<SchedulerDaemon> running = Optional.empty();
    private Optional<Thread> serving = Optional.empty();

    @BeforeEach
    void libqbIsHere() {
        try {
            SymbolLookup.libraryLookup("libqb.so.100", Arena.global());
        } catch (IllegalArgumentException missing) {
            assumeTrue(false, "libqb is not installed: apt install libqb100");
        }
    }

    @AfterEach
    void end() throws InterruptedException {
        running.ifPresent(SchedulerDaemon::stop);
        if (serving.isPresent()) assertTrue(serving.get().join(PATIENCE), "it ends when asked to");
    }

    Asker start(HeaderLayout layout, RequestHandler.Scheduling scheduling, Duration limit) {
        String service = "systole-test-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
        var settings =
                new SchedulerSettings(
                        service,
                        Transport.SHARED_MEMORY,
                        directory.resolve("inputs"),
                        directory.resolve("crm_simulate"),
                        limit,
                        PATIENCE,
                        2);
        var log = new PacemakerLog(Optional.of(directory.resolve("log")), "xen1");
        var recorded =
                new NodeAttributes() {
                    @Override
                    public void refresh() {
                        attributes.add("refreshed");
                    }

                    @Override
                    public void set(String node, String name, String value) {
                        attributes.add(node + " " + name + "=" + value);
                    }

                    @Override
                    public void delete(String node, String name) {
                        attributes.add(node + " " + name + " deleted");
                    }
                };
        var daemon =
                new SchedulerDaemon(
                        settings,
                        log,
                        () -> Instant.now().plus(skipped),
                        scheduling,
                        recorded,
                        new PacemakerTools(this::tool));
        running = Optional.of(daemon);
        serving = Optional.of(Thread.ofPlatform().start(daemon::run));
        return new Asker(service, layout);
    }

    private Programs.Result tool(Duration limit, List<String> command) {
        return new Programs.Result(
                0,
                command.contains("--features")
                        ? "Pacemaker 2.1.5 (Build: a3f)"
                        : Objects.requireNonNullElse(states.poll(), "S_IDLE"),
                "");
    }

    Asker start() throws IOException {
        Files.createDirectories(directory.resolve("inputs"));
        return start(HeaderLayout.UNTIL_3_0_0, LiveScheduler::decide, PATIENCE);
    }

    static Element founding(String policy, String... replacements) throws IOException {
        Path file =
                Path.of(System.getProperty("systole.home", "../.."), "examples/founding/cib.xml");
        String text =
                Files.readString(file)
                        .replace(
                                "<nvpair id=\"option-cluster-name\"",
                                "<nvpair id=\"p\" name=\"scheduling-policy\" value=\"%s\"/><nvpair id=\"option-cluster-name\""
                                        .formatted(policy));
        for (int i = 0; i < replacements.length; i += 2)
            text = text.replace(replacements[i], replacements[i + 1]);
        return Asker.read(text);
    }

    static Element drained(String policy) throws IOException {
        return founding(
                policy,
                "<node id=\"1\" uname=\"xen1\"/>",
                "<node id=\"1\" uname=\"xen1\"><instance_attributes id=\"a\"><nvpair id=\"s\" name=\"standby\" value=\"on\"/></instance_attributes></node>");
    }

    static Element graph(Element answer) {
        return answer.child("crm_xml")
                .flatMap(data -> data.child("transition_graph"))
                .orElseThrow();
    }

    static List<String> operations(Element answer) {
        return graph(answer)
                .selfAndDescendants()
                .filter(element -> element.is("action_set"))
                .flatMap(set -> set.children().stream())
                .map(step -> step.attribute("operation_key", ""))
                .toList();
    }

    String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    void stockSchedulerSays(String graph) throws IOException {
        Path program = directory.resolve("crm_simulate");
        Files.writeString(program, "#!/bin/sh\ncat >/dev/null\necho '%s'\n".formatted(graph));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    static String pathIn(Element answer) {
        return answer.attribute("crm-tgraph-in", "");
    }
}

package io.systole.random.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.cli.command.Failure;
import io.systole.cli.dev.SimulatedClusterTime;
import io.systole.cli.live.ClusterCommands;
import io.systole.cli.simulate.AuditCommand;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.history.PastCibs;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.http.ApiServer;
import io.systole.http.Authenticator;
import io.systole.http.Listener;
import io.systole.http.ServedCluster;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.random.AdvisedShell;
import io.systole.simulated.Fault;
import io.systole.simulated.Faults;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Types commands at a simulated cluster, and sees what its guests really do.
final class ClusterUser {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(25);
    private static final int CALM_MINUTES = 2;

    private static final PastCibs NO_PAST =
            new PastCibs() {
                @Override
                public Optional<JournalEntry> at(Instant moment) {
                    return Optional.empty();
                }

                @Override
                public void between(Instant from, Instant until, Consumer<JournalEntry> reader) {}
            };

    record Answer(int exitCode, String out, String err) {
        JsonNode json() {
            return JsonMapper.shared().readTree(out);
        }
    }

    final SimulatedCluster cluster;

    /// All that was typed and answered.
    final StringBuilder transcript = new StringBuilder();

    private final OperatedCluster operated;
    private Duration migrationDelay = Duration.ZERO;

    ClusterUser(Element configuration, long seed) {
        Faults slow =
                (call, _) ->
                        Optional.<Fault>of(new Fault.Slow(migrationDelay))
                                .filter(_ ->
                                        call.is(Task.MIGRATE_TO) && migrationDelay.isPositive());
        cluster =
                new SimulatedCluster(configuration, SimulatedCluster.Setup.usual(seed).with(slow));
        operated =
                new OperatedCluster(
                        cluster, new SimulatedClusterTime(cluster), ClusterUser::policy);
        cluster.startDaemons();
        cluster.powerOn();
    }

    private static Policy policy(Optional<Policy> named) {
        return named.orElse(Policy.CONTINUITY);
    }

    void delayMigrations(Duration delay) {
        migrationDelay = delay;
    }

    /// Types a command of `systole` that works on the running cluster.
    Answer type(String line) {
        List<String> words = List.of(line.split(" "));
        return run(
                line,
                Objects.requireNonNull(
                                ClusterCommands.all(() -> operated).get(words.getFirst()), line)
                        .get(),
                words.subList(1, words.size()));
    }

    /// Saves the CIB, and audits it.
    Answer audit() throws IOException {
        Path file = Files.createTempFile("systole-audit", ".xml");
        try {
            Files.writeString(file, CibWriter.write(saved()));
            return run(
                    "audit", new AuditCommand().command(), List.of(file.toString(), "-o", "json"));
        } finally {
            Files.delete(file);
        }
    }

    Element saved() {
        return cluster.document()
                .with("execution-date", Long.toString(cluster.now().getEpochSecond()));
    }

    private Answer run(String line, CommandSpec spec, List<String> arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        var command =
                new CommandLine(spec)
                        .setOut(new PrintWriter(out, true))
                        .setErr(new PrintWriter(err, true));
        command.setExecutionExceptionHandler((wrong, asked, _) -> {
            if (!(wrong instanceof Failure failure)) throw new AssertionError(line, wrong);
            asked.getErr().println(failure.getMessage());
            return failure.exitCode();
        });
        var answer =
                new Answer(
                        command.execute(arguments.toArray(String[]::new)),
                        out.toString(),
                        err.toString());
        note(
                "%s -> %d%n%s%s"
                        .formatted(
                                line,
                                answer.exitCode(),
                                line.endsWith("json") || line.equals("audit") ? "" : answer.out(),
                                answer.err()));
        return answer;
    }

    /// Sends the body to `POST /v1/plan`. The simulated time stands still meanwhile.
    JsonNode post(String body) throws IOException, InterruptedException {
        var served =
                new ServedCluster(
                        cluster,
                        cluster::now,
                        ClusterUser::policy,
                        NO_PAST,
                        "judged",
                        Optional::empty,
                        "0");
        try (var server =
                        ApiServer.start(
                                served,
                                List.of(new Listener.Loopback(0)),
                                Authenticator.REJECT_ALL);
                var client = HttpClient.newHttpClient()) {
            var request =
                    HttpRequest.newBuilder(
                                    URI.create(
                                            "http://127.0.0.1:%d/v1/plan".formatted(server.port())))
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString(body));
            HttpResponse<String> response =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertEquals(200, response.statusCode(), response.body());
            return JsonMapper.shared().readTree(response.body());
        }
    }

    /// Runs a command of Pacemaker's that a fix names, and returns whether it is one that can be run here.
    boolean follow(String command) {
        if (command.startsWith("systole scheduler policy "))
            return cluster.change(
                            cluster.document(),
                            CibValues.withOption(
                                    cluster.document(), "scheduling-policy", "continuity"))
                    .isAccepted();
        if (command.startsWith("systole "))
            return type(command.substring("systole ".length()) + " --yes").exitCode() == 0;
        note(command);
        return new AdvisedShell(cluster.document(), Policy.CONTINUITY)
                .run(command)
                .filter(it -> operated.change(cluster.document(), it.cib()).isAccepted())
                .isPresent();
    }

    void note(String text) {
        transcript.append(cluster.now()).append(" > ").append(text.stripTrailing()).append('\n');
    }

    /// Lets time pass, with what `systoled` does for the requests.
    void pass(Duration time) {
        Instant end = cluster.now().plus(time);
        while (cluster.now().isBefore(end)) {
            cluster.runTo(Collections.min(List.of(end, cluster.now().plusSeconds(5))));
            if (cluster.isIdle() && PendingChanges.hasUnfinishedRequests(cluster.document())) {
                var _ = operated.followUp();
            }
        }
    }

    /// Waits until no guest has started, stopped or moved for some minutes, and none migrates.
    void awaitRest() {
        Instant deadline = cluster.now().plus(LONGEST_WAIT);
        for (int calm = 0; calm < CALM_MINUTES && cluster.now().isBefore(deadline); ) {
            Map<String, Guest> before = guests();
            pass(Duration.ofMinutes(1));
            boolean isBusy =
                    cluster.hosts().stream()
                            .flatMap(it -> it.calls().stream())
                            .anyMatch(it -> !it.call().recurs());
            calm = before.equals(guests()) && !isBusy ? calm + 1 : 0;
        }
    }

    /// @param interruptions how often it has been stopped or has died
    record Guest(Optional<NodeName> host, int migrations, int interruptions) {
        Fate since(Guest earlier) {
            if (host.isEmpty()) return Fate.ENDS_DOWN;
            if (interruptions > earlier.interruptions) return Fate.RESTARTS;
            return migrations > earlier.migrations ? Fate.MIGRATES : Fate.STAYS;
        }
    }

    Map<String, Guest> guests() {
        var guests = new TreeMap<String, Guest>();
        for (String vm : cluster.resources().vms()) {
            var counters = cluster.running().counters(vm, cluster.now());
            guests.put(
                    vm,
                    new Guest(
                            cluster.running().host(vm), counters.migrations(), counters.outages()));
        }
        return guests;
    }
}

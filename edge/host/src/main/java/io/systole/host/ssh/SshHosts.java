package io.systole.host.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.guest.definition.DomainHosts;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.tools.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Accesses the definitions and hypervisors of the hosts by running `host.sh` there over ssh. The command line is constant;
/// names, paths and definitions are only data on the standard input, so no shell interprets them and no process list shows them.
public final class SshHosts implements DomainHosts {
    private static final int CONNECT_SECONDS = 10;
    private static final int BASE_SECONDS = 60;

    /// The extra time for a trial of libvirt's hook, or an exchange of the scheduler. Their own time limits must expire before ours.
    private static final int TRIAL_SECONDS = 120;

    private final Function<NodeName, List<String>> shell;

    /// @param shell the command that starts `sh` on a host
    public SshHosts(Function<NodeName, List<String>> shell) {
        this.shell = shell;
    }

    /// Returns access to the hosts with a new connection for each call.
    ///
    /// @param here this host, which needs no ssh
    public static SshHosts from(Optional<NodeName> here) {
        return new SshHosts(host -> shell(here, host, List.of()));
    }

    /// Like [#from], for a command: all its calls to a host share one connection, because a login takes seconds on a slow host.
    /// The connection ends by itself when it is idle. Its socket is in a directory that only root can write to.
    public static SshHosts forCommand(Optional<NodeName> here) {
        var sharing =
                List.of(
                        "ControlMaster=auto",
                        "ControlPath=/run/systole-ssh-%d-%%C"
                                .formatted(ProcessHandle.current().pid()),
                        "ControlPersist=60",
                        "ServerAliveInterval=" + CONNECT_SECONDS * HostSlowness.now().factor());
        return new SshHosts(host -> shell(here, host, sharing));
    }

    private static List<String> shell(
            Optional<NodeName> here, NodeName host, List<String> options) {
        if (here.equals(Optional.of(host))) return List.of("sh");
        var command = new ArrayList<>(List.of("ssh", "-o", "BatchMode=yes"));
        command.addAll(
                List.of("-o", "ConnectTimeout=" + CONNECT_SECONDS * HostSlowness.now().factor()));
        options.forEach(it -> command.addAll(List.of("-o", it)));
        command.addAll(List.of("--", host.value(), "sh"));
        return List.copyOf(command);
    }

    @Override
    public boolean isAllowed() {
        return "root".equals(System.getProperty("user.name"));
    }

    @Override
    public List<Reply> execute(NodeName host, List<Call> calls) {
        if (calls.isEmpty()) return List.of();
        var replies = new ArrayList<Reply>();
        var errors = new ArrayList<String>();
        int seconds = seconds(calls) * HostSlowness.now().factor();
        try (var _ = Wait.begin(host.value())) {
            for (String line : run(host, input(calls, seconds), seconds).lines().toList())
                if (line.matches("reply:\\d+:[\\w+/=]*")) replies.add(reply(line.split(":", -1)));
                else if (!line.isBlank()) errors.add(line.strip());
        } catch (IOException failure) {
            errors.add(String.valueOf(failure.getMessage()));
        }
        String error = errors.isEmpty() ? "the connection has ended early" : errors.getLast();
        while (replies.size() < calls.size()) replies.add(new Reply(Outcome.UNREACHABLE, error));
        return List.copyOf(replies);
    }

    @Override
    public Map<NodeName, List<Reply>> executeAll(Map<NodeName, List<Call>> calls) {
        var asked = new LinkedHashMap<NodeName, CompletableFuture<List<Reply>>>();
        calls.forEach((host, own) ->
                asked.put(
                        host,
                        CompletableFuture.supplyAsync(
                                () -> execute(host, own), Thread::startVirtualThread)));
        var replies = new LinkedHashMap<NodeName, List<Reply>>();
        asked.forEach((host, future) -> replies.put(host, future.join()));
        return replies;
    }

    /// Returns the script and the calls as one compound command, so that the shell runs nothing if the input is truncated.
    static String input(List<Call> calls, int seconds) throws IOException {
        // The script has a time limit of its own, because ending ssh would not end the shell on the
        // other host, which may wait in a hung mount.
        var text = new StringBuilder("{\ntimeout -k 5 %d sh <<'SCRIPT'\n".formatted(seconds));
        try (InputStream script = SshHosts.class.getResourceAsStream("host.sh")) {
            text.append(new String(Objects.requireNonNull(script).readAllBytes(), UTF_8));
        }
        text.append("serve <<'END'\n");
        for (Call call : calls)
            text.append(
                    "%s:%s:%s\n"
                            .formatted(call.verb(), encoded(call.subject()), encoded(call.text())));
        return text.append("END\nSCRIPT\n}\n").toString();
    }

    private static int seconds(List<Call> calls) {
        boolean hasTrial =
                calls.stream()
                        .anyMatch(it ->
                                it.verb() == Verb.TRY_HOOK
                                        || it.verb() == Verb.INSTALL_HOOK
                                        || it.verb() == Verb.USE_SYSTOLE);
        return BASE_SECONDS + calls.size() + (hasTrial ? TRIAL_SECONDS : 0);
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /// Parses the fields of a line `reply:EXIT-CODE:TEXT`. In `host.sh`, the exit code 3 means that the subject is absent.
    private static Reply reply(String[] fields) {
        Outcome outcome =
                switch (fields[1]) {
                    case "0" -> Outcome.OK;
                    case "3" -> Outcome.ABSENT;
                    default -> Outcome.FAILED;
                };
        return new Reply(outcome, new String(Base64.getDecoder().decode(fields[2]), UTF_8));
    }

    /// Returns the output, followed by the errors.
    private String run(NodeName host, String input, int seconds) throws IOException {
        Process process = new ProcessBuilder(shell.apply(host)).start();
        try {
            var output = reading(process.getInputStream());
            var errors = reading(process.getErrorStream());
            Thread.startVirtualThread(() -> write(process.getOutputStream(), input));
            if (!process.waitFor(seconds, TimeUnit.SECONDS))
                throw new IOException(HostSlowness.now().explain(Reply.LATE + seconds + " s"));
            // Drops a truncated last line.
            return output.join().substring(0, output.join().lastIndexOf('\n') + 1) + errors.join();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", ended);
        } finally {
            process.destroy();
        }
    }

    private static void write(OutputStream stream, String text) {
        try (stream) {
            stream.write(text.getBytes(UTF_8));
        } catch (IOException closed) {
            // The process has ended, and its errors say why.
        }
    }

    private static CompletableFuture<String> reading(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return new String(stream.readAllBytes(), UTF_8);
                    } catch (IOException broken) {
                        return String.valueOf(broken.getMessage());
                    }
                },
                Thread::startVirtualThread);
    }
}

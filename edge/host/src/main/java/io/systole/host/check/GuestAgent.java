package io.systole.host.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// QEMU's guest agent in one guest, which root reaches by `virsh`.
///
/// Each question is a `qemu-agent-command` with a timeout, although libvirt then marks the domain as tainted. Other commands, such as
/// `virsh domtime`, wait for ever on a dead guest whose agent has answered before, and block all later questions.
///
/// @param uri empty for the default of `virsh`
public record GuestAgent(Programs programs, GuestKind kind, String uri, String domain) {
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /// If another program waits for the agent, libvirt refuses a question after 30 s, and names the call of that program.
    private static final Duration LIMIT_BEHIND_OTHERS = Duration.ofSeconds(45);

    private static final Pattern HELD_BY_OTHER = Pattern.compile("held by agent=(\\w+)");
    private static final String SILENT = "the guest agent does not answer: ";

    public enum State {
        /// It answers, or the guest has none.
        UNREMARKABLE,
        /// It has frozen the file systems, as for a backup.
        FROZEN,
        /// It has connected in this boot, and no longer answers.
        SILENT
    }

    /// Runs a command for the domain. The output of the result includes the errors.
    public Programs.Result virsh(String... arguments) throws ToolException {
        return virsh(LIMIT, arguments);
    }

    private Programs.Result virsh(Duration limit, String... arguments) throws ToolException {
        var command = new ArrayList<>(List.of("virsh", "--quiet"));
        if (!uri.isEmpty()) command.addAll(List.of("--connect", uri));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--domain", domain));
        Programs.Result result = programs.run(limit, command);
        return new Programs.Result(
                result.exitCode(), (result.output() + " " + result.errors()).strip(), "");
    }

    private Programs.Result ask(String command, String arguments) throws ToolException {
        return ask(LIMIT, command, arguments);
    }

    private Programs.Result ask(Duration limit, String command, String arguments)
            throws ToolException {
        return virsh(
                limit,
                "qemu-agent-command",
                "--timeout",
                "5",
                "--cmd",
                "{\"execute\":\"%s\",\"arguments\":{%s}}".formatted(command, arguments));
    }

    public CheckResult check(ServiceCheck.Agent check) {
        try {
            CheckResult ping = ping();
            return ping.hasPassed() && check.program().isPresent()
                    ? run(check.program().get(), /* isOptional= */ false)
                    : ping;
        } catch (ToolException failure) {
            return CheckResult.notChecked(String.valueOf(failure.getMessage()));
        }
    }

    /// The check of `migration-check=20`, which also sets a clock that is behind.
    public CheckResult checkAfterMigration() {
        try {
            CheckResult ping = ping();
            if (!ping.hasPassed()) return ping;
            String nanoseconds = member(ask("guest-get-time", "").output(), "return");
            // A smaller difference may be only the time that `virsh` takes.
            if (nanoseconds.matches("\\d{1,19}")
                    && Double.parseDouble(nanoseconds) / 1e9 <= Instant.now().getEpochSecond() - 2)
                ask("guest-set-time", "\"time\":" + Instant.now().toEpochMilli() * 1_000_000);
            return run("/etc/systole/after-migration", /* isOptional= */ true);
        } catch (ToolException failure) {
            return CheckResult.notChecked(String.valueOf(failure.getMessage()));
        }
    }

    private CheckResult ping() throws ToolException {
        if (kind.lacks(GuestCapability.GUEST_AGENT))
            return CheckResult.notChecked("a Xen guest has no QEMU guest agent");
        Programs.Result answer = ask("guest-ping", "");
        if (answer.exitCode() == 0) return CheckResult.PASSED;
        if (answer.output().contains("agent is not configured"))
            return CheckResult.notChecked("no guest agent channel");
        if (answer.output().contains("not supported by the connection driver"))
            return CheckResult.notChecked("its hypervisor has no QEMU guest agent");
        if (answer.output().contains("failed to connect to the hypervisor"))
            return CheckResult.notChecked("libvirt does not answer");
        return CheckResult.failed(SILENT + answer.output());
    }

    /// Runs a program in the guest until it ends, or this thread is interrupted.
    ///
    /// @param path has neither quotes nor backslashes
    private CheckResult run(String path, boolean isOptional) throws ToolException {
        String answer =
                ask("guest-exec", "\"path\":\"%s\",\"capture-output\":true".formatted(path))
                        .output();
        String pid = member(answer, "pid");
        if (!pid.matches("\\d+")) {
            if (answer.matches("(?s).*Failed to execute.*No such file or directory.*"))
                return isOptional
                        ? CheckResult.PASSED
                        : CheckResult.notChecked(path + " is missing in the guest");
            if (answer.matches("(?s).*has (been disabled|not been found).*"))
                return CheckResult.notChecked("guest-exec is disabled");
            return CheckResult.notChecked(
                    answer.matches("(?s).*Failed to execute.*Permission denied.*")
                            ? "script is not executable"
                            : answer.replaceFirst("(?s).*: ", ""));
        }
        while (true) {
            Programs.Result status = ask("guest-exec-status", "\"pid\":" + pid);
            if (status.exitCode() != 0) return CheckResult.failed(SILENT + status.output());
            if (member(status.output(), "exited").equals("true"))
                return ended(path, status.output());
            try {
                Thread.sleep(200);
            } catch (InterruptedException late) {
                return CheckResult.failed(path + " in the guest has not ended");
            }
        }
    }

    private static CheckResult ended(String path, String status) {
        String code = member(status, "exitcode");
        if (code.equals("0")) return CheckResult.PASSED;
        List<String> lines =
                (decoded(member(status, "out-data")) + decoded(member(status, "err-data")))
                        .lines()
                        .toList();
        return CheckResult.failed(
                "%s in the guest has failed with exit code %s%s"
                        .formatted(
                                path,
                                code.isEmpty() ? "unknown" : code,
                                lines.isEmpty()
                                        ? ""
                                        : ": "
                                                + String.join(
                                                        " ",
                                                        lines.subList(
                                                                Math.max(0, lines.size() - 3),
                                                                lines.size()))));
    }

    private static String decoded(String text) {
        try {
            return new String(Base64.getDecoder().decode(text), UTF_8).replace("\0", "");
        } catch (IllegalArgumentException garbage) {
            return "";
        }
    }

    /// Returns a number, a truth value or a text in Base64.
    private static String member(String json, String name) {
        Matcher value = Pattern.compile("\"" + name + "\": *\"?([\\w+/=]*)").matcher(json);
        return value.find() ? value.group(1) : "";
    }

    /// @throws IOException if libvirt does not say, as while it saves the guest
    public State state() throws IOException {
        try {
            Programs.Result status = ask(LIMIT_BEHIND_OTHERS, "guest-fsfreeze-status", "");
            String text = status.output();
            if (hasAnswered(status))
                return text.contains("\"frozen\"") ? State.FROZEN : State.UNREMARKABLE;
            if (text.matches("(?s).*agent is not (configured|connected).*"))
                return State.UNREMARKABLE;
            Matcher other = HELD_BY_OTHER.matcher(text);
            if (other.find())
                return other.group(1).matches(".*(Freeze|Snapshot).*")
                        ? State.FROZEN
                        : State.SILENT;
            if (isSilent(status)) return State.SILENT;
            throw new IOException(text);
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    public CheckResult signOfLife() {
        try {
            Programs.Result ping = ask("guest-ping", "");
            if (hasAnswered(ping)) return CheckResult.PASSED;
            return isSilent(ping)
                    ? CheckResult.failed(SILENT + ping.output())
                    : CheckResult.notChecked(ping.output());
        } catch (ToolException failure) {
            return CheckResult.notChecked(String.valueOf(failure.getMessage()));
        }
    }

    /// An agent that refuses the question is alive.
    private static boolean hasAnswered(Programs.Result result) {
        return result.exitCode() == 0
                || result.output().contains("unable to execute QEMU agent command");
    }

    /// The second text is that of libvirt 11.2 and later.
    private static boolean isSilent(Programs.Result result) {
        return result.output().matches("(?s).*agent (is not responding|command timed out).*");
    }
}

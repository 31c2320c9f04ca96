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
/// @param uri empty for the default of `virsh`
public record GuestAgent(Programs programs, GuestKind kind, String uri, String domain) {
    private static final Duration LIMIT = Duration.ofSeconds(15);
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
        var command = new ArrayList<>(List.of("virsh", "--quiet"));
        if (!uri.isEmpty()) command.addAll(List.of("--connect", uri));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--domain", domain));
        Programs.Result result = programs.run(LIMIT, command);
        return new Programs.Result(
                result.exitCode(), (result.output() + " " + result.errors()).strip(), "");
    }

    private Programs.Result ask(String command, String arguments) throws ToolException {
        return virsh(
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
            long now = Instant.now().getEpochSecond();
            Matcher time = Pattern.compile("Time: (\\d{1,12})").matcher(virsh("domtime").output());
            // virsh sets whole seconds, which would set a clock back that is less than a second
            // behind.
            if (time.matches() && Long.parseLong(time.group(1)) < now - 1)
                virsh("domtime", "--now");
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

    /// Asks for the time, because a raw command would make libvirt mark the domain as tainted.
    ///
    /// @throws IOException if libvirt does not say, as while the agent is at work for another
    public State state() throws IOException {
        try {
            Programs.Result time = virsh("domtime");
            if (time.exitCode() == 0
                    || time.output().matches("(?s).*agent is not (configured|connected).*"))
                return State.UNREMARKABLE;
            if (time.output().contains("agent is not responding")) return State.SILENT;
            if (!time.output().contains("guest-get-time")) throw new IOException(time.output());
            return ask("guest-fsfreeze-status", "").output().contains("\"thawed\"")
                    ? State.UNREMARKABLE
                    : State.FROZEN;
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    /// Like [#state], it does not taint the domain. An agent that refuses the question is alive.
    public CheckResult signOfLife() {
        try {
            Programs.Result time = virsh("domtime");
            if (time.exitCode() == 0 || time.output().contains("guest-get-time"))
                return CheckResult.PASSED;
            return time.output().contains("agent is not responding")
                    ? CheckResult.failed(SILENT + time.output())
                    : CheckResult.notChecked(time.output());
        } catch (ToolException failure) {
            return CheckResult.notChecked(String.valueOf(failure.getMessage()));
        }
    }
}

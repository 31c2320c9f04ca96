package io.systole.host.state;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.StateCopy;
import io.systole.host.files.FileErrors;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Finds out whether libvirt can run the installed hook, and the hook the root helper, by starting a paused throw-away domain.
/// Only this shows what AppArmor or SELinux allow on this host.
public final class HookTrial {
    public static final String NAME = "systole-hook-trial";
    private static final Duration LIMIT = Duration.ofSeconds(45);

    /// How often the domain is started. libvirt reloads its hooks in the background, so it may ignore a new hook at first.
    private static final int ATTEMPTS = 4;

    /// The beginnings of the hook's own error messages. libvirt's messages can't be matched, because they are in the host's
    /// language.
    private static final String TIMEOUT = "Systole's helper has not handled";

    private static final String HELPER_ERROR = "Systole's helper says:";

    /// The result of a trial.
    sealed interface Result {
        record Passed() implements Result {}

        /// libvirt can't run the script, so no guest would start.
        record Refused(String error) implements Result {}

        /// The script runs, so only guests with a state copy are affected.
        record HelperFailed(String error) implements Result {}
    }

    private static final String DOMAIN =
            """
            <domain type='qemu'>
              <name>%s</name>
              <metadata><systole:state xmlns:systole='%s'/></metadata>
              <memory unit='MiB'>16</memory>
              <os><type>hvm</type></os>
              <devices><controller type='usb' model='none'/><memballoon model='none'/></devices>
            </domain>
            """
                    .formatted(NAME, StateCopy.NAMESPACE);

    private final Programs programs;
    private final Path definition;

    /// The file that [#notice] writes, as proof that the hook has reached the root helper.
    private final Path reached;

    /// @param root the directory that holds `run`
    public HookTrial(Programs programs, Path root) {
        var directories = new HelperDirectories(root);
        this.programs = programs;
        this.definition = directories.untilReboot(NAME + ".xml");
        this.reached = directories.untilReboot("hook-reached");
    }

    /// Called from the hook. If this is the trial's domain, notes that the helper was reached.
    public void notice(Definition domain) throws IOException {
        if (domain.name().equals(NAME)) HelperDirectories.write(reached, "");
    }

    /// Makes sure that a trial can have a result, before a hook puts any guest at risk.
    void requireLibvirt() throws IOException {
        // A connection would start libvirt, and systemd would then stop xendomains with its guests.
        if (run("systemctl", "--quiet", "is-active", "xendomains").exitCode() == 0)
            throw new IOException("libvirt is not started while xendomains is active");
        Programs.Result answer = virsh("domcapabilities", "--virttype", "qemu");
        if (answer.exitCode() != 0) throw new IOException("virsh: " + lastError(answer));
    }

    /// Starts the trial's domain, and finds out how far the hook has got.
    ///
    /// @throws IOException if the result stays unknown
    Result run() throws IOException {
        HelperDirectories.write(definition, DOMAIN);
        Files.deleteIfExists(reached);
        String error = "libvirt ignores " + StateCopy.HOOK;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            // libvirt looks for hooks when it starts, and on SIGHUP.
            for (String daemon : List.of("libvirtd", "virtqemud"))
                run("pkill", "-HUP", "-u", "0", "-x", daemon);
            Programs.Result answer;
            try {
                // The domain ends with virsh's connection.
                answer = virsh("create", "--paused", "--autodestroy", definition.toString());
            } catch (IOException slow) {
                // QEMU starts after the hook, and may take long on a busy host.
                if (FileErrors.exists(reached)) return new Result.Passed();
                throw slow;
            }
            if (answer.errors().contains(TIMEOUT))
                throw new IOException("the trial of the hook took too long");
            if (answer.errors().contains(HELPER_ERROR))
                return new Result.HelperFailed(errorsAfter(HELPER_ERROR, answer));
            // libvirt's error quotes the hook's command line, which ends with `begin -`.
            if (answer.errors().contains(StateCopy.HOOK))
                return new Result.Refused(errorsAfter(" begin -)", answer));
            // If QEMU fails after that, the hook is not the cause.
            if (FileErrors.exists(reached)) return new Result.Passed();
            if (answer.exitCode() != 0) error = "virsh: " + lastError(answer);
        }
        throw new IOException(error);
    }

    private static String errorsAfter(String words, Programs.Result answer) {
        return answer.errors()
                .replaceFirst("(?s).*" + Pattern.quote(words), "")
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static String lastError(Programs.Result answer) {
        return answer.errors().lines().reduce("no answer", (_, last) -> last);
    }

    private Programs.Result virsh(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of("virsh", "--quiet", "--connect", "qemu:///system"));
        command.addAll(List.of(arguments));
        return run(command.toArray(String[]::new));
    }

    private Programs.Result run(String... command) throws IOException {
        try {
            return programs.run(LIMIT, List.of(command));
        } catch (ToolException failure) {
            if (failure.reason() == ToolException.Reason.NOT_INSTALLED)
                return new Programs.Result(127, "", command[0] + " is not installed");
            throw new IOException(failure.getMessage(), failure);
        }
    }
}

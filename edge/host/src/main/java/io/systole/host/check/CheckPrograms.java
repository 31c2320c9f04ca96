package io.systole.host.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.host.files.FileErrors;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The programs that `command:NAME` runs. Their exit codes and output are those of the Monitoring Plugins.
///
/// @param owner    the only user who may be able to change them
/// @param launcher the words before a program, which take root's privileges from it
public record CheckPrograms(Path directory, int owner, List<String> launcher) {
    private static final int WRITABLE_BY_OTHERS = 0022;
    private static final int LONGEST_OUTPUT = 64 * 1024;

    /// The shell and the plugins also exit with 2 for these, which say nothing about the service.
    private static final Pattern OWN_FAULT = Pattern.compile("[Ss]yntax error|Invalid hostname");

    public static CheckPrograms ofThisHost() {
        return new CheckPrograms(
                Path.of(ServiceCheck.Command.DIRECTORY),
                /* owner= */ 0,
                "root".equals(System.getProperty("user.name"))
                        ? List.of(
                                "setpriv",
                                "--reuid=hacluster",
                                "--regid=haclient",
                                "--clear-groups",
                                "--no-new-privs")
                        : List.of());
    }

    /// Returns those that are known to be usable.
    public List<String> names() {
        String[] all = directory.toFile().list();
        return all == null
                ? List.of()
                : Stream.of(all)
                        .filter(it ->
                                it.matches(ServiceCheck.Command.NAME) && obstacle(it).isEmpty())
                        .sorted()
                        .toList();
    }

    private Optional<String> obstacle(String name) {
        Path file = directory.resolve(name);
        try {
            for (Path it : List.of(directory, file))
                if ((int) Files.getAttribute(it, "unix:uid") != owner
                        || ((int) Files.getAttribute(it, "unix:mode") & WRITABLE_BY_OTHERS) != 0)
                    return Optional.of("others than root can change " + it);
            return Files.isRegularFile(file) && Files.isExecutable(file)
                    ? Optional.empty()
                    : Optional.of(file + " is not executable");
        } catch (IOException failure) {
            return Optional.of(FileErrors.describe(failure));
        }
    }

    /// Runs a program until it ends, or this thread is interrupted.
    CheckResult run(String name) throws InterruptedException {
        Optional<String> obstacle = obstacle(name);
        if (obstacle.isPresent()) return CheckResult.notChecked(obstacle.get());
        var builder =
                new ProcessBuilder(
                                Stream.concat(
                                                launcher.stream(),
                                                Stream.of(directory.resolve(name).toString()))
                                        .toList())
                        .directory(new File("/"))
                        .redirectInput(new File("/dev/null"))
                        .redirectErrorStream(true);
        // An agent's environment has the VM's parameters.
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/local/bin:/usr/bin:/bin", "LC_ALL", "C"));
        try {
            Process process = builder.start();
            try {
                return await(process);
            } finally {
                var children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        } catch (IOException failure) {
            return CheckResult.notChecked(FileErrors.describe(failure));
        }
    }

    /// A read from a pipe can't be interrupted, so only what has arrived is read.
    private static CheckResult await(Process process) throws IOException, InterruptedException {
        var output = new ByteArrayOutputStream();
        InputStream in = process.getInputStream();
        for (boolean hasEnded = false; !hasEnded; ) {
            hasEnded = process.waitFor(100, TimeUnit.MILLISECONDS);
            output.writeBytes(in.readNBytes(in.available()));
            if (output.size() > LONGEST_OUTPUT)
                return CheckResult.notChecked("it prints more than 64 KiB");
        }
        // Performance data follows the bar.
        String text = output.toString(UTF_8).strip().split("[|\n]", 2)[0];
        if (text.isBlank()) text = "exit code " + process.exitValue();
        return switch (process.exitValue()) {
            case 0 -> CheckResult.PASSED;
            case 1 -> CheckResult.degraded(text);
            case 2 ->
                    OWN_FAULT.matcher(text).find()
                            ? CheckResult.notChecked(text)
                            : CheckResult.failed(text);
            default -> CheckResult.notChecked(text);
        };
    }
}

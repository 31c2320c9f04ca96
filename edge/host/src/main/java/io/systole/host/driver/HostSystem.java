package io.systole.host.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.host.files.FileErrors;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The programs, processes and services of this host, as the drivers use them.
///
/// @param root the directory that holds `etc`, `proc` and `run`
record HostSystem(Programs programs, Path root) {
    private static final int SETUID = 04000;

    /// A process that root has started.
    ///
    /// @param directory its directory in `/proc`
    record RootProcess(Path directory, List<String> arguments) {
        String id() {
            return String.valueOf(directory.getFileName());
        }

        /// Returns the first number in the line of this name, in a file such as `status` or `io`. Empty if the process has ended.
        OptionalLong number(String file, String name) {
            Matcher line =
                    Pattern.compile("(?m)^" + name + ":\\s*(\\d{1,18})")
                            .matcher(read(directory.resolve(file)));
            return line.find()
                    ? OptionalLong.of(Long.parseLong(line.group(1)))
                    : OptionalLong.empty();
        }

        /// Returns the file to which its standard output goes. Empty if the process has ended.
        Optional<Path> output() {
            try {
                return Optional.of(Files.readSymbolicLink(directory.resolve("fd/1")));
            } catch (IOException ended) {
                return Optional.empty();
            }
        }

        boolean hasInEnvironment(String... settings) {
            return nulSeparated(directory.resolve("environ")).containsAll(List.of(settings));
        }

        boolean isChildOf(RootProcess parent) {
            return number("status", "PPid").equals(OptionalLong.of(Long.parseLong(parent.id())));
        }
    }

    /// Runs a program to its end, whatever its exit code.
    Programs.Result attempt(Duration limit, List<String> command) throws IOException {
        try {
            return programs.runPatiently(limit, command);
        } catch (ToolException failure) {
            throw new IOException(
                    String.valueOf(failure.getMessage()).replaceFirst("\\.$", ""), failure);
        }
    }

    /// Runs a program that must succeed, and returns its output.
    ///
    /// @param name how an error message calls it
    String run(String name, Duration limit, List<String> command) throws IOException {
        Programs.Result result = attempt(limit, command);
        if (result.exitCode() == 0) return result.output();
        throw new IOException(
                "`%s` fails (%s)"
                        .formatted(
                                name,
                                result.errors().isBlank()
                                        ? "no message"
                                        : result.errors().strip().replaceAll("\\s+", " ")));
    }

    /// Returns whether a program has failed because it is missing, as on a host that only votes for the quorum.
    static boolean isNotInstalled(IOException failure) {
        return failure.getCause() instanceof ToolException it
                && it.reason() == ToolException.Reason.NOT_INSTALLED;
    }

    void signal(RootProcess process, String signal) throws IOException {
        run("kill", Duration.ofSeconds(20), List.of("kill", "-" + signal, process.id()));
    }

    /// Returns root's processes whose command lines contain this pattern. Setuid programs are left out, because any user can give
    /// them any arguments.
    List<RootProcess> processes(Pattern commandLine) throws IOException {
        var found = new ArrayList<RootProcess>();
        try (var directories = Files.newDirectoryStream(root.resolve("proc"), "[0-9]*")) {
            for (Path directory : directories) {
                var process =
                        new RootProcess(directory, nulSeparated(directory.resolve("cmdline")));
                if (commandLine.matcher(String.join(" ", process.arguments)).find()
                        && process.number("status", "Uid").equals(OptionalLong.of(0))
                        && !isSetuid(directory.resolve("exe"))) found.add(process);
            }
        }
        return found;
    }

    private static boolean isSetuid(Path program) {
        try {
            return ((int) Files.getAttribute(program, "unix:mode") & SETUID) != 0;
        } catch (IOException ended) {
            return false;
        }
    }

    private static List<String> nulSeparated(Path file) {
        return List.of(read(file).split("\0"));
    }

    /// Returns an empty text if the process has ended.
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException ended) {
            return "";
        }
    }

    /// Returns the value of the first line `NAME: VALUE` in a file such as `/proc/meminfo`.
    String procValue(String file, String name) throws IOException {
        Matcher line =
                Pattern.compile("(?m)^" + name + "\\s*:\\s*(\\w+)")
                        .matcher(Files.readString(root.resolve("proc").resolve(file)));
        if (!line.find())
            throw new IOException("/proc/%s does not report %s".formatted(file, name));
        return line.group(1);
    }

    /// Returns the memory outside the reserved huge pages, in MiB.
    long ordinaryMemory() throws IOException {
        boolean hasHugePages = Files.readString(root.resolve("proc/meminfo")).contains("Hugetlb:");
        return (Long.parseLong(procValue("meminfo", "MemTotal"))
                        - (hasHugePages ? Long.parseLong(procValue("meminfo", "Hugetlb")) : 0))
                / 1024;
    }

    /// Returns how much of a host's memory is left for guests, in MiB. The host keeps 1 GiB for its programs and 1/64 for the guests'
    /// overhead, but at most a quarter.
    static long withoutReserve(long total) {
        return total - Math.min(total / 4, 1024 + total / 64);
    }

    /// Looks for the link that systemd keeps for each active unit.
    boolean isActive(String service) throws IOException {
        return FileErrors.exists(
                root.resolve("run/systemd/units/invocation:" + service + ".service"),
                LinkOption.NOFOLLOW_LINKS);
    }

    /// @param source how an error message calls the text
    static Element parseXml(String xml, String source) throws IOException {
        if (XmlTreeReader.parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)), "")
                instanceof XmlTreeReader.Parsed.Tree(var root)) return root;
        throw new IOException(source + " is not valid XML");
    }
}

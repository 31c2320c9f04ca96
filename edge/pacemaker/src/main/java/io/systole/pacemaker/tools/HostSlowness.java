package io.systole.pacemaker.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/// How much an overload of this host's processors slows its programs down. A time limit that only guards against a hang grows by
/// it, and the message about a missed limit names the overload.
///
/// A host is overloaded if its load average is above two for each processor, and processes really wait for one. The load average
/// alone also counts those that wait in a hung mount.
///
/// @param factor 1 if the host is not overloaded, and at most [#MAX_FACTOR]
public record HostSlowness(int factor) {
    public static final int MAX_FACTOR = 5;

    /// The cause in messages. It has no figures, because `systoled` logs each new text of a failure.
    private static final String CAUSE = "this host is overloaded";

    private static final String ADVICE =
            "See with `top` what keeps the host's processors busy. This ends by itself when the load falls.";

    /// The share of the last ten seconds, in percent, in which a process has waited for a processor.
    private static final Pattern PRESSURE = Pattern.compile("some avg10=([\\d.]+)");

    private static final Pattern PROCESSOR = Pattern.compile("(?m)^cpu\\d");

    public static HostSlowness now() {
        return read(Path.of("/proc"));
    }

    /// If the load can't be read, the usual limits and messages apply.
    static HostSlowness read(Path proc) {
        try {
            // The file reads like `0.52 0.40 0.31 2/611 4711`. Its fourth number counts the
            // runnable processes.
            String[] load = Files.readString(proc.resolve("loadavg")).split("[ /]", -1);
            double average = Double.parseDouble(load[0]);
            // Such a load overloads not even a single processor.
            if (average <= 2) return new HostSlowness(1);
            // The JVM's own count is that of its control group, but the load is the whole host's.
            long processors =
                    PROCESSOR.matcher(Files.readString(proc.resolve("stat"))).results().count();
            return new HostSlowness(
                    isContended(proc, Integer.parseInt(load[3]) > processors)
                            ? Math.clamp((long) Math.ceil(average / 2 / processors), 1, MAX_FACTOR)
                            : 1);
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException unknown) {
            return new HostSlowness(1);
        }
    }

    /// Returns whether processes have waited for a processor in at least half of the last ten seconds.
    ///
    /// @param isQueued whether a process waits at this moment; the result on kernels that don't measure pressure
    private static boolean isContended(Path proc, boolean isQueued) {
        try {
            var pressure = PRESSURE.matcher(Files.readString(proc.resolve("pressure/cpu")));
            return pressure.find() ? Double.parseDouble(pressure.group(1)) >= 50 : isQueued;
        } catch (IOException unmeasured) {
            return isQueued;
        }
    }

    public boolean isOverloaded() {
        return factor > 1;
    }

    public Duration extend(Duration limit) {
        return limit.multipliedBy(factor);
    }

    /// Adds the overload, if there is one, to a clause that says what has taken too long.
    public String explain(String fact) {
        return isOverloaded() ? fact + "; " + CAUSE : fact;
    }

    /// Like [#explain(String)], with the cause to suspect on a host that is not overloaded.
    public String explain(String fact, String otherCause) {
        return fact + "; " + (isOverloaded() ? CAUSE : otherCause);
    }

    /// Returns the next step for a problem: the usual one, unless its text names the overload. The text may come from another
    /// process, such as the root helper.
    public static String advice(String problem, String usual) {
        return isNamedIn(problem) ? ADVICE : usual;
    }

    public static boolean isNamedIn(String problem) {
        return problem.contains(CAUSE);
    }
}

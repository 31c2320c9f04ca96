package io.systole.control.cluster.report;

import java.util.Optional;
import java.util.regex.Pattern;

/// What decides how many operations Pacemaker runs at a time on a host. It is published as a private node attribute.
///
/// @param processors those of the host's kernel: under Xen, of Domain-0
/// @param override `PCMK_node_action_limit`; 0 if it is not set
public record JobLimit(int processors, int override) {
    public static final ReportType<JobLimit> TYPE =
            new ReportType<>(
                    "systole-job-limit",
                    (_, text) ->
                            Optional.of(text)
                                    .filter(it -> it.matches("\\d{1,6} \\d{1,6}"))
                                    .map(it -> it.split(" ", -1))
                                    .map(it ->
                                            new JobLimit(
                                                    Integer.parseInt(it[0]),
                                                    Integer.parseInt(it[1]))),
                    it -> it.processors + " " + it.override);

    private static final Pattern OVERRIDE =
            Pattern.compile("(?m)^\\h*PCMK_node_action_limit=[\"']?(\\d{1,6})");

    /// @param statistics the text of `/proc/stat`
    /// @param environment the text of Pacemaker's environment file
    public static JobLimit of(String statistics, String environment) {
        return new JobLimit(
                (int) statistics.lines().filter(it -> it.matches("cpu\\d.*")).count(),
                OVERRIDE.matcher(environment)
                        .results()
                        .mapToInt(it -> Integer.parseInt(it.group(1)))
                        .reduce(0, (_, last) -> last));
    }

    /// @param option the cluster option `node-action-limit`; 0 if it is not set
    public int jobs(int option) {
        return override > 0 ? override : option > 0 ? option : Math.max(1, 2 * processors);
    }
}

package io.systole.control.cluster.report;

import io.systole.model.LenientParser;
import java.time.Instant;
import java.util.Optional;

/// The [ReportType]s whose text is a single value.
public final class HostSignals {
    /// The version of Systole, published by each scheduler daemon that is Systole's.
    public static final ReportType<String> SCHEDULER = version("systole-scheduler");

    /// The version of a running `systoled`.
    public static final ReportType<String> DAEMON = version("systole-version");

    /// A counter. Raising it on any host makes all hosts repeat their prechecks.
    public static final ReportType<Long> CHECK_REQUEST =
            new ReportType<>(
                    "systole-check-request",
                    (_, text) -> LenientParser.integer(text).stream().boxed().findFirst(),
                    String::valueOf);

    /// When `systoled` has ended. `systoled.service` sets it, and the next run withdraws it after its first prechecks.
    public static final ReportType<Instant> ENDED = time("systole-ended");

    /// When the command of a maintenance run last renewed its lease. See [RunCommandState].
    public static final ReportType<Instant> RUN_COMMAND = time("systole-run-command");

    private HostSignals() {}

    /// The text is in seconds since 1970.
    private static ReportType<Instant> time(String attribute) {
        return new ReportType<>(
                attribute,
                (_, text) ->
                        Optional.of(text)
                                .filter(it -> it.matches("\\d{1,12}"))
                                .map(it -> Instant.ofEpochSecond(Long.parseLong(it))),
                it -> Long.toString(it.getEpochSecond()));
    }

    private static ReportType<String> version(String attribute) {
        return new ReportType<>(
                attribute, (_, text) -> Optional.of(text).filter(it -> !it.isEmpty()), it -> it);
    }
}

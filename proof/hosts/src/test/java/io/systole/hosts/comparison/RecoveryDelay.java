package io.systole.hosts.comparison;

import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/// How soon the recovery of a killed guest begins.
///
/// @param untilStop from the end of the monitor that misses the guest to the beginning of the first stop
/// @param monitor   how long the last monitor before that stop took
public record RecoveryDelay(Duration untilStop, Duration monitor) {
    private static final String TIMED =
            "began=$(date +%s%3N); \"$agent\" monitor && exit; code=$?; echo $(($(date +%s%3N) - began)) >/shared/monitor-millis; exit $code";

    /// The median of three.
    public static RecoveryDelay measure(FaultCluster on) {
        return Stream.of(once(on), once(on), once(on))
                .sorted(Comparator.comparing(RecoveryDelay::untilStop))
                .toList()
                .get(1);
    }

    private static RecoveryDelay once(FaultCluster on) {
        on.reset();
        on.cluster().eachTime("monitor", "vm1", TIMED);
        int before = on.cluster().operations().size();
        on.rebootsBy(Fault.KILLED_GUEST::play);
        var since =
                on.cluster().operations().stream()
                        .skip(before)
                        .dropWhile(it -> !it.is("monitor", "vm1") || it.exitCode() == 0)
                        .toList();
        var stop =
                since.stream().filter(it -> it.action().equals("stop")).findFirst().orElseThrow();
        return new RecoveryDelay(
                Duration.between(since.getFirst().at(), stop.at()),
                Duration.ofMillis(
                        Long.parseLong(on.host().run("cat /shared/monitor-millis").strip())));
    }
}

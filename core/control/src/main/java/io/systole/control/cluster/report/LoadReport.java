package io.systole.control.cluster.report;

import static java.util.stream.Collectors.joining;

import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The CPU and memory load that a host has measured, as means over about half an hour. It is published as a private node
/// attribute: `TIME MINUTES CORES MIB OTHER-CORES OTHER-MIB|web CORES MIB MINUTES|…`.
///
/// @param minutes how long the host has been measuring
/// @param other   what the host uses besides these VMs
/// @param vms     the host's VMs. A VM that has just left stays listed until its new host reports it
public record LoadReport(
        NodeName host, Instant at, long minutes, Amount capacity, Amount other, List<Vm> vms) {
    public static final ReportType<LoadReport> TYPE =
            new ReportType<>("systole-load", LoadReport::parse, LoadReport::format)
                    .expiringAfter(Duration.ofMinutes(3), LoadReport::at);

    /// The age at which a report is published again even without a change. With a sample each minute, every second sample is
    /// published. A longer interval would let the report expire.
    private static final Duration RENEWAL_AGE = Duration.ofSeconds(90);

    /// The change worth publishing, as a share of the host's capacity. It is well below the least gain for which a VM is moved.
    private static final double NOTABLE_CHANGE = 0.02;

    private static final String AMOUNT = "\\d{1,6}(\\.\\d{1,3})? \\d{1,12}";
    private static final Pattern HEAD =
            Pattern.compile("\\d{1,11} \\d{1,9} " + AMOUNT + " " + AMOUNT);
    private static final Pattern VM = Pattern.compile("\\S+ " + AMOUNT + " \\d{1,9}");

    /// @param memory in MiB
    public record Amount(double cores, long memory) {
        public static final Amount NONE = new Amount(0, 0);

        public Amount plus(Amount other) {
            return new Amount(cores + other.cores, memory + other.memory);
        }

        public Amount minus(Amount other) {
            return new Amount(cores - other.cores, memory - other.memory);
        }

        private Amount distance(Amount other) {
            return new Amount(Math.abs(cores - other.cores), Math.abs(memory - other.memory));
        }

        private String format() {
            return String.format(Locale.ROOT, "%.2f %d", cores, memory);
        }
    }

    /// @param minutes since it arrived by a migration; very many if it was started here
    public record Vm(String resource, Amount demand, long minutes) {
        public static final long NEVER_MOVED = 999_999;
    }

    public LoadReport {
        vms = List.copyOf(vms);
    }

    public boolean isFresh(Instant now) {
        return TYPE.withAge(host, this, now).current().isPresent();
    }

    /// Returns whether a newer report of the same host need not be published, because this report is recent and has nearly the
    /// same values.
    public boolean canSubstituteFor(LoadReport newer) {
        if (Duration.between(at, newer.at).abs().compareTo(RENEWAL_AGE) > 0
                // Fewer minutes mean that the measurement has begun anew.
                || newer.minutes < minutes
                || !capacity.equals(newer.capacity)
                || !resources().equals(newer.resources())) return false;
        Amount change = other.distance(newer.other);
        for (int i = 0; i < vms.size(); i++)
            change = change.plus(vms.get(i).demand().distance(newer.vms.get(i).demand()));
        return change.cores() < NOTABLE_CHANGE * capacity.cores()
                && change.memory() < NOTABLE_CHANGE * capacity.memory();
    }

    private List<String> resources() {
        return vms.stream().map(Vm::resource).toList();
    }

    public String format() {
        return vms.stream()
                .map(it -> "|" + it.resource() + " " + it.demand().format() + " " + it.minutes())
                .collect(
                        joining(
                                "",
                                at.getEpochSecond()
                                        + " "
                                        + minutes
                                        + " "
                                        + capacity.format()
                                        + " "
                                        + other.format(),
                                ""));
    }

    /// Parses a report. Returns nothing if any part is malformed, because half a report would make its host look idle.
    public static Optional<LoadReport> parse(NodeName host, String text) {
        List<String> parts = List.of(text.split("\\|", -1));
        if (!HEAD.matcher(parts.getFirst()).matches()
                || !parts.stream().skip(1).allMatch(VM.asMatchPredicate())) return Optional.empty();
        String[] head = parts.getFirst().split(" ");
        var vms =
                parts.stream()
                        .skip(1)
                        .map(it -> it.split(" "))
                        .map(it -> new Vm(it[0], amount(it, 1), Long.parseLong(it[3])))
                        .toList();
        return Optional.of(
                        new LoadReport(
                                host,
                                Instant.ofEpochSecond(Long.parseLong(head[0])),
                                Long.parseLong(head[1]),
                                amount(head, 2),
                                amount(head, 4),
                                vms))
                .filter(it -> it.capacity.cores() > 0 && it.capacity.memory() > 0);
    }

    private static Amount amount(String[] words, int first) {
        return new Amount(Double.parseDouble(words[first]), Long.parseLong(words[first + 1]));
    }
}

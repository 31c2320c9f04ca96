package io.systole.control.guest.facts;

import io.systole.cib.status.DiskJob;
import io.systole.cib.status.HostFact;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.guest.migration.PrecheckResult;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Turns the backups and block jobs that one host sees into [HostFact.Busy] facts, which change as seldom as possible.
public final class JobFinder {
    /// How long a fact outlasts its job. A backup tool still asks libvirt for the result, or begins the job for the next disk.
    private static final Duration LINGER = Duration.ofSeconds(5);

    /// The age at which the fact of a job that still runs gets a new time, so that it does not expire.
    private static final Duration RENEWAL = HostFact.Busy.LIFETIME.dividedBy(2);

    /// @param last when the job was last found. The time in the fact is older, because it changes only at a renewal
    private record Seen(HostFact.Busy fact, Instant last) {}

    private final Map<String, Seen> jobs = new LinkedHashMap<>();

    /// Returns the job that a finding reports, or empty for any other finding.
    public static Optional<DiskJob> job(PrecheckResult finding) {
        return finding instanceof PrecheckResult.Found(_, var kind, var subject)
                        && kind == VmFinding.Kind.DISK_JOB
                ? DiskJob.parse(subject)
                : Optional.empty();
    }

    /// Takes the findings of one inspection of the guests. A known job keeps its fact until a renewal is due.
    ///
    /// @param at when the guests were inspected. Only an inspection renews facts, so they expire if inspections cease
    /// @return whether the facts have changed
    public boolean update(List<PrecheckResult> findings, Instant at) {
        List<HostFact.Busy> before = facts();
        jobs.values().removeIf(it -> isOlder(it.last, at, LINGER));
        // Each change of the facts aborts the running transition, so all facts are renewed
        // together.
        boolean isRenewalDue = before.stream().anyMatch(it -> isOlder(it.seen(), at, RENEWAL));
        for (PrecheckResult finding : findings)
            job(finding)
                    .ifPresent(job -> {
                        Instant seen =
                                before.stream()
                                        .filter(it -> it.resource().equals(finding.resource()))
                                        .filter(it -> !isRenewalDue && it.job().equals(job))
                                        .map(HostFact.Busy::seen)
                                        .findFirst()
                                        .orElse(at);
                        var fact = new HostFact.Busy(finding.resource(), seen, job);
                        jobs.put(finding.resource(), new Seen(fact, at));
                    });
        return !facts().equals(before);
    }

    public List<HostFact.Busy> facts() {
        return jobs.values().stream().map(Seen::fact).toList();
    }

    private static boolean isOlder(Instant then, Instant now, Duration age) {
        return Duration.between(then, now).abs().compareTo(age) >= 0;
    }
}

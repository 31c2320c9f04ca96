package io.systole.control.request.change;

import static java.util.stream.Collectors.joining;

import io.systole.control.cluster.report.VmFinding;
import io.systole.model.Behavior;
import io.systole.scheduler.result.outage.ImpactReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the notes and refusals of a [ChangePlan] for the migrations that a backup or a block job holds up.
public record AwaitedDiskJobs(ChangePlan plan) {
    /// Returns the jobs of the VMs that the plan migrates away from the job's host.
    private List<VmFinding> delayingJobs() {
        return plan.before().reports().prechecks().findings().stream()
                .filter(it -> it.kind() == VmFinding.Kind.DISK_JOB && leaves(it, plan.impact()))
                .toList();
    }

    /// Whether the impact includes a live migration of the job's VM away from the job's host.
    private static boolean leaves(VmFinding job, ImpactReport impact) {
        return impact.live().stream()
                .anyMatch(it ->
                        it.resource().equals(job.resource())
                                && job.host().equals(Optional.of(it.from())));
    }

    public Stream<String> notes() {
        return delayingJobs().stream().map(it -> it.sentence() + " " + it.advice());
    }

    /// Refuses `systole migrate`, whose rule would expire during a long backup. A drain waits instead. A migration that is
    /// due even without the request is no reason to refuse it.
    Optional<String> refusal(Request request) {
        if (!(request instanceof MigrateResource) || delayingJobs().isEmpty())
            return Optional.empty();
        ImpactReport anyway = plan.due().impact();
        return refusal(
                delayingJobs().stream().filter(it -> !leaves(it, anyway)),
                "Repeat the command then.");
    }

    /// Refuses any migration if the scheduler would not wait for the job. Under `pacemaker` the failed attempt restarts the VM.
    Optional<String> refusalWithoutWaiting() {
        return plan.before().policy().has(Behavior.AWAIT_DISK_JOBS)
                ? Optional.empty()
                : refusal(
                        delayingJobs().stream(),
                        "Repeat the command then. To try anyway, add --force.");
    }

    private static Optional<String> refusal(Stream<VmFinding> jobs, String nextStep) {
        return Optional.of(jobs.map(VmFinding::sentence).collect(joining("\n")))
                .filter(it -> !it.isEmpty())
                .map(it -> it + " " + nextStep);
    }
}

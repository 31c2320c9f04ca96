package io.systole.host.service;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.FailedCheck.Occasion;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.ArrivalWatch;
import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.host.check.GuestAgent;
import io.systole.host.check.ServiceProber;
import io.systole.host.files.FileErrors;
import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.tools.ToolException;
import io.systole.scheduler.facts.service.ServiceWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Checks the service of a new domain within an operation of its resource agent: in `start`, in `migrate_from`, or else in the
/// first monitor. A failure becomes a note in the CIB, and the monitors repeat the check until it passes.
///
/// A file has the id of the domain and how far its check has come: `passed`, `starting END`, or the occasion of its failure.
final class OperationCheck {
    private static final String PASSED = "passed";
    private static final String STARTING = "starting ";
    private static final Duration AFTER_MIGRATION = Duration.ofSeconds(15);

    /// What is left for writing a note.
    private static final Duration RESERVE = Duration.ofSeconds(5);

    private final AgentContext context;
    private final ServiceProber prober;
    private final GuestAgent guest;
    private final String id;
    private final CheckSettings settings;
    private Optional<FailedCheck> note;

    private OperationCheck(
            AgentContext context, ServiceProber prober, GuestAgent guest, String id, Element vm) {
        this.context = context;
        this.prober = prober;
        this.guest = guest;
        this.id = id;
        settings = CheckSettings.of(vm).orElseThrow();
        note =
                ResourceSettings.value(vm, FailedCheck.ATTRIBUTE)
                        .flatMap(it -> FailedCheck.parse(context.vm(), it));
    }

    /// Returns empty if the VM has no check.
    static Optional<OperationCheck> of(AgentContext context, ServiceProber prober)
            throws IOException, ToolException {
        GuestAgent guest = context.guest();
        String id =
                context.id(guest)
                        .orElseThrow(
                                () -> new IOException("the hypervisor does not find the guest"));
        Files.writeString(context.file("domain"), guest.domain() + "\n");
        Element vm = context.resource();
        if (CheckSettings.of(vm).isPresent())
            return Optional.of(new OperationCheck(context, prober, guest, id, vm));
        Files.writeString(context.file("check"), id + " " + PASSED + "\n");
        return Optional.empty();
    }

    static String stateLine(AgentContext context) throws IOException {
        return FileErrors.exists(context.file("check"))
                ? Files.readString(context.file("check")).strip()
                : "";
    }

    /// Returns an empty text for a domain that was not checked yet.
    private String state() throws IOException {
        String line = stateLine(context);
        return line.startsWith(id + " ") ? line.substring(id.length() + 1) : "";
    }

    private void remember(String state) throws IOException {
        Files.writeString(context.file("check"), id + " " + state + "\n");
    }

    private Optional<Instant> awaitedUntil() throws IOException {
        return Optional.of(state())
                .filter(it -> it.startsWith(STARTING))
                .map(it -> Instant.ofEpochSecond(Long.parseLong(it.substring(STARTING.length()))));
    }

    /// Makes at least one attempt.
    private CheckResult repeat(Duration time, Instant deadline) throws InterruptedException {
        Instant end = Collections.min(List.of(Instant.now().plus(time), deadline));
        while (true) {
            long seconds =
                    Math.clamp(
                            Duration.between(Instant.now(), deadline).toSeconds(),
                            2,
                            ServiceCheck.LIMIT.toSeconds());
            CheckResult result =
                    prober.attempt(settings.spec(), Duration.ofSeconds(seconds), guest::check)
                            .join();
            if (isFinal(result) || Instant.now().plusSeconds(1).isAfter(end)) return result;
            Thread.sleep(1000);
        }
    }

    /// A name may resolve only when its guest is up, but no waiting gives a guest an agent.
    private boolean isFinal(CheckResult result) {
        return result.hasPassed()
                || (!result.hasRun()
                        && !settings.check().allowsWitness()
                        && !HostSlowness.isNamedIn(result.output()));
    }

    private CheckResult check(Occasion occasion, Duration time, Instant deadline)
            throws IOException, ToolException, InterruptedException {
        Instant began = Instant.now();
        CheckResult result = repeat(time, deadline);
        record(occasion, began, result);
        return result;
    }

    /// An earlier failure stays, so that no migration is blamed for it. A pass on this host does not refute one from outside.
    private void record(Occasion occasion, Instant began, CheckResult result)
            throws IOException, ToolException {
        if (result.hasPassed()) {
            if (note.filter(it -> it.occasion() != Occasion.OUTSIDE).isPresent())
                context.removeNote();
            remember(PASSED);
            return;
        }
        Optional<FailedCheck> earlier = note.filter(it -> it.hasRun() || !result.hasRun());
        if (earlier.isEmpty()) context.note(occasion, began, result);
        remember(earlier.map(FailedCheck::occasion).orElse(occasion).word());
    }

    /// The controller decides nothing while an operation runs. So a start that Systole has planned ends at once.
    ///
    /// @return whether [#await] has to follow, in the background
    boolean start(Instant deadline) throws IOException, ToolException, InterruptedException {
        if (note.isPresent()) context.removeNote();
        note = Optional.empty();
        Instant end = Instant.now().plus(settings.timeout());
        boolean mayEndAtOnce = !context.operation(ServiceWait.META).isEmpty();
        if (mayEndAtOnce && context.announceWait(end.plus(RESERVE))) {
            remember(STARTING + end.getEpochSecond());
            return true;
        }
        check(Occasion.START, settings.timeout(), deadline);
        if (mayEndAtOnce) context.endWait();
        return false;
    }

    /// Returns when the service answers, its time is up, or the guest is gone.
    void await() throws IOException, ToolException, InterruptedException {
        Optional<Instant> end = awaitedUntil();
        while (end.isPresent()) {
            CheckResult result = repeat(Duration.ofSeconds(3), end.get());
            if (!awaitedUntil().equals(end)
                    || (!result.hasPassed() && !context.id(guest).equals(Optional.of(id)))) return;
            if (isFinal(result) || Instant.now().plusSeconds(1).isAfter(end.get())) {
                if (result.hasPassed()
                        || CheckSettings.of(context.resource())
                                .filter(it -> it.spec().equals(settings.spec()))
                                .isPresent()) record(Occasion.START, Instant.now(), result);
                return;
            }
        }
    }

    void arrive(Instant deadline) throws IOException, ToolException, InterruptedException {
        if (settings.isPaused(Instant.now())) remember(PASSED);
        else if (settings.check().allowsWitness() && context.usesMacvtap()) {
            // This host may not reach its own guest, so a failure here says nothing against it.
            if (settings.isRegular()) {
                remember(PASSED);
                awaitWitness(deadline);
            } else check(Occasion.OTHER, AFTER_MIGRATION, deadline);
        } else if (check(Occasion.MIGRATION, AFTER_MIGRATION, deadline).hasPassed()
                && settings.isRegular()) awaitWitness(deadline);
    }

    /// Keeps the turn of this migration until another host has reached the service, or it is known to be cut off.
    private void awaitWitness(Instant deadline) throws ToolException, InterruptedException {
        Instant end =
                Collections.min(List.of(Instant.now().plus(ArrivalWatch.LONGEST_HOLD), deadline));
        while (Instant.now().isBefore(end) && context.isArrivalHeld()) Thread.sleep(250);
    }

    /// Only a monitor may fail: the agents repeat the script in their other operations.
    ///
    /// @return the failure for which the monitor must fail
    Optional<CheckResult> monitor(Instant deadline)
            throws IOException, ToolException, InterruptedException {
        String state = state();
        Optional<Instant> end = awaitedUntil();
        if (end.isPresent()) {
            // Once its time is over, the check in the background has been killed.
            if (Instant.now().isAfter(end.get().plus(RESERVE))) {
                check(Occasion.START, Duration.ZERO, deadline);
                context.endWait();
            }
            return Optional.empty();
        }
        if (settings.isPaused(Instant.now())
                || state.equals(PASSED)
                || (!state.isEmpty() && note.isEmpty())) {
            remember(PASSED);
            return Optional.empty();
        }
        // Xen's agent calls no script in `migrate_from`.
        CheckResult result =
                state.isEmpty()
                        ? check(
                                hasJustArrived() ? Occasion.MIGRATION : Occasion.OTHER,
                                AFTER_MIGRATION,
                                deadline)
                        : check(note.orElseThrow().occasion(), Duration.ZERO, deadline);
        return result.hasFailed()
                        && state().equals(Occasion.MIGRATION.word())
                        && context.restartsAfterMigration()
                ? Optional.of(result)
                : Optional.empty();
    }

    /// Not if the guest was seen here after that migration: it has rebooted since, or its check is new.
    private boolean hasJustArrived() throws IOException, ToolException {
        Path file = context.file("check");
        Instant seen =
                FileErrors.exists(file)
                        ? Files.getLastModifiedTime(file).toInstant()
                        : Instant.EPOCH;
        Instant began = context.lastArrival();
        return began.isAfter(seen) && began.plus(Duration.ofMinutes(10)).isAfter(Instant.now());
    }

    /// Makes one attempt for an operator.
    CheckResult now() throws IOException, ToolException, InterruptedException {
        Instant deadline = Instant.now().plus(ServiceCheck.LIMIT).plusSeconds(1);
        return awaitedUntil().isPresent() || settings.isPaused(Instant.now())
                ? repeat(Duration.ZERO, deadline)
                : check(Occasion.OTHER, Duration.ZERO, deadline);
    }
}

package io.systole.hosts.chaos;

import static io.systole.hosts.chaos.Administrator.tell;
import static io.systole.hosts.chaos.WindowScore.WINDOW;
import static io.systole.hosts.chaos.WindowScore.seconds;
import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.chaos.AdministrationRound.Action;
import io.systole.hosts.chaos.AdministrationRound.Step;
import io.systole.hosts.chaos.Administrator.Exposure;
import io.systole.hosts.chaos.WindowScore.Hit;
import io.systole.hosts.chaos.WindowScore.Outcome;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plays rounds of an administrator's work on added libvirt guests. Each ends with a reboot or the loss of a host.
///
/// Afterwards each guest must run, with all its writes, its TPM and its UEFI variables. Only a guest whose host was lost within
/// [WindowScore#WINDOW] of a change of its disk may stay down, and may lose writes unless the cluster knew of the change. After a
/// broken promise the hosts' logs are saved, and the next round gets a new cluster.
public final class AdministrationChaos {
    /// A guest that has not started so long after the cluster was idle stays down.
    private static final Duration START = Duration.ofSeconds(15);

    private final boolean isPatient;
    private final List<String> findings = new ArrayList<>();
    private final WindowScore score = new WindowScore();
    private int rounds;

    private AdministrationChaos(boolean isPatient) {
        this.isPatient = isPatient;
    }

    /// @param seed the one of the first round, which also decides on the number of hosts
    /// @param time after which no new round begins. Its second half is played with the other number of hosts.
    /// @return broken promises, each with its seed and the directory of its logs
    public static List<String> play(long seed, Duration time) throws IOException {
        var chaos = new AdministrationChaos(false);
        chaos.rounds(seed, time.dividedBy(2));
        if (time.isPositive()) chaos.rounds(seed + 1, time.dividedBy(2));
        return chaos.report();
    }

    /// One round for a busy machine: its host goes down only when Systole has caught up, and no loss is excused.
    public static List<String> playPatiently(long seed) throws IOException {
        var chaos = new AdministrationChaos(true);
        chaos.rounds(seed, Duration.ZERO);
        return chaos.report();
    }

    private List<String> report() {
        System.out.printf("%n%d rounds of administration: %s%n", rounds, score);
        return findings;
    }

    private void rounds(long first, Duration time) throws IOException {
        Instant end = Instant.now().plus(time);
        long seed = first;
        do {
            try (var domains =
                            DomainCluster.start(ChaosCluster.hosts(seed).toArray(String[]::new));
                    var administrator = new Administrator(domains, score)) {
                boolean isUsable;
                do {
                    isUsable = round(domains, administrator, seed);
                    seed += 2;
                } while (isUsable && Instant.now().isBefore(end));
            }
        } while (Instant.now().isBefore(end));
    }

    private boolean round(DomainCluster domains, Administrator administrator, long seed) {
        System.out.printf(
                "%nround of administration -Dseed=%d, %d hosts, from %s%n",
                seed, domains.hosts().size(), Instant.now());
        rounds++;
        var round = AdministrationRound.draw(seed);
        var problems = new ArrayList<String>();
        try {
            for (Step step : round.work()) {
                pause(step.pause());
                administrator.perform(step);
                if (step.action() == Action.RESTART || step.action() == Action.MIGRATE)
                    administrator.guests().stream()
                            .filter(guest -> guest.name().equals(step.guest()))
                            .forEach(guest -> problems.addAll(guest.losses()));
            }
            // The window excuses nothing that has happened before the loss of the host.
            for (WritingGuest guest : administrator.guests())
                problems.addAll(guest.lostWritesSoFar());
            if (isPatient) administrator.allowToCatchUp();
            else pause(round.end().pause());
            administrator.perform(round.end());
            domains.untilWhole();
            judge(domains, administrator, round.end().action() != Action.REBOOT, problems);
            if (problems.isEmpty()) untilAtRest(domains, administrator);
        } catch (AssertionError | IllegalStateException e) {
            problems.add(e.getMessage());
        }
        administrator.forgetChanges();
        if (problems.isEmpty()) return true;
        Path records = domains.cluster().save("administration-" + seed);
        problems.forEach(problem -> tell("BROKEN: " + problem));
        findings.add("-Dseed=%d (%s): %s".formatted(seed, records, String.join("; ", problems)));
        return false;
    }

    private void judge(
            DomainCluster domains,
            Administrator administrator,
            boolean isHostLost,
            List<String> problems) {
        var hits = new ArrayList<Hit>();
        try {
            for (WritingGuest guest : administrator.guests()) {
                Optional<Exposure> exposure =
                        administrator
                                .exposure(guest)
                                .filter(it -> !isPatient && it.delay().compareTo(WINDOW) <= 0);
                if (exposure.isPresent())
                    hits.add(withinWindow(domains, guest, exposure.get(), problems));
                else problems.addAll(guest.lostWrites());
                problems.addAll(guest.lostState());
            }
        } finally {
            if (isHostLost) score.addHostLoss(hits);
        }
    }

    private static Hit withinWindow(
            DomainCluster domains, WritingGuest guest, Exposure exposure, List<String> problems) {
        String when = " (its host was lost %s after a change)".formatted(seconds(exposure.delay()));
        if (!guest.writesWithin(START)) {
            tell(
                    "%s stays down%s: %s"
                            .formatted(guest, when, domains.systole("why " + guest).output()));
            domains.editDisk(domains.anyHost(), guest, exposure.change().image()).expectSuccess();
            // A start on an image that was deleted has failed.
            domains.systole("cleanup " + guest);
            problems.addAll(guest.lostWrites());
            return new Hit(exposure.delay(), Outcome.STAYED_DOWN);
        }
        List<String> losses = guest.lostWrites();
        losses.forEach(loss -> tell(loss + when));
        if (exposure.change().discovery().isPresent())
            losses.forEach(loss -> problems.add(loss + ", though the cluster knew of the change"));
        return new Hit(exposure.delay(), losses.isEmpty() ? Outcome.UNHARMED : Outcome.LOST_WRITES);
    }

    /// Each host must come to have each guest's disk and last edit in its definition, without a command.
    private static void untilAtRest(DomainCluster domains, Administrator administrator) {
        for (WritingGuest guest : administrator.guests()) {
            String image = guest.images().getFirst();
            until(
                    "each definition of %s has %s".formatted(guest, image),
                    Duration.ofSeconds(1),
                    () -> domains.hasFollowed(guest, image));
            String edit = administrator.lastEdit(guest);
            for (Host host : domains.hosts())
                until(
                        "the definition of %s on %s has '%s'".formatted(guest, host, edit),
                        () -> guest.definitionOn(host).contains(edit));
        }
        domains.untilProtected();
    }
}

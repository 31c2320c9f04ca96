package io.systole.hosts.chaos;

import static io.systole.hosts.cluster.Await.atMost;
import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.chaos.AdministrationRound.Step;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Adds the guests to a cluster, and carries out the steps of its rounds.
///
/// Systole may refuse a command, for example while a definition is being updated. libvirt's commands must succeed.
final class Administrator implements AutoCloseable {
    /// The host of a guest was lost so long after the last change of its disk.
    record Exposure(DiskChange change, Duration delay) {}

    private final DomainCluster domains;
    private final WindowScore score;
    private final Map<String, WritingGuest> guests = new LinkedHashMap<>();
    private final Map<WritingGuest, DiskChange> changes = new LinkedHashMap<>();
    private final Map<WritingGuest, String> edits = new LinkedHashMap<>();
    private final Map<WritingGuest, Exposure> exposures = new LinkedHashMap<>();
    private int editCount;

    Administrator(DomainCluster domains, WindowScore score) {
        this.domains = domains;
        this.score = score;
        for (String name : AdministrationRound.GUESTS)
            guests.put(name, domains.define(name, host(guests.size())));
        domains.add(guests().toArray(WritingGuest[]::new));
        domains.untilProtected();
    }

    Collection<WritingGuest> guests() {
        return guests.values();
    }

    /// Of a guest whose host was lost by the last step.
    Optional<Exposure> exposure(WritingGuest guest) {
        return Optional.ofNullable(exposures.get(guest));
    }

    /// What the last successful edit has put in the guest's definition; empty if there was none.
    String lastEdit(WritingGuest guest) {
        return edits.getOrDefault(guest, "");
    }

    /// Gives Systole the time to note all changes so far.
    void allowToCatchUp() {
        changes.forEach((guest, change) -> domains.allowToFollow(guest, change.image()));
        atMost(
                DomainCluster.PATIENCE,
                () -> changes.values().stream().noneMatch(DiskChange::isObserved));
    }

    /// The disks are what they are now, whatever has happened before.
    void forgetChanges() {
        changes.values().forEach(DiskChange::abandon);
        changes.clear();
        exposures.clear();
    }

    void perform(Step step) {
        WritingGuest guest = guests.get(step.guest());
        if (guest == null) throw new IllegalArgumentException("no guest " + step.guest());
        Host home = guest.host();
        switch (step.action()) {
            case SNAPSHOT -> change(guest, "takes a snapshot", guest::snapshot);
            case COMMIT -> {
                if (guest.images().size() == 1) change(guest, "takes a snapshot", guest::snapshot);
                replace(guest, "commits its overlays", guest::commit);
            }
            case COPY_TO_RAW -> replace(guest, "is copied", () -> guest.copy("img"));
            case COPY_TO_QCOW2 -> replace(guest, "is copied", () -> guest.copy("qcow2"));
            case EDIT -> edit(guest, host(step.number()));
            case RESTART -> {
                type(guest, "restart %s --yes".formatted(guest));
                // The boot has changed them.
                guest.allowToSaveVariables();
            }
            case MIGRATE -> {
                var others = domains.hosts().stream().filter(it -> !it.equals(home)).toList();
                type(
                        guest,
                        "migrate %s %s"
                                .formatted(guest, others.get(step.number() % others.size())));
            }
            case EMPTY_DIRECTORY -> {
                tell(host(step.number()) + " loses its directory of definitions");
                host(step.number())
                        .attempt(
                                "find %s -mindepth 1 -delete".formatted(DomainCluster.DEFINITIONS));
            }
            case REBOOT -> {
                tell(home + " is rebooted");
                domains.cluster().shutDown(home);
                changes.values().forEach(DiskChange::abandon);
                home.boot();
            }
            case CUT_POWER -> lose(home, "power", home::cutPower);
            case CUT_NETWORK -> lose(home, "network", home::unplug);
        }
    }

    private void change(WritingGuest guest, String what, Supplier<String> action) {
        Optional.ofNullable(changes.get(guest)).ifPresent(DiskChange::abandon);
        var change = new DiskChange(domains, guest, action.get());
        changes.put(guest, change);
        score.add(change);
        tell("%s %s on %s, and writes to %s".formatted(guest, what, guest.host(), change.image()));
    }

    private void replace(WritingGuest guest, String what, Supplier<String> action) {
        List<String> former = guest.images();
        change(guest, what, action);
        guest.deleteUnused(former);
    }

    /// Replaces the description.
    private void edit(WritingGuest guest, Host host) {
        String line = "edit %d;".formatted(++editCount);
        String editor =
                "sed -i -e '/<description>/d' -e 's|</uuid>.*|&\\n  <description>%s</description>|'"
                        .formatted(line);
        Command edit =
                domains.commandLine(host).typeWithEditor(editor, "edit %s --yes".formatted(guest));
        // One that has failed may have come half-way, and either version may remain.
        edits.put(guest, edit.succeeded() ? line : "");
        tell("systole edit %s, on %s".formatted(guest, host), edit);
    }

    private void type(WritingGuest guest, String arguments) {
        tell("systole " + arguments, domains.systole(arguments));
        guest.untilWrites();
    }

    private void lose(Host host, String what, Runnable cut) {
        List<WritingGuest> residents =
                changes.keySet().stream().filter(it -> it.host().equals(host)).toList();
        int fencings = domains.cluster().power().fencings().size();
        changes.forEach((guest, change) -> {
            if (!residents.contains(guest)) return;
            change.abandon();
            exposures.put(guest, new Exposure(change, change.age()));
        });
        cut.run();
        tell("%s loses its %s".formatted(host, what));
        until(host + " is fenced", () -> domains.cluster().power().fencings().size() > fencings);
    }

    private Host host(int number) {
        return domains.hosts().get(number % domains.hosts().size());
    }

    /// A command may meet a snapshot or a repair, and refuse or ask to be repeated. Any other failure is a finding.
    private static void tell(String typed, Command command) {
        tell(
                command.succeeded()
                        ? typed
                        : "%s: ends with %d: %s"
                                .formatted(typed, command.exitCode(), command.output()));
        if (command.exitCode() == 1 && !command.output().contains("meanwhile"))
            throw new AssertionError(typed + " has failed: " + command.output());
    }

    static void tell(String sentence) {
        System.out.printf("  %s  %s%n", Instant.now().toString().substring(11, 19), sentence);
    }

    @Override
    public void close() {
        forgetChanges();
    }
}

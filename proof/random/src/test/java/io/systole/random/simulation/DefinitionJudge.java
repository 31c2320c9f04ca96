package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.NodeName;
import io.systole.random.definition.SimulatedDefinitions;
import io.systole.random.definition.SimulatedGuest;
import io.systole.random.definition.SimulatedLibvirt;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Judges each boot of a simulated guest: it must have the latest image and state, except inside the windows that the manual
/// states. It goes by what the guests have really written.
final class DefinitionJudge {
    /// How long an unhindered host may take to secure a change of its guest.
    private static final Duration WINDOW = Duration.ofSeconds(2);

    /// How long an unhindered host may take to notice that its copies were restored.
    private static final Duration SCAN = Duration.ofSeconds(6);

    enum Count {
        CHANGES_OF_IMAGES,
        CHANGES_OF_STATE,
        EDITS,
        ADDITIONS,
        REMOVALS,
        BOOTS,
        /// The guest has ended within [#WINDOW] of the change.
        OLD_IMAGE_IN_WINDOW,
        /// It has ended later, but its host was hindered meanwhile.
        OLD_IMAGE_WHILE_HINDERED,
        OLD_IMAGE_FROM_BACKUP,
        OLD_STATE_IN_WINDOW,
        OLD_STATE_WHILE_HINDERED,
        /// The restored definition has named a former state directory.
        OLD_STATE_FROM_BACKUP,
        /// A VM has needed `systole edit` after the faults had ended.
        LEFT_TO_OPERATOR
    }

    /// The changes of one guest's image or state, by their numbers.
    private static final class Changes {
        private record Change(long number, Instant at) {}

        final Deque<Change> open = new ArrayDeque<>();
        long latest;
        long secured;
        boolean isOverdue;

        void update(long number, Instant now, Instant unhinderedSince) {
            if (number > latest) open.add(new Change(number, now));
            latest = Math.max(latest, number);
            Instant limit = now.minus(WINDOW);
            while (!open.isEmpty()
                    && !open.getFirst().at.isAfter(limit)
                    && !unhinderedSince.isAfter(limit)) secured = open.removeFirst().number;
            isOverdue = !open.isEmpty() && !open.getFirst().at.isAfter(limit);
        }

        void secure(long number) {
            open.clear();
            latest = Math.max(latest, number);
            secured = number;
        }
    }

    private static final class Vm {
        final Changes images = new Changes();
        final Changes states = new Changes();
        Optional<NodeName> host = Optional.empty();
        Instant unhinderedSince = Instant.EPOCH;
        int starts;
        int stops;
        boolean isConfigured = true;

        /// Whether `add` has begun since the removal.
        boolean isBeingAdded;
    }

    private final SimulatedCluster cluster;
    private final SimulatedDefinitions definitions;
    private final Consumer<String> broken;
    private final Map<String, Vm> vms = new LinkedHashMap<>();
    private final Map<Count, Integer> counts = new EnumMap<>(Count.class);

    /// The time until which each host may take restored copies for current.
    private final Map<NodeName, Instant> restored = new LinkedHashMap<>();

    private Instant lastUpdate = Instant.EPOCH;

    DefinitionJudge(
            SimulatedCluster cluster, SimulatedDefinitions definitions, Consumer<String> broken) {
        this.cluster = cluster;
        this.definitions = definitions;
        this.broken = broken;
        cluster.resources().vms().forEach(it -> vms.put(it, new Vm()));
    }

    Map<Count, Integer> counts() {
        return counts;
    }

    void count(Count count) {
        counts.merge(count, 1, Integer::sum);
    }

    void restored(NodeName host) {
        restored.put(host, cluster.now().plus(SCAN));
    }

    /// Call this after each event, and whenever time has passed.
    void update() {
        Instant now = cluster.now();
        restored.replaceAll((host, end) ->
                !end.isBefore(lastUpdate) && isHindered(host) ? now.plus(SCAN) : end);
        vms.forEach((name, vm) -> {
            SimulatedGuest guest = definitions.guest(name);
            var counters = cluster.running().counters(name, now);
            if (counters.twice() > 0) broken.accept(name + " runs twice");
            judgeMembership(name, vm, counters.stops());
            if (counters.starts() > vm.starts) judge(name, vm, guest);
            vm.starts = counters.starts();
            Optional<NodeName> host = cluster.running().host(name);
            if (host.isPresent()) {
                // The helper skips a guest whose definition is missing, or that is not in the
                // cluster.
                if (!host.equals(vm.host)
                        || isHindered(host.get())
                        || definitions.host(host.get()).copies().of(name).isEmpty()
                        || !vm.isConfigured) vm.unhinderedSince = now;
                vm.images.update(guest.writes(), now, vm.unhinderedSince);
                vm.states.update(guest.state(), now, vm.unhinderedSince);
                // What the CIB knows is outside any window.
                if (!vm.images.open.isEmpty()
                        && notes(name).outdatedDisks().stream()
                                .anyMatch(it -> it.used().equals(guest.image())))
                    vm.images.secure(guest.writes());
            }
            vm.host = host;
        });
        lastUpdate = now;
    }

    private void judgeMembership(String name, Vm vm, int stops) {
        if (stops > vm.stops && !vm.isConfigured)
            broken.accept(name + " is stopped after its removal");
        vm.stops = stops;
        if (vm.isConfigured == isConfigured(name)) return;
        vm.isConfigured = !vm.isConfigured;
        vm.isBeingAdded = false;
        count(vm.isConfigured ? Count.ADDITIONS : Count.REMOVALS);
        if (vm.isConfigured && libvirts().anyMatch(it -> it.autostarts(name)))
            broken.accept(name + " is added with its autostart");
    }

    /// The added VM must have at least the image that it had when the first `add` began.
    void beginsAddition(String name) {
        Vm vm = Objects.requireNonNull(vms.get(name));
        if (isReleased(name)) vm.images.secure(definitions.guest(name).writes());
        vm.isBeingAdded = true;
    }

    boolean isConfigured(String vm) {
        return ResourceSettings.find(cluster.document(), vm).isPresent();
    }

    /// Whether the VM is out of the cluster, and no `add` has begun.
    boolean isReleased(String vm) {
        return !isConfigured(vm) && !Objects.requireNonNull(vms.get(vm)).isBeingAdded;
    }

    boolean isDefinedInLibvirt(String vm) {
        return libvirts().anyMatch(it -> it.defines(vm));
    }

    private Stream<SimulatedLibvirt> libvirts() {
        return cluster.hosts().stream().map(it -> definitions.host(it.name()).libvirt());
    }

    private boolean isHindered(NodeName host) {
        return definitions.host(host).lastFault().isAfter(lastUpdate)
                || !cluster.host(host).isUp()
                || !cluster.document().attribute("have-quorum", "").equals("1");
    }

    private void judge(String name, Vm vm, SimulatedGuest guest) {
        SimulatedGuest.Boot boot = guest.boots().getLast();
        count(Count.BOOTS);
        boolean isFromBackup =
                !boot.readAt().isAfter(restored.getOrDefault(boot.host(), Instant.EPOCH));
        if (boot.lostWrites()) {
            // A full copy leaves no trace in the images, so only it has a window.
            if (boot.lastWrite() >= vm.images.secured && !boot.isRelated())
                count(
                        vm.images.isOverdue
                                ? Count.OLD_IMAGE_WHILE_HINDERED
                                : Count.OLD_IMAGE_IN_WINDOW);
            else if (isFromBackup) count(Count.OLD_IMAGE_FROM_BACKUP);
            else
                broken.accept(
                        "%s boots on %s from the outdated image %s"
                                .formatted(name, boot.host(), boot.image()));
        }
        if (boot.lostState()) {
            if (boot.state() >= vm.states.secured)
                count(
                        vm.states.isOverdue
                                ? Count.OLD_STATE_WHILE_HINDERED
                                : Count.OLD_STATE_IN_WINDOW);
            else if (isFromBackup) count(Count.OLD_STATE_FROM_BACKUP);
            else broken.accept("%s boots on %s with outdated state".formatted(name, boot.host()));
        }
        // After a loss, the guest is on another image than before, which is a change like any
        // other.
        vm.images.secure(boot.lostWrites() ? 0 : guest.writes());
        vm.states.secure(guest.state());
    }

    private DefinitionNotes notes(String vm) {
        return DefinitionNotes.of(cluster.document(), vm);
    }

    /// Returns whether the VM is in one of the two states that the manual leaves to the operator: it is down with an outdated
    /// disk, or all copies of its current version are lost.
    boolean needsOperator(String vm) {
        if (!isConfigured(vm)) return false;
        DefinitionNotes notes = notes(vm);
        return (!notes.outdatedDisks().isEmpty() && cluster.running().host(vm).isEmpty())
                || cluster.hosts().stream()
                        .noneMatch(it ->
                                definitions
                                        .host(it.name())
                                        .copies()
                                        .of(vm)
                                        .filter(copy ->
                                                copy.isAtLeast(notes.version().orElseThrow()))
                                        .isPresent());
    }

    void expectCurrent(String vm) {
        if (!isConfigured(vm)) broken.accept(vm + " can't be added");
        if (isDefinedInLibvirt(vm)) broken.accept("libvirt keeps its own definition of " + vm);
        Element document = cluster.document();
        if (CibValues.option(document, ResourceRelease.option(document)).isPresent())
            broken.accept("a removal stays incomplete");
        DefinitionNotes notes = notes(vm);
        for (SimulatedHost host : cluster.hosts())
            if (definitions
                    .host(host.name())
                    .copies()
                    .of(vm)
                    .filter(it ->
                            it.version().equals(notes.version())
                                    && it.text()
                                            .contains("'" + definitions.guest(vm).image() + "'"))
                    .isEmpty())
                broken.accept("%s lacks the current definition of %s".formatted(host.name(), vm));
        if (!notes.outdatedHosts().isEmpty() || !notes.outdatedDisks().isEmpty())
            broken.accept(vm + " is still noted as outdated");
        if (cluster.running().host(vm).isEmpty()) broken.accept(vm + " stays down");
    }
}

package io.systole.control.guest.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.IncompatibleHosts;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedPresence;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Compares the guests of one host with the [HostPlatform]s of the others, and notes the [IncompatibleHosts] in the CIB. Among equal
/// hosts nothing is written.
///
/// A guest with the host's processor needs only what it had when it booted. So a second note lists the features of other hosts that
/// it has never had. Without that note, it is taken to need all features of its present host.
public final class CompatibilityNotes {
    private static final int MAX_NAMED = 12;

    /// QEMU lists these for AMD's processors only up to 10.0, but still gives them to the machine types of that time.
    private static final List<String> EMULATED_ON_AMD =
            List.of(
                    "arch-capabilities",
                    "rdctl-no",
                    "mds-no",
                    "gds-no",
                    "rfds-no",
                    "pschange-mc-no",
                    "skip-l1dfl-vmentry");

    private static final Pattern MACHINES_AFTER_10_0 =
            Pattern.compile("pc-\\w+-(10\\.[1-9]|1[1-9]\\.|[2-9]\\d\\.).*");

    private final NodeName host;
    private final HostPlatform own;
    private final Map<NodeName, HostPlatform> platforms;
    private final List<NodeName> hosts;
    private final Instant now;

    public CompatibilityNotes(Element document, NodeName host, HostPlatform own, Instant now) {
        this.host = host;
        this.own = own;
        this.platforms = new LinkedHashMap<>(HostPlatform.all(document));
        platforms.put(host, own);
        this.hosts = List.copyOf(CibValues.clusterNodes(document).keySet());
        this.now = now;
        for (NodeName it : hosts)
            CibValues.attribute(document, it, IncompatibleHosts.SAVED_PLATFORM)
                    .ifPresent(saved -> platforms.putIfAbsent(it, HostPlatform.parse(saved)));
    }

    /// Returns the CIB with current notes; `document` itself if they are.
    ///
    /// @param guests   by VM
    /// @param rebooted the VMs whose guests are known to have booted since the last call. The histories show more of them
    public Element in(Element document, Map<String, GuestNeeds> guests, Set<String> rebooted) {
        Element changed = withSavedPlatform(document);
        for (Element vm : ResourceSettings.all(document).toList()) {
            GuestNeeds needs = guests.get(vm.id());
            if (needs == null) continue;
            String noted =
                    ResourceSettings.value(vm, IncompatibleHosts.UNUSED_FEATURES)
                            .filter(it ->
                                    it.matches("\\d{1,12} \\S+")
                                            && !rebooted.contains(vm.id())
                                            && !hasStartedSince(document, vm.id(), it))
                            .orElse("");
            Set<String> unused =
                    needs.processor() instanceof GuestNeeds.HostProcessor
                            ? unusedFeatures(noted)
                            : Set.of();
            String since =
                    noted.isEmpty() ? Long.toString(now.getEpochSecond()) : noted.split(" ", 2)[0];
            Element updated =
                    set(
                            changed,
                            vm,
                            IncompatibleHosts.UNUSED_FEATURES,
                            unused.isEmpty() ? "" : since + " " + String.join(",", unused));
            updated =
                    set(
                            updated,
                            vm,
                            IncompatibleHosts.ATTRIBUTE,
                            incompatible(vm, needs, unused).format());
            // Two hosts with a guest of the same VM would overwrite each other's notes without end.
            if (updated != changed && isOnlyHere(document, vm.id())) changed = updated;
        }
        return changed;
    }

    /// The records of a lost host don't count, nor does the migration that it had begun. They last until it returns.
    private boolean isOnlyHere(Element document, String vm) {
        var histories = OperationHistories.of(document);
        return hosts.stream()
                .filter(it -> CibValues.isOnline(document, it))
                .filter(it -> RecordedPresence.of(histories.entries(it.value(), vm)).isActive())
                .toList()
                .equals(List.of(host));
    }

    private Element withSavedPlatform(Element document) {
        Optional<String> saved =
                CibValues.attribute(document, host, IncompatibleHosts.SAVED_PLATFORM);
        boolean mayLack =
                !platforms.values().stream().allMatch(own::includes)
                        || (saved.isPresent() && platforms.size() < hosts.size());
        if (!mayLack)
            return saved.isEmpty()
                    ? document
                    : CibValues.withoutAttributeAndEmptyBlock(
                            document, host, IncompatibleHosts.SAVED_PLATFORM);
        return saved.equals(Optional.of(own.format()))
                ? document
                : CibValues.withAttribute(
                        document, host, IncompatibleHosts.SAVED_PLATFORM, own.format());
    }

    private boolean hasStartedSince(Element document, String vm, String note) {
        long since = Long.parseLong(note.split(" ", 2)[0]);
        return CibValues.nodeState(document, host).stream()
                .flatMap(Element::selfAndDescendants)
                .filter(it -> it.attribute("operation_key", "").equals(vm + "_start_0"))
                .anyMatch(it ->
                        LenientParser.integer(it.attribute("last-rc-change", "")).orElse(0)
                                > since);
    }

    /// A feature that all hosts have no longer matters, so the note ends with an upgrade of all hosts.
    private Set<String> unusedFeatures(String note) {
        var unused = new TreeSet<String>();
        if (own.knowsProcessor()) platforms.values().forEach(it -> unused.addAll(it.features()));
        own.features().forEach(unused::remove);
        if (!note.isEmpty()) unused.addAll(List.of(note.split(" ", 2)[1].split(",")));
        unused.removeIf(feature ->
                hosts.stream()
                        .allMatch(it ->
                                platforms
                                        .getOrDefault(it, HostPlatform.UNKNOWN)
                                        .features()
                                        .contains(feature)));
        return unused;
    }

    /// A host without a report keeps its entry.
    private IncompatibleHosts incompatible(Element vm, GuestNeeds needs, Set<String> unused) {
        var noted =
                IncompatibleHosts.parse(
                                vm.id(),
                                ResourceSettings.value(vm, IncompatibleHosts.ATTRIBUTE).orElse(""))
                        .defects();
        // A feature that this host lacks is evidently not needed.
        GuestNeeds.Model model =
                switch (needs.processor()) {
                    case GuestNeeds.HostProcessor(var disabled) ->
                            new GuestNeeds.Model(
                                    own.vendor(),
                                    own.features().stream()
                                            .filter(it ->
                                                    !disabled.contains(it) && !unused.contains(it))
                                            .toList());
                    case GuestNeeds.Model(var vendor, var features) ->
                            new GuestNeeds.Model(
                                    vendor,
                                    features.stream().filter(own.features()::contains).toList());
                };
        var defects = new LinkedHashMap<NodeName, HostFact.Unfit>();
        for (NodeName other : hosts) {
            HostPlatform there = platforms.get(other);
            if (own.equals(there)) continue;
            (there == null
                            ? Optional.ofNullable(noted.get(other))
                            : defect(vm.id(), model, needs.machine(), there))
                    .ifPresent(it -> defects.put(other, it));
        }
        return new IncompatibleHosts(defects);
    }

    private Optional<HostFact.Unfit> defect(
            String vm, GuestNeeds.Model model, String machine, HostPlatform there) {
        if (!model.vendor().isEmpty()
                && !there.vendor().isEmpty()
                && !there.vendor().equals(own.vendor())
                && !there.vendor().equals(model.vendor()))
            return Optional.of(new HostFact.Unfit(vm, HostFact.Defect.CPU_VENDOR, model.vendor()));
        List<String> missing =
                model.features().stream()
                        .filter(it -> there.lacks(it) && !isEmulated(it, machine, there))
                        .toList();
        if (!missing.isEmpty())
            return Optional.of(
                    new HostFact.Unfit(vm, HostFact.Defect.CPU_FEATURES, names(missing)));
        // A type that no host lists belongs to another architecture or emulator.
        boolean lacksMachine =
                !there.machines().isEmpty()
                        && !there.machines().contains(machine)
                        && platforms.values().stream()
                                .anyMatch(it -> it.machines().contains(machine));
        return lacksMachine
                ? Optional.of(new HostFact.Unfit(vm, HostFact.Defect.MACHINE_TYPE, machine))
                : Optional.empty();
    }

    private static boolean isEmulated(String feature, String machine, HostPlatform there) {
        return there.vendor().equals("AMD")
                && EMULATED_ON_AMD.contains(feature)
                && !machine.isEmpty()
                && !MACHINES_AFTER_10_0.matcher(machine).matches();
    }

    private static String names(List<String> features) {
        return features.size() <= MAX_NAMED
                ? String.join(", ", features)
                : "%s and %d more"
                        .formatted(
                                String.join(", ", features.subList(0, MAX_NAMED)),
                                features.size() - MAX_NAMED);
    }

    private static Element set(Element document, Element vm, String name, String value) {
        if (ResourceSettings.value(vm, name).orElse("").equals(value)) return document;
        return value.isEmpty()
                ? ResourceSettings.without(document, vm.id(), name)
                : ResourceSettings.with(document, vm.id(), name, value);
    }
}

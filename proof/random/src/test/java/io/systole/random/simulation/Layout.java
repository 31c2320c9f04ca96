package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.simulated.ActualResources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// What the judges need to know of a configuration. It is read from the XML without the product's help, so it understands only
/// the simple forms that [MigratableCluster] writes.
///
/// @param resources    the top-level resources, without fence devices
/// @param singles      primitives that may run only once
/// @param machines     those that can migrate live
/// @param monitored    primitives with a recurring monitor
/// @param askedAgain   those with a monitor whose failure gets a second opinion
/// @param keptOnChange those with `on-change=keep`
/// @param partners     the primitives of each group, and of each colocation with anything but a clone
/// @param staying      those with `on-drain=stay`
/// @param stopsOnDrain whether any has `on-drain=stop`
/// @param blocksOnFailure whether a failed migration counts as a failure of the VM, by `on-fail=block`
record Layout(
        List<String> resources,
        List<String> singles,
        List<String> machines,
        List<String> monitored,
        List<String> askedAgain,
        List<String> keptOnChange,
        List<List<String>> partners,
        List<String> staying,
        List<String> mounts,
        List<String> replicated,
        List<Disk> disks,
        List<Dependency> dependencies,
        List<Dependency> optionalOrders,
        List<Dependency.OnAny> redundantDependencies,
        boolean hasUtilization,
        boolean stopsOnDrain,
        boolean blocksOnFailure) {

    /// A cloned resource, or a part of its [TrueStorage], that a VM uses on its host.
    ///
    /// @param colocated the VM can't run on a host without it
    record Disk(String machine, String resource, boolean promoted, boolean colocated) {
        boolean serves(NodeName host, ActualResources running) {
            Role role = running.role(resource, host);
            return promoted ? role == Role.PROMOTED : role != Role.STOPPED;
        }
    }

    static Layout of(Element document) {
        List<Element> tops =
                all(document, "resources").getFirst().children().stream()
                        .filter(it -> !it.attribute("class", "").equals("stonith"))
                        .toList();
        List<Element> singles =
                tops.stream()
                        .filter(it -> !it.is("clone"))
                        .flatMap(it -> all(it, "primitive").stream())
                        .toList();
        Predicate<Element> migrates = it -> has(it, "allow-migrate", "true");
        List<String> machines = ids(singles, migrates);
        var disks = new ArrayList<Disk>();
        for (Element top : tops)
            if (top.is("clone") || TrueStorage.in(document).containsValue(top))
                machines.forEach(machine -> disks.addAll(disks(document, top, machine)));
        return new Layout(
                ids(tops, _ -> true),
                ids(singles, _ -> true),
                machines,
                ids(all(document, "primitive"), Layout::isMonitored),
                ids(
                        all(document, "primitive"),
                        migrates.or(it -> has(it, "monitor-retries", "3"))
                                .and(Layout::isMonitored)),
                ids(singles, it -> has(it, "on-change", "keep")),
                partners(document, tops),
                ids(singles, it -> has(it, "on-drain", "stay")),
                ids(
                        all(document, "primitive"),
                        it -> it.attribute("type", "").equals("Filesystem")),
                ids(all(document, "primitive"), it -> it.attribute("type", "").equals("drbd")),
                disks,
                Dependency.in(document),
                Dependency.optionalIn(document),
                Dependency.OnAny.in(document),
                !all(document, "utilization").isEmpty(),
                has(document, "on-drain", "stop"),
                all(document, "op").stream()
                        .anyMatch(it -> it.attribute("on-fail", "").equals("block")));
    }

    boolean hasPartner(String resource) {
        return partners.stream().anyMatch(it -> it.contains(resource));
    }

    /// Returns the resource and all that it needs or must run with, also indirectly.
    Set<String> withNeeded(String resource) {
        var found = new LinkedHashSet<>(List.of(resource));
        for (int before = 0; before < found.size(); ) {
            before = found.size();
            for (Dependency it : dependencies) if (found.contains(it.then())) found.add(it.first());
            for (Dependency.OnAny it : redundantDependencies)
                if (found.contains(it.then())) found.addAll(it.firsts());
            for (Disk it : disks) if (found.contains(it.machine())) found.add(it.resource());
            for (List<String> it : partners) if (!Collections.disjoint(it, found)) found.addAll(it);
        }
        return found;
    }

    boolean arePartners(String one, String other) {
        return partners.stream().anyMatch(it -> it.contains(one) && it.contains(other));
    }

    private static List<Disk> disks(Element document, Element clone, String machine) {
        boolean colocated = links(document, "rsc_colocation", "with-rsc", clone, "rsc", machine);
        boolean ordered = links(document, "rsc_order", "first", clone, "then", machine);
        if (!colocated && (!ordered || has(clone, "clone-min", "1"))) return List.of();
        boolean promoted = has(clone, "promotable", "true");
        return all(clone, "primitive").stream()
                .map(part -> new Disk(machine, part.id(), promoted, colocated))
                .toList();
    }

    private static boolean links(
            Element document, String kind, String from, Element clone, String to, String machine) {
        return all(document, kind).stream()
                .anyMatch(it ->
                        it.attribute(from, "").equals(clone.id())
                                && it.attribute(to, "").equals(machine));
    }

    private static List<List<String>> partners(Element document, List<Element> tops) {
        var found = new ArrayList<List<Element>>();
        for (Element top : tops) if (top.is("group")) found.add(List.of(top));
        for (Element colocation : all(document, "rsc_colocation")) {
            var named =
                    List.of(colocation.attribute("rsc", ""), colocation.attribute("with-rsc", ""));
            List<Element> both = tops.stream().filter(it -> named.contains(it.id())).toList();
            if (both.stream().noneMatch(it -> it.is("clone"))) found.add(both);
        }
        return found.stream()
                .map(it ->
                        it.stream()
                                .flatMap(top -> all(top, "primitive").stream())
                                .map(Element::id)
                                .toList())
                .toList();
    }

    private static boolean isMonitored(Element primitive) {
        return all(primitive, "op").stream()
                .anyMatch(it -> it.attribute("name", "").equals("monitor"));
    }

    private static boolean has(Element resource, String name, String value) {
        return all(resource, "nvpair").stream()
                .anyMatch(it ->
                        it.attribute("name", "").equals(name)
                                && it.attribute("value", "").equals(value));
    }

    private static List<Element> all(Element parent, String name) {
        return parent.selfAndDescendants().filter(it -> it.is(name)).toList();
    }

    private static List<String> ids(List<Element> elements, Predicate<Element> wanted) {
        return elements.stream().filter(wanted).map(Element::id).toList();
    }
}

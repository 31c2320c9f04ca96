package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// For how long a VM was down in a period, for `systole history --summary`. All times are in seconds.
///
/// @param checked     whether it has a regular check at the end. Otherwise nothing may have noticed that its service was down
/// @param down        in which it did not run, also on request, or its service did not answer
/// @param notObserved before the history or the VM's first run begins, in gaps of the history, and without the regular check
///                    that it has at the end
public record Availability(
        String vm,
        boolean checked,
        long up,
        long down,
        long notObserved,
        int interruptions,
        long longest) {
    public static List<Availability> of(PastCibs cibs, Instant from, Instant until)
            throws IOException {
        var builder = new HistoryBuilder();
        var coverage = new Coverage(from);
        cibs.between(from, until, builder.andThen(coverage));
        ClusterHistory history = builder.history();
        var outages = new HashMap<String, List<ServiceOutage>>();
        ServiceOutage.merged(
                        Stream.concat(
                                history.timeline().serviceOutages().stream(),
                                history.timeline().downtimes().stream().map(ServiceOutage::of)))
                .forEach(it ->
                        outages.computeIfAbsent(it.resource(), _ -> new ArrayList<>()).add(it));
        var all = new ArrayList<Availability>();
        for (String vm : coverage.vms(until)) {
            List<ServiceOutage> own = outages.getOrDefault(vm, List.of());
            var down =
                    own.stream()
                            .mapToLong(it -> it.within(from, until).toSeconds())
                            .summaryStatistics();
            var unknown =
                    Stream.concat(
                            coverage.without(vm),
                            history.gaps().stream()
                                    .map(it ->
                                            new ServiceOutage(
                                                    vm, it.from(), Optional.of(it.until()))));
            long notUp =
                    ServiceOutage.merged(Stream.concat(own.stream(), unknown)).stream()
                            .mapToLong(it -> it.within(from, until).toSeconds())
                            .sum();
            all.add(
                    new Availability(
                            vm,
                            coverage.regular.containsKey(vm),
                            Duration.between(from, until).toSeconds() - notUp,
                            down.getSum(),
                            notUp - down.getSum(),
                            own.size(),
                            Math.max(0, down.getMax())));
        }
        return all;
    }

    /// Finds the times in which nothing is known of a VM's service.
    private static final class Coverage implements Consumer<JournalEntry> {
        private final Instant from;
        private final Map<String, Instant> firstRuns = new HashMap<>();

        /// Since when each VM has its regular check.
        private final Map<String, Instant> regular = new HashMap<>();

        /// By VM, the pauses of its check, and the times in which that could not run.
        private final Map<String, List<ServiceOutage>> blind = new HashMap<>();

        private List<ServiceOutage> open = List.of();
        private Optional<Element> document = Optional.empty();
        private List<String> resources = List.of();

        Coverage(Instant from) {
            this.from = from;
        }

        @Override
        public void accept(JournalEntry entry) {
            Element next = entry.update().document();
            if (document.filter(it -> CibValues.hasSameConfiguration(it, next)).isEmpty())
                readConfiguration(next, entry.at());
            document = Optional.of(next);
            if (firstRuns.keySet().containsAll(resources)) return;
            ActiveOnHost active = ActiveOnHost.in(next);
            for (NodeName host : CibValues.hosts(next).keySet())
                active.on(host).stream()
                        .filter(it -> !active.isBusy(it))
                        .forEach(it -> firstRuns.putIfAbsent(it, entry.at()));
        }

        private void readConfiguration(Element next, Instant at) {
            resources =
                    ResourceSettings.all(next)
                            .filter(it -> it.is("primitive"))
                            .map(Element::id)
                            .toList();
            var checks = new LinkedHashMap<>(CheckSettings.all(next));
            checks.values().removeIf(it -> !it.isRegular());
            regular.keySet().retainAll(checks.keySet());
            checks.keySet().forEach(it -> regular.putIfAbsent(it, at));
            open.forEach(it ->
                    blind.computeIfAbsent(it.resource(), _ -> new ArrayList<>())
                            .add(
                                    new ServiceOutage(
                                            it.resource(),
                                            it.from(),
                                            Optional.of(
                                                    it.until().filter(at::isAfter).orElse(at)))));
            open =
                    Stream.concat(
                                    checks.entrySet().stream()
                                            .filter(it -> it.getValue().isPaused(at))
                                            .map(it ->
                                                    new ServiceOutage(
                                                            it.getKey(),
                                                            at,
                                                            it.getValue().pausedUntil())),
                                    FailedCheckNotes.noted(next).stream()
                                            .filter(it -> !it.hasRun())
                                            .map(it ->
                                                    new ServiceOutage(
                                                            it.resource(), at, Optional.empty())))
                            .toList();
        }

        List<String> vms(Instant now) {
            return document.map(it ->
                            new Snapshot(it, now, _ -> Policy.PACEMAKER)
                                    .observe()
                                    .configured()
                                    .vms())
                    .orElse(List.of());
        }

        Stream<ServiceOutage> without(String vm) {
            var beginning =
                    Stream.of(
                                    Optional.ofNullable(firstRuns.get(vm)),
                                    Optional.of(regular.getOrDefault(vm, from)))
                            .map(it -> new ServiceOutage(vm, from, it));
            return Stream.of(
                            beginning,
                            blind.getOrDefault(vm, List.of()).stream(),
                            open.stream().filter(it -> it.resource().equals(vm)))
                    .flatMap(it -> it);
        }
    }
}

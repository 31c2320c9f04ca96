package io.systole.scheduler.order.graph;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.MemoryReport;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionGraph.Synapse;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Gives a host time to contradict its agent before a VM starts elsewhere. An agent that has lost the VM's definition reports a stop as
/// done, and a probe as "not running". So the start waits for a delayed probe of that host. `systoled` sees the pending probe, looks for
/// the guest, and aborts the transition with its report.
public record FormerHostProbes(Situation situation) {
    private static final Duration DELAY = Duration.ofSeconds(5);

    public TransitionGraph addedTo(TransitionGraph graph) {
        var starts = graph.steps().stream().filter(it -> isOfVm(it, Task.START)).toList();
        if (starts.isEmpty()) return graph;
        var synapses = new LinkedHashMap<Integer, Synapse>();
        graph.synapses().forEach(it -> synapses.put(it.step().id(), it));
        var stopsAndProbes =
                graph.steps().stream()
                        .filter(it -> isOfVm(it, Task.STOP) || isOfVm(it, Task.MONITOR))
                        .collect(groupingBy(Step::resource));
        int id = Collections.max(graph.stepsById().keySet());
        for (Node host : situation.nodes()) {
            // The starts that wait for nothing else there share a probe. One for each would take
            // minutes.
            Step shared = null;
            for (Step start : starts) {
                Primitive vm = vm(start).orElseThrow();
                List<Step> own = stopsAndProbes.getOrDefault(start.resource(), List.of());
                if (!mayDeny(host, vm, start) || !mayHaveGuest(host, vm, own)) continue;
                List<Integer> inputs = own.stream().map(Step::id).toList();
                boolean mayShare =
                        own.stream()
                                .allMatch(it ->
                                        isOfVm(it, Task.MONITOR)
                                                && inputs.containsAll(
                                                        requireNonNull(synapses.get(it.id()))
                                                                .inputs()));
                Step probe = mayShare && shared != null ? shared : probe(++id, start, vm, host);
                if (mayShare) shared = probe;
                synapses.putIfAbsent(
                        probe.id(),
                        new Synapse(synapses.size(), /* priority= */ 0, probe, List.of()));
                synapses.computeIfPresent(probe.id(), (_, it) -> waitingFor(inputs, it));
                synapses.replaceAll((step, it) ->
                        step == start.id() || shutsDown(it.step(), host)
                                ? waitingFor(List.of(probe.id()), it)
                                : it);
            }
        }
        return new TransitionGraph(
                graph.header(), List.copyOf(synapses.values()), graph.hopeless());
    }

    private Optional<Primitive> vm(Step step) {
        return step.resource()
                .flatMap(it -> situation.inventory().resource(it.id()))
                .map(it -> it instanceof Primitive vm ? vm : null)
                .filter(it -> it.isUnique() && it.agent().isLibvirtOrXen());
    }

    private boolean isOfVm(Step step, Task task) {
        return step.operation().equals(task) && step.intervalMillis() == 0 && vm(step).isPresent();
    }

    /// Whether the host is another one with `systoled`, whose hypervisor has not reported the guest as absent.
    private boolean mayDeny(Node host, Primitive vm, Step start) {
        return situation.of(host).isClean()
                && !isOn(start, host)
                && (host.attribute(MemoryReport.ATTRIBUTE).isPresent()
                        || (host.isClusterNode()
                                && vm.meta(DefinitionVersion.ATTRIBUTE).isPresent()))
                && HostFact.parse(host.attribute(HostFact.ATTRIBUTE).orElse("")).stream()
                        .noneMatch(it ->
                                it instanceof HostFact.Domain(var id, var state, _)
                                        && id.equals(vm.id())
                                        && state == HostFact.DomainState.ABSENT);
    }

    /// Whether the VM is stopped there now, has just stopped or failed there, or has lost its history by a clean-up. The probe that follows a
    /// clean-up may have been in an earlier transition.
    private boolean mayHaveGuest(Node host, Primitive vm, List<Step> own) {
        long since = situation.now().minus(DELAY).getEpochSecond();
        var histories = situation.histories(vm).stream().filter(it -> it.node() == host).toList();
        if (histories.isEmpty())
            return !situation.of(vm).isActive()
                    && own.stream().anyMatch(it -> isOn(it, host))
                    && situation.histories().stream().anyMatch(it -> it.node() == host);
        return own.stream().anyMatch(it -> it.operation().equals(Task.STOP) && isOn(it, host))
                || histories.stream()
                        .flatMap(it -> it.entries().stream())
                        .filter(it -> it.end() > since)
                        // Where the agent is missing, the delayed probe itself fails.
                        .filter(it ->
                                !(it.note() instanceof AnnotatedStepNumber.Note.RepeatedProbe))
                        .anyMatch(it ->
                                it.is(Task.STOP)
                                        || it.isLastFailure()
                                        || isFirstProbeBesideGuests(it, host));
    }

    /// A host without any guest has probably just booted.
    private boolean isFirstProbeBesideGuests(HistoryEntry entry, Node host) {
        return entry.isProbe() && situation.runningOn(host).stream().anyMatch(Primitive::isVm);
    }

    private Step probe(int id, Step start, Primitive vm, Node host) {
        var attributes = new TreeMap<>(situation.parameters(vm, Optional.of(host)));
        attributes.put("crm_feature_set", start.attributes().get("crm_feature_set"));
        attributes.put("CRM_meta_timeout", start.meta("timeout").orElseThrow());
        attributes.put("CRM_meta_on_node", host.name().value());
        attributes.put("CRM_meta_on_node_uuid", host.id());
        attributes.put("CRM_meta_op_target_rc", "7");
        attributes.put("CRM_meta_start_delay", Long.toString(DELAY.toMillis()));
        attributes.put("CRM_meta_repeated_probe", "1");
        return new Step(
                id,
                Step.Kind.RESOURCE,
                Task.MONITOR,
                vm.id() + "_monitor_0",
                /* internalKey= */ Optional.empty(),
                Optional.of(new Step.Target(host.name().value(), host.id())),
                /* router= */ Optional.empty(),
                /* shutdownLock= */ OptionalLong.empty(),
                start.resource(),
                attributes,
                /* downed= */ List.of(),
                start.maintenance());
    }

    private static Synapse waitingFor(List<Integer> steps, Synapse it) {
        var inputs = Stream.concat(it.inputs().stream(), steps.stream()).distinct().toList();
        return new Synapse(it.id(), it.priority(), it.step(), inputs);
    }

    private static boolean shutsDown(Step step, Node host) {
        return step.operation().equals(Task.SHUTDOWN) && isOn(step, host);
    }

    private static boolean isOn(Step step, Node host) {
        return step.target().filter(it -> it.id().equals(host.id())).isPresent();
    }
}

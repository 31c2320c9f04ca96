package io.systole.random.mixture;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.ReadResult;
import io.systole.model.Policy;
import io.systole.random.Choices;
import io.systole.random.Documents;
import io.systole.random.Pairs;
import io.systole.simulator.Modification;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.SimulationRequest.Depth;
import io.systole.simulator.SimulationRequest.EffectiveTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// A small cluster with many features, which has settled and was then disturbed.
final class MixedCluster {
    static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private final Choices choices;
    private final Pairs pairs = new Pairs();
    private final List<String> nodes = new ArrayList<>();

    MixedCluster(Choices choices) {
        this.choices = choices;
    }

    Element document() {
        int count = 2 + choices.below(4);
        for (int i = 1; i <= count; i++) nodes.add("n" + i);
        var resources = new MixedResources(choices, pairs);
        var root = configuration(resources);
        var arrivals = new ArrayList<Modification>();
        for (String node : nodes) arrivals.add(new Modification.NodeUp(node));
        if (choices.below(3) > 0) arrivals.add(ticket("one", Modification.TicketEvent.GRANT));
        if (choices.oneIn(2)) arrivals.add(ticket("two", Modification.TicketEvent.GRANT));
        root = choices.oneIn(12) ? injected(root, arrivals) : settled(root, arrivals);
        root = settled(root, List.of());
        if (choices.below(4) > 0) root = withoutGuestEntries(root);
        var disturbances = new Disturbances(choices, pairs, nodes, resources);
        int many = choices.below(5);
        for (int i = 0; i < many; i++) {
            root = disturbances.edited(root);
            var modifications = disturbances.modifications(root);
            root =
                    i < many - 1 && choices.oneIn(3)
                            ? settled(root, modifications)
                            : injected(root, modifications);
        }
        return root;
    }

    /// The simulator lists guest nodes among the others when nodes join; a live cluster does not.
    private Element withoutGuestEntries(Element root) {
        return Documents.everywhere(
                root,
                it ->
                        it.is("nodes")
                                ? it.withChildren(
                                        it.children().stream()
                                                .filter(node ->
                                                        nodes.contains(node.attribute("uname", "")))
                                                .toList())
                                : it);
    }

    private static Modification ticket(String name, Modification.TicketEvent event) {
        return new Modification.Ticket(name, event);
    }

    private Element configuration(MixedResources resources) {
        var options = new MixedOptions(choices, pairs);
        var resourceSection = resources.section();
        var configuration =
                Element.of("configuration")
                        .adding(options.options(resources.fences()))
                        .adding(options.nodes(nodes))
                        .adding(resourceSection)
                        .adding(new MixedConstraints(choices, pairs, nodes, resources).section())
                        .adding(options.resourceDefaults())
                        .adding(options.operationDefaults());
        return Element.of("cib", "validate-with", schema(), "crm_feature_set", "3.16.1")
                .with("admin_epoch", "0")
                .with("epoch", "1")
                .with("num_updates", "0")
                .with("have-quorum", "1")
                .with("dc-uuid", "1")
                .with("execution-date", Long.toString(NOW.getEpochSecond()))
                .adding(configuration)
                .adding(Element.of("status"));
    }

    private String schema() {
        return "pacemaker-" + choices.of("3.9", "3.9", "3.7", "3.9");
    }

    private static Element settled(Element root, List<Modification> modifications) {
        return simulate(root, modifications, Depth.EXECUTION);
    }

    private static Element injected(Element root, List<Modification> modifications) {
        return modifications.isEmpty() ? root : simulate(root, modifications, Depth.STATUS);
    }

    private static Element simulate(Element root, List<Modification> modifications, Depth depth) {
        var request =
                new SimulationRequest(
                        read(root),
                        depth,
                        new EffectiveTime.OfDocument(),
                        modifications,
                        List.of(),
                        Policy.PACEMAKER,
                        NOW);
        return withoutCancellations(Simulation.run(request).output().root());
    }

    /// A live cluster does not record cancelled monitors.
    private static Element withoutCancellations(Element root) {
        return Documents.everywhere(
                root,
                it ->
                        it.is("lrm_resource")
                                ? it.withChildren(
                                        it.children().stream()
                                                .filter(entry ->
                                                        !entry.attribute("operation", "")
                                                                .equals("cancel"))
                                                .toList())
                                : it);
    }

    private static Cib read(Element root) {
        return switch (CibReader.read(CibWriter.write(root), "mixture")) {
            case ReadResult.Read(var cib) -> cib;
            case ReadResult.Refused(var problems) ->
                    throw new IllegalStateException("a generated cluster is refused: " + problems);
        };
    }
}

package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.DependencyGraph;
import java.util.List;
import java.util.Optional;

/// A request that changes the constraints between resources. If it has an [#obstacle], it leaves the CIB unchanged.
public sealed interface DependencyRequest extends Request permits Depend, Separate {
    /// Returns the resources that the operator has named.
    List<String> resources();

    /// Returns why the constraints can't be changed as requested, as sentences.
    Optional<String> obstacle(DependencyGraph graph);

    static DependencyGraph graph(Element document) {
        return new DependencyGraph(CibReader.fromTree(document));
    }

    /// Returns the obstacle for a constraint that also applies to other resources, by sets or tags.
    static String shared(String constraint) {
        return "The constraint %s also applies to other resources. Change it with pcs or crm."
                .formatted(constraint);
    }

    @Override
    default Optional<RequestRefusal> refusal(ChangePlan plan) {
        return obstacle(new DependencyGraph(plan.before().cib())).flatMap(RequestRefusal::of);
    }

    @Override
    default String continuationMessage() {
        return "The constraints have been changed. `systole status` shows what follows from it.";
    }
}

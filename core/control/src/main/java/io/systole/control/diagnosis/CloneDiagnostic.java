package io.systole.control.diagnosis;

import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.config.ResourceTree;
import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.edit.Dependencies;
import io.systole.control.edit.Dependencies.Ordering;
import io.systole.model.Policy;
import io.systole.model.Score;
import java.util.HashSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds likely mistakes in constraints on clones for `systole doctor`: a missing `interleave` or `with-rsc-role`.
/// A finding suggests its correction only if a simulation accepts it (`cluster.checked`).
final class CloneDiagnostic {
    private final DiagnosisContext cluster;
    private final ResourceTree resources;
    private final Dependencies dependencies;

    private CloneDiagnostic(DiagnosisContext cluster) {
        this.cluster = cluster;
        this.resources = cluster.snapshot().cib().resources();
        this.dependencies = Dependencies.of(cluster.snapshot().cib());
    }

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        var diagnostic = new CloneDiagnostic(cluster);
        // The audit simulates the drain and loss of each host, unless that would take too long.
        // Under
        // the policy `pacemaker` it already reports the restarts that a missing `interleave`
        // causes.
        if (cluster.snapshot().policy() == Policy.CONTINUITY || cluster.audit().isEmpty())
            diagnostic.withoutInterleave().map(diagnostic::missingInterleave).forEach(found);
        CibValues.entries(cluster.document(), "constraints")
                .filter(diagnostic::lacksRole)
                .map(diagnostic::missingRole)
                .forEach(found);
    }

    private boolean isClone(String resource) {
        return resources.find(resource).orElse(null) instanceof CloneDefinition;
    }

    /// Returns one ordering for each clone that starts after another and lacks `interleave`. An explicit `false` counts as
    /// intended.
    private Stream<Ordering> withoutInterleave() {
        var seen = new HashSet<String>();
        return dependencies.starts().stream()
                .filter(it ->
                        it.kind() == Dependencies.Kind.MANDATORY
                                && it.firstAction().equals("start"))
                .filter(it -> isClone(it.first()) && isClone(it.then()))
                .filter(it ->
                        cluster.snapshot()
                                .observe()
                                .metaAttribute(it.then(), "interleave")
                                .isEmpty())
                .filter(it -> seen.add(it.then()));
    }

    private Finding missingInterleave(Ordering ordering) {
        return Finding.warning(
                "Each instance of %s depends on all instances of %s (interleave is not set)."
                        .formatted(ordering.then(), ordering.first()),
                "When %s fails on one host, %s and what needs it may be restarted on all hosts."
                        .formatted(ordering.first(), ordering.then()),
                cluster.checked(it -> it.meta(ordering.then(), "interleave", "true")));
    }

    /// Whether the constraint is a mandatory colocation of an uncloned resource with a promotable clone, without
    /// `with-rsc-role`. Such a resource usually needs the promoted instance.
    private boolean lacksRole(Element constraint) {
        String clone = constraint.attribute("with-rsc", "");
        return constraint.is("rsc_colocation")
                && constraint.attribute("with-rsc-role").isEmpty()
                && Score.parse(constraint.attribute("score", ""))
                        .filter(Score::isInfinity)
                        .isPresent()
                && !resources.isCloned(constraint.attribute("rsc", ""))
                && resources.primitives(clone).stream()
                        .anyMatch(it ->
                                cluster.snapshot()
                                        .observe()
                                        .configured()
                                        .promotable()
                                        .contains(it.id()));
    }

    private Finding missingRole(Element constraint) {
        String resource = constraint.attribute("rsc", "");
        String clone = constraint.attribute("with-rsc", "");
        return Finding.warning(
                "%s may run with any instance of %s: the constraint '%s' lacks with-rsc-role=Promoted."
                        .formatted(resource, clone, constraint.id()),
                "It may be started, or left, on a host where %s is not promoted. If that is meant, with-rsc-role=Started says so."
                        .formatted(clone),
                cluster.checked(it -> it.withPromotedRole(constraint.id())));
    }
}

package io.systole.control.assessment.risk;

import io.systole.cib.Cib;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.config.ResourceTree;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Dependencies;
import io.systole.control.cluster.edit.Dependencies.Ordering;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Score;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A constraint that is probably a mistake, or was forgotten.
sealed interface ConstraintRisk extends Risk {
    /// VMs need a clone whose `clone-max` leaves hosts without an instance, although those could run one.
    record FewInstances(String cloneId, int most, List<NodeName> idle, Fix fix)
            implements ConstraintRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.snapshot()
                    .cib()
                    .resources()
                    .all()
                    .filter(it -> it instanceof CloneDefinition && cluster.hasAllHostsInService())
                    .flatMap(it -> of(it.id(), cluster).stream());
        }

        private static Optional<Risk> of(String clone, AssessedCluster cluster) {
            Cib cib = cluster.snapshot().cib();
            int hosts = cluster.online().size();
            int most = LenientParser.atLeast(cluster.meta(clone, "clone-max").orElse(""), 0);
            List<String> parts =
                    cib.resources().primitives(clone).stream().map(it -> it.id()).toList();
            // Replicated storage has as many copies as it is set up for.
            if (most == 0
                    || most >= hosts
                    || parts.isEmpty()
                    || parts.stream()
                            .anyMatch(cluster.observed().configured().promotable()::contains))
                return Optional.empty();
            var graph = new DependencyGraph(cib);
            if (!cluster.guests(vm -> graph.needs(vm).noneMatch(parts::contains)).isEmpty()
                    || cluster.guests(_ -> true).isEmpty()) return Optional.empty();
            var idle = new ArrayList<>(cluster.online());
            idle.removeAll(ActiveOnHost.hosts(cluster.document(), clone));
            return cluster.advisor()
                    .confirm(
                            new Goal.Runs(parts.getLast(), hosts),
                            it -> it.meta(clone, "clone-max", Integer.toString(hosts)))
                    .map(it -> new FewInstances(clone, most, idle, it));
        }

        @Override
        public List<String> subjects() {
            return List.of(cloneId);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "%s can't take VMs while clone-max of %s is %d"
                            .formatted(NameList.and(idle), cloneId, most),
                    "The VMs need an instance on their host. There is none to spare while all hosts are in service.",
                    NextStep.checked(() -> Optional.of(fix)));
        }
    }

    /// A clone that starts after another and lacks `interleave`. An explicit `false` counts as intended.
    record NoInterleave(String first, String then) implements ConstraintRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            // Under the policy `pacemaker` an audit finds the restarts that this causes.
            if (cluster.snapshot().policy() != Policy.CONTINUITY && cluster.audit().isPresent())
                return Stream.empty();
            Cib cib = cluster.snapshot().cib();
            Predicate<String> isClone =
                    it -> cib.resources().find(it).orElse(null) instanceof CloneDefinition;
            var orderings =
                    Dependencies.of(cib).starts().stream()
                            .filter(it -> it.kind() == Dependencies.Kind.MANDATORY)
                            .filter(it -> it.firstAction().equals("start"))
                            .filter(it -> isClone.test(it.first()) && isClone.test(it.then()))
                            .filter(it -> cluster.meta(it.then(), "interleave").isEmpty());
            return Risk.alike(orderings, Ordering::then)
                    .map(it -> new NoInterleave(it.getFirst().first(), it.getFirst().then()));
        }

        @Override
        public List<String> subjects() {
            return List.of(then);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "each instance of %s depends on all instances of %s (interleave is not set)"
                            .formatted(then, first),
                    "When %s fails on one host, %s and what needs it may be restarted on all hosts."
                            .formatted(first, then),
                    cluster.checked(it -> it.meta(then, "interleave", "true")));
        }
    }

    /// A mandatory colocation of an uncloned resource with a promotable clone, without `with-rsc-role`. Such a resource usually
    /// needs the promoted instance.
    record NoRole(String id, String resource, String with) implements ConstraintRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            ResourceTree resources = cluster.snapshot().cib().resources();
            var promotable = cluster.observed().configured().promotable();
            return CibValues.entries(cluster.document(), "constraints")
                    .filter(it ->
                            it.is("rsc_colocation") && it.attribute("with-rsc-role").isEmpty())
                    .filter(it ->
                            Score.parse(it.attribute("score", ""))
                                    .equals(Optional.of(Score.INFINITY)))
                    .filter(it -> !resources.isCloned(it.attribute("rsc", "")))
                    .filter(it ->
                            resources.primitives(it.attribute("with-rsc", "")).stream()
                                    .anyMatch(part -> promotable.contains(part.id())))
                    .map(it ->
                            new NoRole(
                                    it.id(),
                                    it.attribute("rsc", ""),
                                    it.attribute("with-rsc", "")));
        }

        @Override
        public List<String> subjects() {
            return List.of(resource);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "%s may run with any instance of %s: the constraint '%s' lacks with-rsc-role=Promoted"
                            .formatted(resource, with, id),
                    "It may be started, or left, on a host where %s is not promoted. If that is meant, with-rsc-role=Started says so."
                            .formatted(with),
                    cluster.checked(it -> it.withPromotedRole(id)));
        }
    }

    record ExpiredPins(List<String> expired) implements ConstraintRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    PlacementPin.expired(cluster.document(), cluster.view().now()),
                    ExpiredPins::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "there are expired constraints of pins and moves",
                    "They have no effect, and clutter the configuration.",
                    cluster.checked(it -> it.clearExpired(expired)));
        }
    }

    record LastingPin(String resource, PlacementPin pin) implements ConstraintRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return PlacementPin.withoutExpiry(cluster.document()).entrySet().stream()
                    .map(it -> new LastingPin(it.getKey(), it.getValue()));
        }

        @Override
        public List<String> subjects() {
            return List.of(resource);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    pin.describe(resource) + ", with no expiry",
                    "It may be left from an earlier move, and limits where it can go.",
                    cluster.checked(it -> it.unpin(resource)));
        }
    }
}

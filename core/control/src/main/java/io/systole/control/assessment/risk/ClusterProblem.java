package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.PlacedResource;
import java.util.List;
import java.util.stream.Stream;

/// What a [Risk] leaves to an operator when the cluster is idle. `systole wait` lists these.
///
/// @param name of the resource or the host
public record ClusterProblem(Kind kind, String name, String sentence) {

    public enum Kind {
        /// It is unclear where or whether the resource runs, or the host is lost.
        IN_DOUBT,
        /// The resource should run, but does not.
        DOWN,
        /// The resource should leave its host, but stays.
        HELD,
        /// The VM runs, but its service check has not passed.
        UNHEALTHY
    }

    /// Returns the problems that the states of these resources show.
    static Stream<ClusterProblem> ofStates(AssessedCluster cluster, List<String> resources) {
        return cluster.resources().stream()
                .filter(it -> resources.contains(it.id()))
                .flatMap(ClusterProblem::ofState);
    }

    static Stream<ClusterProblem> ofState(PlacedResource it) {
        String note = it.note().map(": "::concat).orElse("");
        return switch (it.state()) {
            case RUNNING, DISABLED -> Stream.empty();
            case UNHEALTHY ->
                    Stream.of(
                            new ClusterProblem(
                                    Kind.UNHEALTHY,
                                    it.id(),
                                    "%s is unhealthy%s.".formatted(it.id(), note)));
            case DOWN -> Stream.of(down(it.id(), "is down" + note));
            case FAILED -> Stream.of(down(it.id(), "has failed" + note));
            // In an idle cluster, no operation is left that would end these states.
            case UNKNOWN, MIGRATING, STARTING, STOPPING ->
                    inDoubt(it.id(), "%s is in doubt%s.".formatted(it.id(), note));
        };
    }

    static ClusterProblem down(String resource, String fact) {
        return new ClusterProblem(
                Kind.DOWN,
                resource,
                "%s %s. `systole why %1$s` shows the reason.".formatted(resource, fact));
    }

    static Stream<ClusterProblem> inDoubt(String name, String sentence) {
        return Stream.of(new ClusterProblem(Kind.IN_DOUBT, name, sentence));
    }
}

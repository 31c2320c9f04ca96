package io.systole.control.assessment.risk;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Something that is wrong with a cluster, or may hurt one day. Each record has its rule in a static method `find`, and its
/// text and fix in [#describe]. [RiskKind] lists and ranks the rules.
sealed interface Risk
        permits RoomLoss,
                AvoidableOutage,
                CapacityRisk,
                ClusterRisk,
                ConstraintRisk,
                DeadlineRisk,
                DelayedRecovery,
                FenceRace,
                FencingRisk,
                GuestRisk,
                HostLoss,
                HostRisk,
                InstallationRisk,
                MigrationRisk,
                MonitorRisk,
                NetworkRisk,
                QuorumRisk,
                RepeatedFailure,
                ResourceRisk,
                StorageRisk,
                UnfinishedExchange,
                UntiedDisk,
                VmSettingRisk {

    /// Returns the text and the fix, for `doctor` and `audit`.
    Description describe(AssessedCluster cluster);

    /// Returns the text for the first line of `status`. Override it if [#describe] itself runs the scheduler.
    default Description summarize(AssessedCluster cluster) {
        return describe(cluster).brief();
    }

    /// Returns the resources or hosts for which the risk is accepted one by one. Empty if it is accepted as a whole.
    default List<?> subjects() {
        return List.of();
    }

    /// Returns what needs an operator in an idle cluster, for `wait`.
    default Stream<ClusterProblem> problems(AssessedCluster cluster) {
        return Stream.empty();
    }

    /// Whether the risk only follows from another one, and so is not listed beside that.
    default boolean isImplied(AssessedCluster cluster) {
        return false;
    }

    static Stream<Risk> when(boolean isPresent, Risk risk) {
        return isPresent ? Stream.of(risk) : Stream.empty();
    }

    /// Returns one risk for all that was found, or none.
    static <T> Stream<Risk> ifAny(List<T> found, Function<List<T>, Risk> risk) {
        return found.isEmpty() ? Stream.empty() : Stream.of(risk.apply(found));
    }

    /// Groups what was found by a key, in the order of first occurrence.
    static <T> Stream<List<T>> alike(Stream<T> found, Function<T, Object> key) {
        return found
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream();
    }
}

package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.model.AnnotatedStepNumber.Note.MonitorRetry;
import io.systole.model.Commands;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.service.ServiceHealth;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState.Open;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState.Refuted;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A monitor or service check whose answer can't be relied on.
sealed interface MonitorRisk extends Risk {

    private static <T> Stream<T> failures(AssessedCluster cluster, Class<T> state) {
        return cluster.observed().unconfirmedFailures().stream()
                .filter(state::isInstance)
                .map(state::cast);
    }

    record Unconfirmed(Open failure) implements MonitorRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return failures(cluster, Open.class).map(Unconfirmed::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    failure.describe(), "`systole status --watch` shows the answer.");
        }

        @Override
        public boolean isImplied(AssessedCluster cluster) {
            return !cluster.storageOutages().isEmpty();
        }
    }

    /// False alarms of the last week.
    record FalseAlarms(List<Refuted> alarms) implements MonitorRisk {
        static Stream<Risk> findRepeated(AssessedCluster cluster) {
            return recent(cluster)
                    .filter(it -> it.inARow() > 1)
                    .map(it -> new FalseAlarms(List.of(it)));
        }

        static Stream<Risk> findSingle(AssessedCluster cluster) {
            return Risk.ifAny(
                    recent(cluster).filter(it -> it.inARow() <= 1).toList(), FalseAlarms::new);
        }

        private static Stream<Refuted> recent(AssessedCluster cluster) {
            Instant oldest = cluster.view().now().minus(Duration.ofDays(7));
            return failures(cluster, Refuted.class).filter(it -> it.before().isAfter(oldest));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String names = NameList.and(alarms.stream().map(Refuted::resource).distinct().toList());
            String hosts = NameList.and(alarms.stream().map(Refuted::node).distinct().toList());
            NextStep history = NextStep.Known.HISTORY.with(alarms.getFirst().resource());
            if (alarms.size() > 1)
                return new Description(
                        "the monitors of %s have failed on %s, and later found all running"
                                .formatted(names, hosts),
                        "Look for a common cause, such as storage that was away, or a busy host.",
                        history);
            int count = alarms.getFirst().inARow();
            String raised = count > 1 ? count + " false alarms in a row" : "a false alarm";
            return new Description(
                    "The monitor of %s has raised %s on %s. The repeated monitor found it running."
                            .formatted(names, raised, hosts),
                    "After %d within minutes of each other, the next one restarts it. Look for the cause, such as a timeout that is too short for a busy host."
                            .formatted(MonitorRetry.MOST_ALARMS),
                    history);
        }
    }

    /// A `migration-check` without effect. Before Pacemaker 2.1.5 its monitor would replace the record of the migration. And
    /// the agents ignore the check level that it sets: only their `monitor_scripts` see it.
    record IdleMigrationCheck(List<String> subjects) implements MonitorRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            Predicate<String> lacksScript =
                    vm ->
                            cluster.parameters(vm)
                                    .allMatch(
                                            it -> it.getOrDefault("monitor_scripts", "").isBlank());
            return Risk.ifAny(
                    cluster.guests(it ->
                            !cluster.meta(it, "migration-check").orElse("0").equals("0")
                                    && (!isSupported(cluster) || lacksScript.test(it))),
                    IdleMigrationCheck::new);
        }

        private static boolean isSupported(AssessedCluster cluster) {
            return cluster.snapshot().cib().pacemaker().recordsMigrationsSeparately();
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            if (isSupported(cluster))
                return new Description(
                        "migration-check checks nothing for %s (monitor_scripts is not set)"
                                .formatted(NameList.and(subjects)),
                        "The agent passes even a paused guest. `systole check` sets up a check of its service.");
            return VmSettingRisk.ofVms(
                    subjects,
                    "migration-check has no effect on {}",
                    "It needs Pacemaker 2.1.5 or later. Upgrade Pacemaker, or turn the check off.",
                    cluster.checked(it -> it.meta(subjects.getFirst(), "migration-check", "0")));
        }
    }

    private static List<String> checkedVms(AssessedCluster cluster) {
        return cluster.guests(it -> cluster.meta(it, ServiceHealth.CHECK).isPresent());
    }

    record BrokenCheck(String vm, String obstacle) implements MonitorRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return checkedVms(cluster).stream()
                    .flatMap(vm ->
                            CheckSettings.of(cluster.document(), vm)
                                    .flatMap(it -> it.obstacle(cluster.snapshot(), vm))
                                    .map(it -> new BrokenCheck(vm, it))
                                    .stream());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description("the check of %s does not work".formatted(vm), obstacle);
        }
    }

    record ScriptUnknown(List<NodeName> hosts) implements MonitorRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return checkedVms(cluster).isEmpty()
                    ? Stream.empty()
                    : Risk.ifAny(
                            CheckSettings.hostsWithoutReport(cluster.snapshot()),
                            ScriptUnknown::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the script that checks %s may be missing on %s, where systoled has not reported"
                            .formatted(NameList.and(checkedVms(cluster)), NameList.and(hosts)),
                    "Without %s the VM's monitor fails there. Install Systole's package."
                            .formatted(CheckSettings.SCRIPT));
        }
    }

    /// A check that would not notice a service that hangs or dies.
    ///
    /// @param better what to give to `systole check`
    record WeakCheck(List<String> subjects, String better) implements MonitorRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var weak = new LinkedHashMap<String, String>();
            CheckSettings.all(cluster.document())
                    .forEach((vm, it) ->
                            it.check()
                                    .betterSpec()
                                    .map(Commands::quoted)
                                    .or(() ->
                                            Optional.of("--every 10s")
                                                    .filter(_ -> it.interval().isEmpty()))
                                    .ifPresent(words -> weak.put(vm, words)));
            return Risk.ifAny(
                    List.copyOf(weak.keySet()),
                    vms -> new WeakCheck(vms, weak.firstEntry().getValue()));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the check of %s would not notice a service that hangs"
                            .formatted(NameList.and(subjects)),
                    "That takes a regular check by the service's own protocol, as with `systole check %s %s`."
                            .formatted(subjects.getFirst(), better));
        }
    }
}

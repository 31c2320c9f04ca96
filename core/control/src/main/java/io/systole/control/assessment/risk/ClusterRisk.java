package io.systole.control.assessment.risk;

import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.validation.CibValidator;
import io.systole.cib.xml.CibReader;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.SchedulerNotice;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A risk in the mode of the whole cluster, in its scheduler, or in the CIB as a document.
sealed interface ClusterRisk extends Risk {

    record NotJoined() implements ClusterRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(!CibValues.isAnyHostOnline(cluster.document()), new NotJoined());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    HostState.NOT_JOINED, "Check again in a minute, or on another host.");
        }
    }

    record ShutDown() implements ClusterRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(cluster.isShutDown(), new ShutDown());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "`systole shutdown` is in force",
                    "Nothing starts, and no host is fenced, until all hosts have rebooted or it is cancelled.",
                    NextStep.Known.CANCEL_SHUTDOWN.with());
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            List<String> running = ShutdownSteps.running(cluster.snapshot());
            List<String> failed = ShutdownSteps.failedStops(cluster.snapshot());
            String what =
                    running.isEmpty()
                            ? "the cluster is shut down"
                            : "the cluster is being shut down, and has yet to stop "
                                    + NameList.and(running);
            if (!failed.isEmpty())
                what += "; the stop of %s has failed".formatted(NameList.and(failed));
            return new Description(
                            what,
                            "What ran starts again when all hosts have rebooted, or after:",
                            NextStep.Known.CANCEL_SHUTDOWN.with())
                    .brief();
        }
    }

    record HostsAwaited(ClusterShutdown.HostWait awaited) implements ClusterRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.observed().hostWait().stream()
                    .filter(_ -> !cluster.isShutDown() && cluster.snapshot().cib().hasQuorum())
                    .map(HostsAwaited::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "after the shutdown, the VMs wait for " + awaited.describe(),
                    "To fence what is missing, and start them now:",
                    NextStep.Known.CANCEL_SHUTDOWN.with());
        }
    }

    /// An [UnfinishedExchange] also sets this mode, but needs another fix.
    record MaintenanceMode() implements ClusterRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(
                    cluster.observed().isInMaintenanceMode()
                            && !cluster.isShutDown()
                            && UnfinishedExchange.find(cluster).findAny().isEmpty(),
                    new MaintenanceMode());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            Function<RemedyFactory, Stream<Remedy>> end =
                    it -> it.withoutOption("maintenance-mode");
            String effect = cluster.advisor().preview(end).orElse("everything stays as it is");
            return new Description(
                    "the whole cluster is in maintenance mode",
                    "Nothing that fails is started again, and drains and host failures can't be checked. When the mode ends, %s."
                            .formatted(effect),
                    cluster.checked(end));
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            return new Description(
                    "the cluster is in maintenance mode, so it recovers nothing",
                    "`systole doctor` shows how to end it.");
        }
    }

    record AllOnStandby() implements ClusterRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(
                    cluster.observed().isAllOnStandby()
                            && !cluster.isShutDown()
                            && !ShutdownSteps.running(cluster.snapshot()).isEmpty(),
                    new AllOnStandby());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "all hosts are on standby, so no VM can move or start",
                    "To stop the whole cluster, undrain them and use:",
                    NextStep.Known.SHUTDOWN_PLAN.with());
        }
    }

    record AllStopped() implements ClusterRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.observed().option("stop-all-resources").stream()
                    .filter(LenientParser::isTrue)
                    .map(_ -> new AllStopped());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the option stop-all-resources is set",
                    "It keeps everything stopped.",
                    cluster.checked(it -> it.withoutOption("stop-all-resources")));
        }
    }

    /// A problem that the scheduler daemon has published about itself. It is total if Pacemaker's own has no answer either.
    record SchedulerFailure(SchedulerNotice notice) implements ClusterRisk {
        static Stream<Risk> findTotal(AssessedCluster cluster) {
            return SchedulerNotice.in(cluster.document()).stream()
                    .filter(it -> it.kind() == SchedulerNotice.Kind.UNDECIDED)
                    .map(SchedulerFailure::new);
        }

        static Stream<Risk> findPartial(AssessedCluster cluster) {
            return SchedulerNotice.in(cluster.document()).stream()
                    .filter(it -> it.kind() != SchedulerNotice.Kind.UNDECIDED)
                    .map(SchedulerFailure::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(notice.reason(), notice.advice());
        }
    }

    record Invalid(Problem problem) implements ClusterRisk {
        static Stream<Risk> find(AssessedCluster cluster, Predicate<Problem> which) {
            return CibValidator.validate(cluster.document(), "the configuration").stream()
                    .filter(which)
                    .map(Invalid::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    lead(cluster.document()) + ": " + problem.what(),
                    (problem.consequence() + " " + problem.advice()).strip());
        }

        private String lead(Element document) {
            if (CibReader.refusals(document, problem.file()).contains(problem))
                return "Systole's answers may be wrong";
            return CibReader.newerVersionWarning(document, problem.file())
                            .equals(Optional.of(problem))
                    ? "Pacemaker is newer than Systole"
                    : "the configuration has an error";
        }
    }

    record NotAudited() implements ClusterRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.when(cluster.isTooLargeToAudit() && cluster.canRecover(), new NotAudited());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the cluster is too large to simulate the drain and the failure of each host here",
                    "`systole audit` does it, and takes some minutes.",
                    NextStep.Known.AUDIT.with());
        }
    }

    record OutageDuringDrain() implements ClusterRisk {
        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "work on a further host would not be free of outages now",
                    "That may end with the drain of %s. For the details:"
                            .formatted(NameList.and(cluster.drained())),
                    NextStep.Known.AUDIT.with());
        }
    }
}

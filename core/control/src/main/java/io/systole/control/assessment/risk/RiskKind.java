package io.systole.control.assessment.risk;

import static io.systole.control.assessment.risk.RiskGrade.ADVICE;
import static io.systole.control.assessment.risk.RiskGrade.DANGER;
import static io.systole.control.assessment.risk.RiskGrade.EMERGENCY;
import static io.systole.control.assessment.risk.RiskGrade.WARNING;
import static io.systole.control.assessment.risk.RiskKind.Origin.CONFIGURATION;
import static io.systole.control.assessment.risk.RiskKind.Origin.STATE;

import io.systole.cib.Problem;
import io.systole.model.Policy;
import io.systole.scheduler.facts.hostfact.StrayGuest;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/// The table of all rules that find a [Risk], in the order in which they decide the verdict. The names are stored in the CIB
/// and reported as JSON.
///
/// `status` runs the rules above the warnings after each change, so those must be quick with 1,000 VMs.
public enum RiskKind {
    NOT_JOINED(DANGER, STATE, ClusterRisk.NotJoined::find),
    RUNS_TWICE(EMERGENCY, STATE, it -> GuestRisk.Stray.find(it, StrayGuest::runsTwice)),
    ACTIVE_TWICE(EMERGENCY, STATE, GuestRisk.ActiveTwice::find),
    SHUT_DOWN(RiskGrade.REQUESTED_SHUTDOWN, STATE, ClusterRisk.ShutDown::find),
    HOSTS_AWAITED(DANGER, STATE, ClusterRisk.HostsAwaited::find),
    NO_QUORUM(RiskGrade.STANDSTILL, STATE, QuorumRisk.Lost::find),
    UNFINISHED_EXCHANGE(RiskGrade.NO_RECOVERY, STATE, UnfinishedExchange::find),
    MAINTENANCE_MODE(RiskGrade.NO_RECOVERY, STATE, ClusterRisk.MaintenanceMode::find),
    STORAGE_AWAY(RiskGrade.STANDSTILL, STATE, StorageRisk.Away::find),
    NO_DECISION(RiskGrade.NO_RECOVERY, STATE, ClusterRisk.SchedulerFailure::findTotal),
    STORAGE_SUSPECTED(DANGER, STATE, StorageRisk.Suspected::find),
    DELAYED_RECOVERY(DANGER, STATE, DelayedRecovery::find),
    HOST_NOT_FENCED(EMERGENCY, STATE, HostRisk.Unfenced::find),
    HOST_LOST(DANGER, STATE, HostRisk.Lost::find),
    LEFTOVER_DOMAIN(DANGER, STATE, GuestRisk.Leftover::find),
    REPLICATION_BROKEN(DANGER, STATE, StorageRisk.BrokenReplication::find),
    NO_NETWORK(DANGER, STATE, it -> NetworkRisk.Lacking.find(it, /* isOfNetwork= */ true)),
    UNHEALTHY(DANGER, STATE, GuestRisk.Unhealthy::find),
    SCHEDULER_FAILURE(DANGER, STATE, ClusterRisk.SchedulerFailure::findPartial),
    STRAY_GUEST(DANGER, STATE, it -> GuestRisk.Stray.find(it, guest -> !guest.runsTwice())),
    GUEST_DANGER(DANGER, STATE, it -> GuestRisk.Found.find(it, Finding.Severity.DANGER)),
    SAME_DEFINITION(DANGER, CONFIGURATION, GuestRisk.SameDefinition::find),
    ALL_ON_STANDBY(DANGER, STATE, ClusterRisk.AllOnStandby::find),
    ALL_STOPPED(DANGER, STATE, ClusterRisk.AllStopped::find),
    NO_FENCE_DEVICE(DANGER, STATE, FencingRisk.NoDevice::find),
    IN_DOUBT(DANGER, STATE, ResourceRisk.InDoubt::find),
    BLOCKED(DANGER, STATE, ResourceRisk.Blocked::find),
    FAILED(DANGER, STATE, ResourceRisk.Failed::find),
    UNCONFIRMED_FAILURE(DANGER, STATE, MonitorRisk.Unconfirmed::find),
    DOWN(DANGER, STATE, ResourceRisk.Down::find),
    DEPENDENCY_STOPPED(RiskGrade.REQUESTED_STOP, STATE, ResourceRisk.DependencyStopped::find),
    SUSPECTED_HOST(DANGER, STATE, NetworkRisk.Suspected::find),
    SERVICE_UNREACHED(DANGER, STATE, it -> NetworkRisk.Lacking.find(it, /* isOfNetwork= */ false)),
    LAST_COPY(DANGER, STATE, StorageRisk.LastCopy::find),
    FENCING_DISABLED(DANGER, CONFIGURATION, FencingRisk.Disabled::find),

    // From here on, the loss of each host is simulated.
    UNFENCEABLE(DANGER, STATE, FencingRisk.Unfenceable::find),
    WILL_STOP(DANGER, STATE, ResourceRisk.WillStop::find),
    HOST_MISSING(DANGER, STATE, HostRisk.Missing::find),
    LOSES_QUORUM(DANGER, STATE, it -> HostLoss.find(it, HostLoss.NoQuorum.class)),
    STAYS_DOWN(DANGER, CONFIGURATION, it -> HostLoss.find(it, HostLoss.StayDown.class)),
    LACKS_MEMORY(DANGER, CONFIGURATION, it -> HostLoss.find(it, HostLoss.OfMemory.class)),
    NO_PRIMARY(DANGER, CONFIGURATION, it -> HostLoss.find(it, HostLoss.NoPrimary.class)),
    KEEPS_FAILING(DANGER, STATE, RepeatedFailure::find),
    FENCE_RACE(DANGER, CONFIGURATION, FenceRace::find),
    UNTIED_DISK(DANGER, CONFIGURATION, UntiedDisk::find),
    COPIED_DISKS(DANGER, CONFIGURATION, MigrationRisk.CopiedDisks::find),
    DRBD_UNFENCED(DANGER, CONFIGURATION, StorageRisk.UnfencedReplication::find),
    QUORUM_IGNORED(DANGER, CONFIGURATION, QuorumRisk.Ignored::find),
    WATCHDOG_WITH_TWO_NODE(DANGER, STATE, QuorumRisk.WatchdogWithTwoNode::find),
    IGNORE_WITH_WATCHDOG(DANGER, CONFIGURATION, it -> QuorumRisk.Overruled.find(it, "ignore")),
    AUTOSTART(DANGER, STATE, GuestRisk.StartsAtBoot::find),
    STOCK_SCHEDULER(DANGER, STATE, it -> InstallationRisk.Stock.find(it, Policy.CONTINUITY)),
    POLICY_PACEMAKER(DANGER, CONFIGURATION, InstallationRisk.NotSetUp::find),
    HOST_SHUTTING_DOWN(RiskGrade.MAINTENANCE, STATE, HostRisk.ShuttingDown::find),
    HOST_DRAINED(RiskGrade.MAINTENANCE, STATE, HostRisk.Drained::find),
    NO_RESERVE(RiskGrade.TEMPORARY_DANGER, STATE, HostRisk.NoReserve::find),

    NOT_RUNNING(WARNING, STATE, ResourceRisk.NotRunning::find),
    HELD(WARNING, STATE, ResourceRisk.Held::find),
    FOREIGN_GUEST(WARNING, CONFIGURATION, GuestRisk.Foreign::find),
    GUEST_WARNING(WARNING, CONFIGURATION, it -> GuestRisk.Found.find(it, Finding.Severity.WARNING)),
    FENCING_UNKNOWN(WARNING, STATE, FencingRisk.Unknown::find),
    UNFENCEABLE_LATER(WARNING, STATE, FencingRisk.Unfenceable::findLater),
    QUORUM_IGNORED_BY_TWO(WARNING, CONFIGURATION, QuorumRisk.IgnoredByTwo::find),
    FREEZE_WITH_WATCHDOG(WARNING, CONFIGURATION, it -> QuorumRisk.Overruled.find(it, "freeze")),
    QUORUM_DEVICE_UNKNOWN(WARNING, STATE, QuorumRisk.DeviceUnknown::find),
    AVOIDABLE_OUTAGE(WARNING, CONFIGURATION, AvoidableOutage::find),
    ROOM_LOSS(WARNING, CONFIGURATION, RoomLoss::find),
    FEW_INSTANCES(WARNING, CONFIGURATION, ConstraintRisk.FewInstances::find),
    NO_LIVE_MIGRATION(WARNING, CONFIGURATION, MigrationRisk.NotAllowed::find),
    POST_COPY(WARNING, CONFIGURATION, MigrationRisk.PostCopy::find),
    NO_STICKINESS(WARNING, CONFIGURATION, VmSettingRisk.NoStickiness::find),
    UNMANAGED(WARNING, CONFIGURATION, VmSettingRisk.Unmanaged::find),
    KEEP_WITHOUT_EFFECT(WARNING, CONFIGURATION, VmSettingRisk.KeepWithoutEffect::find),
    IDLE_MIGRATION_CHECK(WARNING, CONFIGURATION, MonitorRisk.IdleMigrationCheck::find),
    BROKEN_CHECK(WARNING, STATE, MonitorRisk.BrokenCheck::find),
    CHECK_SCRIPT_UNKNOWN(WARNING, STATE, MonitorRisk.ScriptUnknown::find),
    TIGHT_MIGRATION_TIMEOUT(WARNING, CONFIGURATION, MigrationRisk.TightTimeout::find),
    SHORT_MIGRATION_TIMEOUT(WARNING, CONFIGURATION, MigrationRisk.ShortTimeout::find),
    DEFINED_IN_LIBVIRT(WARNING, CONFIGURATION, VmSettingRisk.DefinedInLibvirt::find),
    SHORT_STOP_TIMEOUT(WARNING, CONFIGURATION, VmSettingRisk.ShortStop::find),
    SLOW_SHUTDOWN(WARNING, CONFIGURATION, DeadlineRisk.SlowShutdown::find),
    STOP_OUTLASTS_TIMEOUT(WARNING, CONFIGURATION, DeadlineRisk.LongWait::find),
    CHANGES_WITH_PACEMAKER(WARNING, CONFIGURATION, InstallationRisk.VersionDependent::find),
    REPEATED_FALSE_ALARMS(WARNING, STATE, MonitorRisk.FalseAlarms::findRepeated),
    FAILED_PRECHECK(WARNING, STATE, MigrationRisk.FailedPrecheck::find),
    OVERFILLED(WARNING, CONFIGURATION, CapacityRisk.Overfilled::find),
    UTILIZATION_IGNORED(WARNING, CONFIGURATION, CapacityRisk.UtilizationIgnored::find),
    INCOMPATIBLE_HOST(WARNING, CONFIGURATION, MigrationRisk.Incompatible::find),
    ALL_HOSTS_FULL(WARNING, STATE, CapacityRisk.AllFull::find),
    FAILING_TASK(WARNING, STATE, InstallationRisk.FailingTask::find),
    NO_INTERLEAVE(WARNING, CONFIGURATION, ConstraintRisk.NoInterleave::find),
    COLOCATION_WITHOUT_ROLE(WARNING, CONFIGURATION, ConstraintRisk.NoRole::find),
    UNUSED_MOUNT(WARNING, CONFIGURATION, StorageRisk.UnusedMount::find),
    CIB_ERROR(WARNING, STATE, it -> ClusterRisk.Invalid.find(it, Problem::isError)),

    GUEST_ADVICE(ADVICE, CONFIGURATION, it -> GuestRisk.Found.find(it, Finding.Severity.ADVICE)),
    FENCING_UNTESTED(ADVICE, STATE, FencingRisk.Untested::find),
    STOP_WITHOUT_QUORUM(ADVICE, CONFIGURATION, QuorumRisk.StopsVms::find),
    NOT_AUDITED(ADVICE, STATE, ClusterRisk.NotAudited::find),
    RESTART_AFTER_LOSS(ADVICE, CONFIGURATION, AvoidableOutage::findRestartsAfterLoss),
    OUTAGE_DURING_DRAIN(ADVICE, STATE, AvoidableOutage::findDuringDrain),
    PEER_TO_PEER(ADVICE, CONFIGURATION, MigrationRisk.PeerToPeer::find),
    GROUPED_VMS(ADVICE, CONFIGURATION, VmSettingRisk.Grouped::find),
    REBOOT_ON_CHANGE(ADVICE, CONFIGURATION, VmSettingRisk.RebootOnChange::find),
    HYPERVISOR_LIMITS(ADVICE, STATE, GuestRisk.Limited::find),
    WEAK_CHECK(ADVICE, CONFIGURATION, MonitorRisk.WeakCheck::find),
    FALSE_ALARM(ADVICE, STATE, MonitorRisk.FalseAlarms::findSingle),
    UNEXAMINED_PRECHECKS(ADVICE, STATE, MigrationRisk.Unexamined::find),
    MISSED_PRECHECK(ADVICE, STATE, MigrationRisk.NotChecked::find),
    NO_CAPACITIES(ADVICE, CONFIGURATION, CapacityRisk.Undeclared::find),
    HOST_FULL(ADVICE, STATE, CapacityRisk.Full::find),
    NO_REPORT(ADVICE, STATE, InstallationRisk.NoReport::find),
    MIXED_SCHEDULERS(ADVICE, STATE, it -> InstallationRisk.Stock.find(it, Policy.PACEMAKER)),
    MIXED_PACEMAKERS(ADVICE, STATE, InstallationRisk.MixedPacemakers::find),
    DAEMON_DISABLED(ADVICE, STATE, InstallationRisk.DaemonDisabled::find),
    MIXED_VERSIONS(ADVICE, STATE, InstallationRisk.MixedVersions::find),
    OLD_SCHEDULER(ADVICE, STATE, InstallationRisk.OldScheduler::find),
    EXPIRED_PINS(ADVICE, STATE, ConstraintRisk.ExpiredPins::find),
    LASTING_PIN(ADVICE, CONFIGURATION, ConstraintRisk.LastingPin::find),
    CIB_WARNING(ADVICE, STATE, it -> ClusterRisk.Invalid.find(it, problem -> !problem.isError()));

    enum Origin {
        /// A fault or a passing state. It can't be accepted.
        STATE,
        /// What an administrator may have chosen deliberately, and can accept.
        CONFIGURATION
    }

    final RiskGrade grade;
    private final Origin origin;

    @SuppressWarnings("ImmutableEnumChecker") // The rules have no state.
    final Function<AssessedCluster, Stream<Risk>> rule;

    RiskKind(RiskGrade grade, Origin origin, Function<AssessedCluster, Stream<Risk>> rule) {
        this.grade = grade;
        this.origin = origin;
        this.rule = rule;
    }

    public boolean isAcceptable() {
        return origin == CONFIGURATION;
    }

    boolean lowersLevel() {
        return grade.level != Protection.Level.PROTECTED;
    }

    /// Returns the name that operators see and type: `fence-race`.
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

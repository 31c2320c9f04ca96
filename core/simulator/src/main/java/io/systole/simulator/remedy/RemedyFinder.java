package io.systole.simulator.remedy;

import io.systole.cib.config.RequestedLocation;
import io.systole.cib.document.Element;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ResourceLink;
import io.systole.scheduler.result.explain.ScorePart;
import io.systole.simulator.remedy.Remedy.Harm;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Proposes remedies for the reasons behind a decision of the scheduler. It may propose useless ones, because each is simulated
/// before it is advised. [Harm] rates what a remedy costs the operator, so that milder ones are preferred.
final class RemedyFinder {
    /// The most values that are tried for a node attribute that a rule tests.
    private static final int MOST_VALUES = 3;

    /// A score that outweighs the usual stickiness, so that two resources separate again when they can.
    private static final int PREFER_APART = -5000;

    /// A score that the usual stickiness outweighs.
    private static final int MILD_PREFERENCE = 50;

    private final ConfiguredIds configured;
    private final RemedyFactory remedies;
    private final PlacementRemedies placement;
    private final Explanation plan;
    private final Policy policy;

    /// What the remedies are to achieve.
    private final Goal goal;

    private final Set<NodeName> assumedGone;

    /// @param given nodes whose drain or loss the query assumes; no remedy may undo that drain or loss
    RemedyFinder(ConfiguredIds configured, Schedule schedule, Goal goal, Set<NodeName> given) {
        this.configured = configured;
        this.remedies = new RemedyFactory(configured);
        this.plan = schedule.explanation();
        this.placement = new PlacementRemedies(configured, plan, goal);
        this.policy = schedule.input().policy();
        this.goal = goal;
        this.assumedGone = given;
    }

    List<Remedy> of(List<Cause> causes) {
        boolean mayChangePolicy = policy == Policy.PACEMAKER && goal.avoidsInterruption();
        return Stream.of(
                        causes.stream().flatMap(Cause::all).flatMap(this::of),
                        stayInsteadOfStopping(),
                        goal.outcomes(plan).stream()
                                .flatMap(it -> remedies.notifierLast(it.name())),
                        Cause.reasons(causes).stream().flatMap(this::stopInsteadOfStaying),
                        when(mayChangePolicy, RemedyFactory.continuity()))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    /// Proposes `on-drain=stop` for a resource that blocks a drain because no other host can run it. If the other hosts only lack
    /// capacity, the remedy is rated as more harmful, so that making room is preferred.
    private Stream<Remedy> stopInsteadOfStaying(Reason reason) {
        Stream<String> confined =
                switch (reason) {
                    case Reason.NotNamed it -> Stream.of(it.resource());
                    case Reason.Confined it -> Stream.of(it.resource());
                    case Reason.NoRoom it -> Stream.of(it.resource());
                    case Reason.Banned it when it.by().isConstraint() -> Stream.of(it.resource());
                    default -> Stream.empty();
                };
        Harm harm = reason instanceof Reason.NoRoom ? Harm.RISK : Harm.RELAXATION;
        return confined.filter(_ -> policy == Policy.CONTINUITY)
                .filter(name ->
                        plan.outcomes(name).stream()
                                .anyMatch(it -> it.after().stream().anyMatch(plan::isDrained)))
                .flatMap(name ->
                        provided(
                                "if it may be down while its host is drained",
                                remedies.meta(name, "on-drain", "stop", harm)));
    }

    /// Proposes `on-drain=stay` for a resource that a drain stops because no other host may run it. Numbered clone
    /// instances, such as `web:1` of `web`, are left out.
    private Stream<Remedy> stayInsteadOfStopping() {
        return goal.outcomes(plan).stream()
                .filter(it ->
                        policy == Policy.CONTINUITY
                                && it.resource().equals(it.name())
                                && it.after().isEmpty()
                                && it.before().stream().anyMatch(plan::isDrained))
                .flatMap(it ->
                        provided(
                                "if it must keep running",
                                remedies.meta(it.name(), "on-drain", "stay", Harm.POLICY)));
    }

    /// Proposes the remedies for the reason of one cause. The causes behind it are visited separately, so a reason that
    /// merely follows from them gets no remedy of its own.
    private Stream<Remedy> of(Cause cause) {
        return switch (cause.reason()) {
            case Reason.NodeUnfit it -> ofNode(it);
            case Reason.Banned it -> Stream.concat(weakenLocation(it.by(), cause), healthAgent(it));
            case Reason.PromotionLocation it -> weakenLocation(it.by(), cause);
            case Reason.NotNamed(var name, var node) ->
                    remedies.location(name, node, Score.ZERO, Role.STARTED);
            // If the failures are known, they are causes of their own, and get the remedy.
            case Reason.TooManyFailures it ->
                    when(cause.because().isEmpty(), repair(it.resource(), it.node(), Task.MONITOR));
            case Reason.Failure it -> ofFailure(it);
            case Reason.BlockedByMigration it ->
                    remedies.cleanUp(
                            it.resource(),
                            it.node(),
                            "check on both hosts that %s runs only on %s, and repair what made the migration fail"
                                    .formatted(it.resource(), it.node()));
            case Reason.NoCapacity it -> remedies.declareCapacity(it.names());
            case Reason.NoRoom it ->
                    Stream.concat(
                            it.shortages().stream()
                                    .flatMap(lack -> placement.makeRoom(it.node(), lack)),
                            when(
                                    !it.shortages().isEmpty(),
                                    RemedyFactory.option(
                                            "placement-strategy", "balanced", Harm.SETTING)));

            case Reason.PartnerThere it ->
                    Stream.concat(
                            placement.moveAway(it.partner(), it.node()),
                            allowSharedHost(it.bond()));
            case Reason.AllInstancesPlaced(var name, var most) -> {
                String more = Integer.toString(most + 1);
                yield configured.resources().top(name).stream()
                        .flatMap(
                                top -> remedies.meta(top.id(), "clone-max", more, Harm.CONCESSION));
            }
            case Reason.Follows it -> ofOrder(it);
            case Reason.WaitsInVain it ->
                    it.bond().stream()
                            .flatMap(link -> weakenDependency(link, it.resource(), it.partner()));
            case Reason.NotInterleaved it ->
                    remedies.meta(it.resource(), "interleave", "true", Harm.NONE);
            case Reason.DefinitionChanged(var name) ->
                    when(
                            policy == Policy.CONTINUITY && configured.isVm(name),
                            provided(
                                    "if the change can wait for its next start",
                                    remedies.meta(name, "on-change", "keep")));
            case Reason.NotLive it ->
                    when(
                            it.unset(),
                            provided(
                                    "if its hosts can migrate it live",
                                    remedies.meta(it.resource(), "allow-migrate", "true")));
            // The resource is held to avoid an outage of `other`. Consent to that outage releases
            // it, unless the hold also results from a running start or a resource in doubt.
            case Reason.Spared(var other) ->
                    when(
                            other.healthy()
                                    && other.disturbed()
                                    && !cause.isDueTo(
                                            it -> it instanceof Reason.Starting || it.isInDoubt()),
                            remedies.meta(other.name(), "on-drain", "relocate"));
            case Reason.PromotedOnce it ->
                    provided(
                            "if %s is set up for two primaries, with fencing"
                                    .formatted(it.partner()),
                            remedies.meta(it.partner(), "promoted-max", "2", Harm.RISK));
            case Reason.TicketMissing it -> RemedyFactory.ticket(it.ticket(), it.standby());
            case Reason.LockedElsewhere _ ->
                    RemedyFactory.option("shutdown-lock", "false", Harm.CONCESSION);
            case Reason.EverythingStopped() ->
                    RemedyFactory.option("stop-all-resources", "false", Harm.NONE);
            case Reason.NoFenceDevice() ->
                    RemedyFactory.manual(
                            "configure a fence device", Harm.SETTING, new Change.FenceDevice());
            // `freeze` is of no use if SBD resets a host without quorum anyway.
            case Reason.NoQuorum it ->
                    Stream.concat(
                            when(
                                    !configured.resetsWithoutQuorum(),
                                    remedies.option("no-quorum-policy", "freeze")),
                            when(
                                    Collections.disjoint(it.nodes(), assumedGone),
                                    remedies.start(it.nodes(), /* isQuorum= */ true)));
            case Reason.Unfencing(var name) ->
                    provided(
                            "if it uses no disk that the fence device has to grant access to first",
                            remedies.meta(name, "requires", "fencing"));
            case Reason.MayStillRun it -> when(it.maintenance(), RemedyFactory.rejoin(it.node()));
            case Reason.Outweighed it ->
                    Stream.concat(
                            placement.prefer(it.resource(), it.node(), it.otherScore()),
                            weakenPreferences(it.otherContributions(), cause));
            case Reason.MerePreference it ->
                    Stream.of(
                                    placement.move(it.resource(), it.node()),
                                    remedies.meta(it.partner(), "on-preference", "relocate"),
                                    weakenPreferences(it.contributions(), cause))
                            .flatMap(Function.identity());
            case Reason.FewFailures it -> remedies.meta(it.resource(), "migration-threshold", "1");
            // If the defaults disable all resources, only this one needs to be enabled.
            case Reason.Disabled(var name, _) ->
                    when(
                            cause.isDueTo(it ->
                                    it instanceof Reason.Setting setting
                                            && setting.resource().isEmpty()),
                            remedies.meta(name, "target-role", "Started", Harm.NONE));
            case Reason.StoppedByClock it -> RemedyFactory.waitUntil(it.until());
            case Reason.Tied it -> placement.prefer(it.resource(), it.node(), it.score());
            case Reason.Stays it -> weakenPreferences(it.contributions(), cause);
            case Reason.PromotionScore it ->
                    when(
                            it.score().map(Score::isNegative).orElse(true),
                            RemedyFactory.manual(
                                    "find out why the agent of %s does not allow a promotion on %s (see its log; often the replication is broken), and repair that"
                                            .formatted(it.resource(), it.node()),
                                    Harm.NONE,
                                    new Change.Attribute(it.node(), it.name(), "1")));
            // One point more than the difference lets this node win the promotion.
            case Reason.Outranked it ->
                    provided(
                            "if the data there is as good",
                            remedies.location(
                                    it.resource(),
                                    it.node(),
                                    it.otherScore().plus(it.score().negated()).plus(Score.ONE),
                                    Role.PROMOTED));
            case Reason.Setting it -> ofSetting(it);
            case Reason.Option(var name, _) ->
                    when(
                            name.equals("maintenance-mode"),
                            RemedyFactory.option(name, "false", Harm.NONE));
            case Reason.MigrationFailed it ->
                    placement.afterFailure(it, UnsafeMigration.isRefused(cause, plan));
            // Systole itself removes the constraint of a MOVE when the resource has arrived.
            case Reason.Requested it ->
                    when(
                            it.request().kind() != RequestedLocation.Kind.MOVE,
                            remedies.unpin(it.resource(), it.request()));
            case Reason.Rule it -> {
                String purpose =
                        ", so that the rule of '%s' no longer applies".formatted(it.constraint());
                var repairs =
                        cause.because().stream().flatMap(tested -> repairBehind(tested, purpose));
                yield Stream.concat(
                        RemedyFactory.waitUntil(it.until()), when(it.applies(), repairs));
            }
            case Reason.Attribute _ -> repairBehind(cause, /* purpose= */ "");
            // These reasons have no remedy of their own.
            case Reason.NoNodeForIt _,
                    Reason.CapacityWritten _,
                    Reason.NoArrangement _,
                    Reason.ActiveOnBothEnds _,
                    Reason.NeedsFencing _,
                    Reason.Confined _,
                    Reason.PartnerElsewhere _,
                    Reason.PartnerBarred _,
                    Reason.InVain _,
                    Reason.Overruled _,
                    Reason.WaitsForRoom _,
                    Reason.RoomTaken _,
                    Reason.HigherPriority _,
                    Reason.UnknownNode _,
                    Reason.AnyRole _,
                    Reason.OnlyOrdered _,
                    Reason.SimilarAttribute _,
                    Reason.NodeIsFull _,
                    Reason.WaitsForOperation _,
                    Reason.WaitsForFencing _,
                    Reason.WaitsForService _,
                    Reason.WaitsForBoots _,
                    Reason.WaitsForHosts _,
                    Reason.WaitsForStorage _,
                    Reason.ClusterShutDown _,
                    Reason.AllOnStandby _,
                    Reason.ShallRun _,
                    Reason.EarlierFailures _,
                    Reason.Contains _,
                    Reason.Starting _,
                    Reason.Removed _,
                    Reason.Unmanaged _,
                    Reason.Blocked _,
                    Reason.InDoubt _,
                    Reason.AwaitingReports _,
                    Reason.StillCopying _,
                    Reason.UnseenOnTarget _,
                    Reason.Stray _,
                    Reason.HostUnfit _,
                    Reason.DiskOutdated _,
                    Reason.OldData _,
                    Reason.Unsupported _,
                    Reason.AskedAgain _,
                    Reason.Unhealthy _,
                    Reason.ActiveTwice _,
                    Reason.ChangeKept _,
                    Reason.ChangeNotKept _,
                    Reason.ChangeRejected _,
                    Reason.Kept _,
                    Reason.MayRelocate _,
                    Reason.PlacedEarlier _,
                    Reason.Prevented _,
                    Reason.Leftover _,
                    Reason.Note _,
                    Reason.DrbdFence _ ->
                    Stream.empty();
        };
    }

    private static Stream<Remedy> repairBehind(Cause cause, String purpose) {
        return cause.reason() instanceof Reason.Attribute it && cause.because().isEmpty()
                ? it.otherValues().stream()
                        .limit(MOST_VALUES)
                        .flatMap(value -> RemedyFactory.repairBehind(it, value, purpose))
                : Stream.empty();
    }

    static Stream<Remedy> when(boolean applies, Stream<Remedy> remedies) {
        return applies ? remedies : Stream.empty();
    }

    /// Attaches a condition that only the operator can judge.
    static Stream<Remedy> provided(String condition, Stream<Remedy> remedies) {
        return remedies.map(it -> it.provided(condition));
    }

    /// Proposes to bring the node back into service, unless the query assumes its drain or loss. For a lost cluster node it
    /// is enough to confirm that it is off, unless the goal is that a resource may run on a certain node. An unclean node
    /// that is still online (`answers`) gets no remedy here.
    private Stream<Remedy> ofNode(Reason.NodeUnfit unfit) {
        NodeName node = unfit.node();
        if (assumedGone.contains(node) && unfit.state() != Reason.NodeState.MAINTENANCE)
            return Stream.empty();
        return switch (unfit.state()) {
            case UNCLEAN ->
                    when(
                            !unfit.answers() && configured.clusterNodes().contains(node),
                            goal instanceof Goal.MayRunOn
                                    ? remedies.start(List.of(node), /* isQuorum= */ false)
                                    : RemedyFactory.confirmOff(node));
            case OFFLINE, JOINING, SHUTTING_DOWN ->
                    remedies.start(List.of(node), /* isQuorum= */ false);
            case STANDBY -> remedies.end("standby", node);
            case MAINTENANCE -> remedies.end("maintenance", node);
            case STANDBY_AFTER_FAILURE -> Stream.empty();
        };
    }

    /// Allows a health agent on unhealthy nodes. Only the agent can report that its node is healthy again, and for that the agent
    /// must run on the node.
    private Stream<Remedy> healthAgent(Reason.Banned ban) {
        return configured.resources().top(ban.resource()).stream()
                .filter(it -> ban.by().isHealth() && configured.reportsHealth(it.id()))
                .flatMap(it -> remedies.meta(it.id(), "allow-unhealthy-nodes", "true", Harm.NONE));
    }

    /// Proposes remedies for a failed operation. A failed resource with the name of a remote node is that node's
    /// connection. Under `continuity` a failed migration needs no clean-up, because it is retried.
    private Stream<Remedy> ofFailure(Reason.Failure failure) {
        var remote = new NodeName(failure.resource());
        if (configured.hosts().contains(remote) && !configured.clusterNodes().contains(remote))
            return when(
                    !assumedGone.contains(remote),
                    remedies.cleanUp(
                            failure.resource(),
                            failure.node(),
                            "make %s reachable from %s again".formatted(remote, failure.node())));
        if (failure.isMonitorTimeout() && goal.avoidsInterruption())
            return provided(
                    "if the monitor is only slow at times",
                    remedies.meta(failure.resource(), "monitor-retries", "3"));
        return when(
                !failure.operation().isMigration() || policy == Policy.PACEMAKER,
                repair(failure.resource(), failure.node(), failure.operation()));
    }

    private Stream<Remedy> repair(String resource, NodeName node, TaskName failed) {
        String more =
                failed.equals(Task.STOP)
                        ? " and make sure that " + resource + " is really stopped"
                        : "";
        List<NodeName> nodes = failed.equals(Task.START) ? failedStarts(resource) : List.of();
        return nodes.size() > 1
                ? remedies.cleanUp(resource, nodes, "repair what failed on " + NameList.and(nodes))
                : remedies.cleanUp(resource, node, "repair what failed on " + node + more);
    }

    private List<NodeName> failedStarts(String resource) {
        return plan.observation().primitives().stream()
                .filter(it -> it.id().equals(resource))
                .flatMap(it -> it.failures().stream())
                .filter(it -> it.task().equals(Task.START))
                .map(PrimitiveState.Failure::node)
                .distinct()
                .toList();
    }

    /// Proposes the values that would lift a restricting meta-attribute, on its resource or in the defaults.
    private Stream<Remedy> ofSetting(Reason.Setting setting) {
        String name = setting.name();
        Stream<String> value =
                switch (name) {
                    case "target-role" ->
                            Stream.of(
                                    Role.parse(setting.value()) == Role.STOPPED
                                            ? "Started"
                                            : "Promoted");
                    case "is-managed" -> Stream.of("true");
                    case "maintenance" -> Stream.of("false");
                    case "on-drain" -> Stream.of("live", "relocate");
                    case "resource-stickiness" -> Stream.of("100");
                    case "promoted-max", "clone-max" -> Stream.of("1");
                    default -> Stream.empty();
                };
        String owner = setting.resource().orElse(null);
        if (owner == null) return value.flatMap(it -> remedies.resourceDefault(name, it));
        return value.flatMap(it -> remedies.meta(owner, name, it, harmOf(setting, owner)));
    }

    /// Rates the change of a setting. Enabling another resource is a concession, because somebody has disabled it on purpose.
    private Harm harmOf(Reason.Setting setting, String owner) {
        return setting.name().equals("target-role")
                        && Collections.disjoint(plan.outcomes(owner), goal.outcomes(plan))
                ? Harm.CONCESSION
                : Harm.NONE;
    }

    /// Proposes to weaken or delete a location constraint. Skips the constraints that a command or DRBD has created, because they
    /// have remedies of their own.
    private Stream<Remedy> weakenLocation(ScorePart part, Cause cause) {
        boolean hasOwnRemedy =
                cause.because().stream()
                        .map(Cause::reason)
                        .anyMatch(it ->
                                it instanceof Reason.DrbdFence
                                        || (it instanceof Reason.Requested made
                                                && made.request().id().equals(part.by())));

        var milder = when(part.points().isInfinity(), remedies.finite(part.by(), MILD_PREFERENCE));
        return when(
                part.kind() == ScorePart.Kind.LOCATION && part.isConstraint() && !hasOwnRemedy,
                Stream.concat(
                        milder,
                        provided(
                                "if that constraint is no longer needed",
                                remedies.delete(part.by(), Harm.CONCESSION))));
    }

    private Stream<Remedy> weakenPreferences(List<ScorePart> parts, Cause cause) {
        return parts.stream()
                .filter(it -> it.kind() == ScorePart.Kind.LOCATION && it.points().points() > 0)
                .flatMap(it -> weakenLocation(it, cause));
    }

    /// Proposes to weaken or delete the constraint that links the two resources.
    private Stream<Remedy> weakenDependency(ResourceLink link, String resource, String partner) {
        boolean keepsApart =
                configured
                        .constraint(link.id())
                        .filter(it ->
                                it.is("rsc_colocation")
                                        && it.attribute("score", "").startsWith("-"))
                        .isPresent();
        return keepsApart
                ? allowSharedHost(link)
                : provided(
                        "only if %s does not need %s".formatted(resource, partner),
                        Stream.concat(
                                remedies.optional(link.id(), Harm.RISK),
                                remedies.delete(link.id(), Harm.LAST_RESORT)));
    }

    /// Proposes a finite score for a colocation that keeps two resources apart.
    private Stream<Remedy> allowSharedHost(ResourceLink link) {
        return provided(
                "if the two may share a host when there is no other",
                remedies.finite(link.id(), PREFER_APART));
    }

    /// Proposes to loosen an ordering by which the resource follows its partner: with `on-move=keep`, or by making the
    /// ordering optional. The latter is a last resort if the partner is a clone instance, or stays down and is not part of
    /// a *chain*: an ordering of resource sets in which the partner is a VM, and several resources wait for earlier ones.
    private Stream<Remedy> ofOrder(Reason.Follows follows) {
        Outcome other = follows.partnerOutcome();
        if (follows.tie() != Reason.Tie.AFTER) return Stream.empty();

        String forAWhile = other.healthy() ? " for a while" : "";
        Element order = follows.bond().flatMap(it -> configured.constraint(it.id())).orElse(null);
        if (order == null) return Stream.empty();
        String then =
                order.attribute("then")
                        .filter(it -> configured.resources().find(it).isPresent())
                        .orElse(follows.resource());
        String condition =
                "if %s can run without %s%s"
                        .formatted(then, order.attribute("first", other.name()), forAWhile);
        List<String> waiting = configured.laterInSets(order);
        // A chain of VMs usually only staggers their starts.
        boolean isChain = waiting.size() > 1 && configured.isVm(other.name());
        boolean isInstance = !other.resource().equals(other.name());
        boolean isMild = !isInstance && (other.healthy() || isChain);
        var keep =
                when(
                        policy == Policy.CONTINUITY && other.healthy(),
                        remedies.meta(then, "on-move", "keep"));
        var optional = remedies.optional(order.id(), isMild ? Harm.RELAXATION : Harm.LAST_RESORT);
        String forAll =
                waiting.size() < 2
                        ? condition
                        : "if %s can each run without those before it%s"
                                .formatted(NameList.and(waiting, waiting.size()), forAWhile);
        return Stream.concat(provided(condition, keep), provided(forAll, optional));
    }
}

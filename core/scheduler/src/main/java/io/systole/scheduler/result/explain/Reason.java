package io.systole.scheduler.result.explain;

import io.systole.cib.config.RequestedLocation;
import io.systole.model.ExecutionStatus;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.placement.decision.RoomProof;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// One fact that explains a decision of the scheduler, as `systole why` shows it. The names of the records and of their
/// components are those of the JSON form. Below, "it" is the record's `resource`, and "there" its `node`. A `partner` is
/// another resource that affects it, and a `bond` is the constraint, group or container that ties the two.
///
/// A new reason is a record here, and a line where [CauseSearch] or one of its parts finds it. The compiler then asks for its
/// sentence and for its remedies.
public sealed interface Reason {
    /// Returns the reason as a sentence, without its full stop.
    default String sentence() {
        return ReasonText.of(this);
    }

    /// Returns this reason as a cause that has these causes.
    default Cause causedBy(List<Cause> causes) {
        return new Cause(this, causes);
    }

    /// Returns this reason as a leaf of the tree of causes.
    default Cause asLeaf() {
        return causedBy(List.of());
    }

    // ---- The node.

    /// The node can't run any resource.
    ///
    /// @param detail why the node must be fenced, in Pacemaker's words
    /// @param answers whether the node is online
    record NodeUnfit(NodeName node, NodeState state, Optional<String> detail, boolean answers)
            implements Reason {}

    /// Its score there is negative, because of the part `by`.
    record Banned(String resource, NodeName node, ScorePart by) implements Reason {}

    /// It may only run where a location names the node, and none names this one.
    record NotNamed(String resource, NodeName node) implements Reason {}

    /// A location with `resource-discovery=exclusive` allows only these nodes.
    record Confined(String resource, String constraint, List<NodeName> nodes) implements Reason {}

    /// The host has reported that it can't run this VM.
    ///
    /// @param detail what the host has reported
    record HostUnfit(String resource, NodeName node, String detail) implements Reason {}

    /// A start would boot an image that lacks the guest's latest writes.
    ///
    /// @param target the disk's name in the guest
    /// @param defined the image that the definition names
    /// @param used the image that the guest has written to
    record DiskOutdated(
            String resource, String target, String defined, String used, boolean certain)
            implements Reason {}

    /// The node is of a kind on which it can't run, such as the node inside a bundle.
    record NoNodeForIt(String resource, NodeName node, boolean insideBundle) implements Reason {}

    /// Its fail count there has reached its `migration-threshold`.
    record TooManyFailures(String resource, NodeName node, int failCount, int migrationThreshold)
            implements Reason {}

    /// The node lacks the capacity (*room*) that its utilization needs.
    ///
    /// @param shortages empty if the resource alone would fit, but not together with all that must run with it
    record NoRoom(String resource, NodeName node, List<Shortage> shortages) implements Reason {}

    /// No migration of others would make room for the resource.
    ///
    /// @param proof empty if the search has only found none
    record NoArrangement(String resource, Optional<RoomProof> proof) implements Reason {}

    /// A placement strategy is set, and the node has no utilization attributes of these names.
    record NoCapacity(NodeName node, List<String> names) implements Reason {}

    /// An agent writes this utilization attribute of the node.
    ///
    /// @param resource the resource with the agent NodeUtilization, which overwrites a value that is set by hand
    record CapacityWritten(NodeName node, String name, String value, String resource)
            implements Reason {}

    // ---- Other resources.

    /// It must run with the partner, which will not be there.
    ///
    /// @param role the role that the partner must have
    /// @param partnerNodes where the partner is going to be, in that role
    record PartnerElsewhere(
            String resource,
            NodeName node,
            String partner,
            ResourceLink bond,
            Optional<Role> role,
            List<NodeName> partnerNodes)
            implements Reason {}

    /// It must not run with the partner, which will be there; with a finite `score` it should not.
    record PartnerThere(
            String resource, NodeName node, String partner, ResourceLink bond, Score score)
            implements Reason {}

    /// The partner must run with it, and could not run there.
    record PartnerBarred(String resource, NodeName node, String partner, ResourceLink bond)
            implements Reason {}

    /// All `most` instances of the clone or bundle are on other nodes.
    record AllInstancesPlaced(String resource, int most) implements Reason {}

    /// The node already has the `most` instances of the clone or bundle that it may have.
    record NodeIsFull(String resource, NodeName node, int most) implements Reason {}

    /// The partner's outcome, or its being blocked, affects the resource.
    record Follows(String resource, Tie tie, Optional<ResourceLink> bond, Outcome partnerOutcome)
            implements Reason {}

    /// The clone lacks `interleave=true`, so each of its instances depends on all instances of the partner.
    record NotInterleaved(String resource, String partner) implements Reason {}

    /// It is the `container` of the partner, whose failures count as its own.
    record Contains(String resource, String partner) implements Reason {}

    /// One link of a chain of resources that wait without end.
    record WaitsInVain(String resource, String partner, Optional<ResourceLink> bond)
            implements Reason {}

    /// The controller asks for the next plan only when all running operations have ended.
    record WaitsForOperation(String resource, String partner, TaskName operation, NodeName node)
            implements Reason {}

    /// It waits until the service inside a VM answers, at the latest until `until`.
    ///
    /// @param partner the VM that has been started, which may be the resource itself
    record WaitsForService(String resource, String partner, Instant until) implements Reason {}

    /// It waits until one of the partners has booted, because `start-limit` allows only `most` boots at a time.
    record WaitsForBoots(String resource, List<String> partners, int most) implements Reason {}

    /// It starts when the nodes are back after `systole shutdown`, at the latest at `until`.
    record WaitsForHosts(String resource, List<NodeName> nodes, Instant until) implements Reason {}

    /// Nothing is done to it while storage does not answer.
    ///
    /// @param partner the storage, which may be the resource itself
    record WaitsForStorage(String resource, String partner, String detail) implements Reason {}

    record WaitsForFencing(String resource, NodeName node) implements Reason {}

    // ---- The resource itself, on whatever node.

    /// It starts because it is enabled, and nothing prevents that.
    record ShallRun(String resource) implements Reason {}

    /// Its start has not finished.
    record Starting(String resource) implements Reason {}

    /// It requires unfencing: it can't run before its node is unfenced, nor during the unfencing.
    record Unfencing(String resource) implements Reason {}

    /// It was removed from the configuration, or is one instance too many.
    record Removed(String resource) implements Reason {}

    /// It must stay stopped.
    ///
    /// @param requested by its `target-role`; otherwise a failure or a drain keeps it stopped
    record Disabled(String resource, boolean requested) implements Reason {}

    /// The cluster leaves it alone.
    ///
    /// @param maintenance whether it is unmanaged because of a maintenance mode
    /// @param otherNode the node on which it is left running
    record Unmanaged(String resource, boolean maintenance, Optional<NodeName> otherNode)
            implements Reason {}

    /// It may still be active after a failure, so nothing is done to it until it is cleaned up.
    record Blocked(String resource) implements Reason {}

    /// Its migration has failed, and its `on-fail` is `block`.
    ///
    /// @param node where it probably runs
    record BlockedByMigration(String resource, NodeName node, NodeName otherNode)
            implements Reason {}

    /// It is unknown where it runs until the probes are back.
    record InDoubt(String resource) implements Reason {}

    /// The probes have found domains of it that may be incomplete, and the hypervisors have yet to report on them.
    record AwaitingReports(String resource, String detail) implements Reason {}

    /// Its migration has timed out, and both hosts report it.
    record StillCopying(String resource, NodeName node, NodeName otherNode, String detail)
            implements Reason {}

    /// It has migrated to a node whose agent can't probe for it.
    record UnseenOnTarget(String resource, NodeName node, String detail) implements Reason {}

    /// A hypervisor runs the VM on a node where no agent has found it.
    record Stray(String resource, List<NodeName> nodes, String detail) implements Reason {}

    /// Its monitor has failed, and is repeated before the failure counts.
    ///
    /// @param detail the agent's message
    record AskedAgain(String resource, NodeName node, String detail) implements Reason {}

    /// Its service check has failed.
    ///
    /// @param detail which check has failed, and its message
    record Unhealthy(String resource, NodeName node, String detail) implements Reason {}

    /// Its node has left the cluster without stopping it, and was not fenced.
    ///
    /// @param maintenance true if the node is in maintenance; otherwise fencing is disabled
    record MayStillRun(String resource, NodeName node, boolean maintenance) implements Reason {}

    /// It is active on several nodes.
    ///
    /// @param vm whether it is a VM
    record ActiveTwice(String resource, List<NodeName> nodes, boolean vm) implements Reason {}

    /// It counts as active on both ends of a migration that has not ended well.
    record ActiveOnBothEnds(String resource, List<NodeName> nodes) implements Reason {}

    /// Its agent refuses to start it while fencing is disabled.
    record NeedsFencing(String resource) implements Reason {}

    record DefinitionChanged(String resource) implements Reason {}

    /// It keeps running although its parameters were changed (`on-change=keep`).
    ///
    /// @param confirmed always false, because a change that the host has confirmed causes no decision
    record ChangeKept(String resource, boolean confirmed) implements Reason {}

    /// `on-change=keep` does not help, because nothing shows that the new parameters refer to the running resource.
    record ChangeNotKept(String resource) implements Reason {}

    /// Its agent fails with the changed parameters, so it is neither restarted nor migrated.
    ///
    /// @param detail the agent's message
    record ChangeRejected(String resource, String detail) implements Reason {}

    /// It can't migrate live.
    ///
    /// @param unset it is a VM, and lacks `allow-migrate`
    record NotLive(String resource, String detail, boolean unset) implements Reason {}

    /// It is held on a node, or sent there, to avoid an interruption.
    ///
    /// @param sent true if it moves to `otherNode`, false if it stays there
    record Kept(String resource, NodeName otherNode, List<String> because, boolean sent)
            implements Reason {}

    /// The outcome that a hold prevents.
    record Spared(Outcome partnerOutcome) implements Reason {}

    /// Its `on-drain` allows a stop and a start.
    record MayRelocate(String resource) implements Reason {}

    /// It needs a ticket that this site lacks.
    ///
    /// @param standby true if the ticket is on standby, false if it is not granted
    record TicketMissing(String resource, String ticket, boolean standby) implements Reason {}

    /// `shutdown-lock` keeps it stopped until `otherNode` is back.
    record LockedElsewhere(String resource, NodeName otherNode) implements Reason {}

    /// The option `stop-all-resources` is set.
    record EverythingStopped() implements Reason {}

    /// `systole shutdown` is in force.
    record ClusterShutDown() implements Reason {}

    /// All hosts are on standby, probably in order to stop the cluster.
    record AllOnStandby() implements Reason {}

    /// Fencing is enabled without a fence device, so nothing can be managed.
    record NoFenceDevice() implements Reason {}

    /// @param nodes the nodes that are missing
    /// @param value the `no-quorum-policy`
    record NoQuorum(List<NodeName> nodes, String value) implements Reason {
        /// Returns advice for a cluster of two hosts of which one stays down. No simulation can confirm it, because Corosync
        /// decides.
        public Optional<String> ifHostStaysOff(int hosts) {
            return hosts == 2 && nodes.size() == 1
                    ? Optional.of(
                            "After a start, one of two hosts waits for the other (wait_for_all). If %s stays down, make sure that it is powered off, and only then run `pcs quorum unblock`."
                                    .formatted(nodes.getFirst()))
                    : Optional.empty();
        }
    }

    // ---- Preferences.

    /// Its score is higher on `otherNode` than there.
    ///
    /// @param score the score on the node, ignoring bans
    /// @param contributions the parts of that score
    record Outweighed(
            String resource,
            NodeName node,
            NodeName otherNode,
            Score score,
            Score otherScore,
            List<ScorePart> contributions,
            List<ScorePart> otherContributions)
            implements Reason {}

    /// It has the same score on both nodes, and another criterion has decided.
    record Tied(String resource, NodeName node, NodeName otherNode, Score score, TieBreak decidedBy)
            implements Reason {}

    /// Only a preference favours the node, and the move would stop the partner, which may be the resource itself.
    record MerePreference(
            String resource, NodeName node, String partner, List<ScorePart> contributions)
            implements Reason {}

    /// The final scores don't explain the resource's node, because the scores changed after the resource was placed.
    record PlacedEarlier(String resource, NodeName otherNode) implements Reason {}

    /// It is assigned to the node, but can't go there or stay there.
    record Prevented(String resource, NodeName node, List<String> because) implements Reason {}

    /// It stays on the node.
    ///
    /// @param contributions the constraints that favour the node
    /// @param hasChoice false if no other node could run it
    record Stays(String resource, NodeName node, List<ScorePart> contributions, boolean hasChoice)
            implements Reason {}

    /// Constraints favour the node, but the resource does not go there.
    record InVain(String resource, NodeName node, List<ScorePart> contributions)
            implements Reason {}

    /// Constraints give negative scores to the node on which it stays.
    ///
    /// @param otherContributions the parts of the score that outweigh these constraints
    record Overruled(
            String resource,
            NodeName node,
            List<ScorePart> contributions,
            List<ScorePart> otherContributions)
            implements Reason {}

    /// The resource can move to the node only after the partners have left the node, but the partners wait for room as well.
    record WaitsForRoom(String resource, NodeName node, List<String> partners) implements Reason {}

    /// The partner moves to the node, and gets the room because it was placed first.
    record RoomTaken(NodeName node, String partner) implements Reason {}

    /// The node can't run both, and the resource gets the place that the partner had.
    record HigherPriority(
            String resource, NodeName node, String partner, int priority, int otherPriority)
            implements Reason {}

    // ---- Configuration that has less effect than people expect.

    /// A location names a node that does not exist.
    record UnknownNode(String constraint, NodeName node) implements Reason {}

    /// No node has the attribute that a rule tests, but there is one with this similar name.
    record SimilarAttribute(String name) implements Reason {}

    /// Its colocation with a promotable clone names no role, so an unpromoted instance satisfies it.
    record AnyRole(String resource, String partner, ResourceLink bond) implements Reason {}

    /// The resource is ordered after local storage on another node, but not colocated with that storage.
    record OnlyOrdered(String resource, String partner, NodeName otherNode) implements Reason {}

    /// It has failed there, but less often than its `migration-threshold`.
    record FewFailures(String resource, NodeName node, int migrationThreshold) implements Reason {}

    /// It runs, but has failed there several times.
    ///
    /// @param value the time of the last failure
    record EarlierFailures(String resource, NodeName node, int failCount, Optional<String> value)
            implements Reason {}

    // ---- Promotion.

    /// A location for the promoted role.
    record PromotionLocation(String resource, NodeName node, ScorePart by) implements Reason {}

    /// Its promotion score there, which its agent sets in a node attribute.
    ///
    /// @param name of the node attribute
    record PromotionScore(String resource, NodeName node, String name, Optional<Score> score)
            implements Reason {}

    /// The instance on `otherNode` is promoted instead, and `most` is the clone's `promoted-max`.
    record Outranked(
            String resource,
            NodeName node,
            NodeName otherNode,
            Score score,
            Score otherScore,
            int most)
            implements Reason {}

    /// A live migration needs the partner promoted on two nodes at once.
    record PromotedOnce(String resource, String partner, ResourceLink bond) implements Reason {}

    // ---- Root causes.

    /// A meta-attribute has this value.
    ///
    /// @param resource the owner of the meta-attribute; empty for the defaults of all resources
    record Setting(Optional<String> resource, String name, String value) implements Reason {}

    /// A member of a group or clone has a setting that contradicts the setting of its parent, the `partner`. This has
    /// nothing to do with the leftover of a migration.
    record Leftover(String resource, String name, String value, String partner) implements Reason {}

    /// A rule by the clock keeps it stopped.
    ///
    /// @param value the rule's conditions
    record StoppedByClock(String resource, String constraint, String value, Optional<Instant> until)
            implements Reason {}

    /// A cluster option has this value.
    record Option(String name, String value) implements Reason {}

    /// One of its operations has failed there.
    ///
    /// @param value the result
    /// @param detail the agent's exit reason
    record Failure(
            String resource,
            NodeName node,
            TaskName operation,
            String value,
            Optional<String> detail)
            implements Reason {
        public boolean isMonitorTimeout() {
            return operation.equals(Task.MONITOR)
                    && value.equalsIgnoreCase(ExecutionStatus.TIMED_OUT.toString());
        }
    }

    /// Its migration to the node has failed `failCount` times.
    ///
    /// @param until when the target may be tried again; none if it may be now
    record MigrationFailed(String resource, NodeName node, int failCount, Optional<Instant> until)
            implements Reason {}

    /// A constraint that a command made.
    record Requested(String resource, RequestedLocation request, Optional<String> detail)
            implements Reason {}

    /// The reason that an operator gave for the latest request about the resource.
    record Note(String resource, String detail) implements Reason {}

    /// It starts, or is promoted, on a copy of DRBD that is not current.
    ///
    /// @param partner the DRBD resource
    record OldData(String resource, NodeName node, String partner) implements Reason {
        public String describe() {
            return "%s may get old data on %s: that copy of %s was disconnected or behind"
                    .formatted(resource, node, partner);
        }
    }

    /// Pacemaker 3 ignores it, although it is configured.
    record Unsupported(String resource, String detail) implements Reason {}

    /// A constraint that DRBD's fence handler made.
    record DrbdFence(String constraint, NodeName node) implements Reason {}

    /// The rule of a location applies on the node, or does not.
    ///
    /// @param value the rule as pcs and crmsh write it
    /// @param until when time alone may change its result
    record Rule(
            String constraint,
            NodeName node,
            boolean applies,
            String value,
            Optional<Instant> until)
            implements Reason {}

    /// A node attribute that a rule tests has this value, or none.
    ///
    /// @param otherValues the values on other nodes, and those that the rule names
    record Attribute(
            NodeName node,
            String name,
            Optional<String> value,
            List<String> otherValues,
            Writer writer)
            implements Reason {}

    /// The program that has probably set a node attribute.
    enum Writer {
        FENCE_HANDLER,
        HEALTH_AGENT,
        NETWORK_AGENT,
        AGENT,
        /// The attribute is permanent, or set nowhere.
        UNKNOWN
    }

    enum NodeState {
        UNCLEAN,
        OFFLINE,
        JOINING,
        SHUTTING_DOWN,
        STANDBY_AFTER_FAILURE,
        STANDBY,
        MAINTENANCE
    }

    /// @param what the name of the utilization attribute
    record Shortage(String what, int needed, int free) {}

    /// The kind of constraint between a resource and its partner.
    enum Tie {
        AFTER,
        AFTER_AND_WITH,
        BEFORE,
        WITH,
        OTHER
    }

    /// The criteria that decide between nodes with equal scores: the resource already runs there (`STAYS`); or, depending
    /// on `placement-strategy`, more free capacity (`ROOM`), fewer resources (`LOAD`) and the node's name, in that order.
    enum TieBreak {
        STAYS,
        ROOM_LOAD_NAME,
        LOAD_NAME,
        NAME
    }

    /// Whether the resource stays although it should leave.
    default boolean isHold() {
        return this instanceof Kept || this instanceof WaitsForRoom;
    }

    /// Whether it is unknown where the resource runs, so that no change of the configuration helps.
    default boolean isInDoubt() {
        return this instanceof InDoubt
                || this instanceof AwaitingReports
                || this instanceof StillCopying
                || this instanceof UnseenOnTarget
                || this instanceof Stray;
    }
}

package io.systole.scheduler.facts.status;

import io.systole.cib.rule.RuleContext.Changes;
import io.systole.cib.status.DiskJob;
import io.systole.cib.status.TicketState;
import io.systole.scheduler.facts.alarm.SuspectedCrash;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.RunningReport;
import io.systole.scheduler.facts.situation.DeferredFailure;
import io.systole.scheduler.facts.situation.FailedOperation;
import io.systole.scheduler.facts.situation.MeasuredMemory;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.OperationDigests;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.ScoreChange;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.storage.StorageOutage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Implements [Situation] by interpreting the status section of a CIB. [#read] is the entry point of this package.
///
/// [StatusInterpreter] does the reading, and fills a [SituationBuilder]. This class freezes the result and indexes it.
/// [Situation] documents the methods.
public final class InterpretedStatus implements Situation {
    private final Inventory inventory;
    private final InventoryBuilder inventoryBuilder;
    private final SituationBuilder builder;
    private final OperationDigests digests;
    private final HistoryResolver resolver;
    private final List<NodeCondition> conditions;
    private final List<ResourceActivity> activities;
    private final List<OperationHistory> histories;
    private final List<List<OperationHistory>> historiesByResource = new ArrayList<>();
    private final Map<String, TicketState> tickets;
    private final List<SuspectedCrash> suspectedCrashes;
    private final MeasuredMemory memory;

    /// Each resource's position in a top-down walk of the resource tree.
    private final Map<Resource, Integer> positions;

    /// Caches the primitives that each name in the histories may stand for.
    private final Map<String, List<Primitive>> knownAs = new HashMap<>();

    private InterpretedStatus(InventoryBuilder inventoryBuilder, List<StorageOutage> outages) {
        this.inventoryBuilder = inventoryBuilder;
        this.builder = new SituationBuilder(inventoryBuilder, outages);
        this.digests = new OperationDigests(inventoryBuilder);
        this.resolver = new HistoryResolver(builder);
        new StatusInterpreter(builder, digests, resolver).read();
        this.suspectedCrashes = List.copyOf(new AbsentGuests(builder).find());
        this.inventory = inventoryBuilder.freeze();
        this.conditions = conditions();
        this.activities =
                inventory.all().stream()
                        .map(resource -> builder.of(resource).freeze(builder::of))
                        .toList();
        this.histories =
                inventory.nodes().stream()
                        .flatMap(node -> builder.of(node).histories.stream())
                        .toList();
        for (int i = 0; i < inventory.all().size(); i++) historiesByResource.add(new ArrayList<>());
        for (OperationHistory history : histories)
            historiesByResource.get(history.resource().index()).add(history);
        var states = new LinkedHashMap<String, TicketState>();
        for (TicketState ticket : inventoryBuilder.cib().status().tickets())
            states.put(ticket.id(), ticket);
        this.tickets = Collections.unmodifiableMap(states);
        this.positions = positions(inventory);
        this.memory = new MeasuredMemory(this);
    }

    public static Situation read(InventoryBuilder inventoryBuilder) {
        return read(inventoryBuilder, List.of());
    }

    /// @param outages the outages of storage that an earlier reading has shown
    public static Situation read(InventoryBuilder inventoryBuilder, List<StorageOutage> outages) {
        for (StorageOutage it : outages) if (it.isOpen()) inventoryBuilder.changes().at(it.time());
        return new InterpretedStatus(inventoryBuilder, outages);
    }

    private List<NodeCondition> conditions() {
        return inventory.nodes().stream()
                .sorted(Comparator.comparingInt(Node::index))
                .map(node -> builder.of(node).freeze())
                .toList();
    }

    @Override
    public Inventory inventory() {
        return inventory;
    }

    @Override
    public boolean quorate() {
        return inventoryBuilder.cib().hasQuorum();
    }

    @Override
    public Optional<Node> dc() {
        return inventoryBuilder.dc();
    }

    @Override
    public NodeCondition of(Node node) {
        return conditions.get(node.index());
    }

    @Override
    public boolean isShutdownRequested(Node node) {
        return Membership.isShutdown(node.attribute("shutdown"));
    }

    @Override
    public ResourceActivity of(Resource resource) {
        return activities.get(resource.index());
    }

    @Override
    public Optional<Node> currentNode(Resource resource) {
        return builder.currentNode(resource);
    }

    @Override
    public Optional<Node> currentNodeIgnoringMigration(Resource resource) {
        return builder.currentNodeIgnoringMigration(resource);
    }

    @Override
    public List<Primitive> runningOn(Node node) {
        return Collections.unmodifiableList(builder.of(node).running);
    }

    @Override
    public List<RunningReport> runningReports(Primitive vm) {
        return builder.facts.running(vm);
    }

    @Override
    public Optional<DiskJob> diskJob(Primitive vm) {
        return builder.facts.job(vm);
    }

    @Override
    public MeasuredMemory memory() {
        return memory;
    }

    @Override
    public boolean hasFailCounts(Node node) {
        return builder.counts.existOn(node);
    }

    @Override
    public int failCount(Primitive resource, Node node) {
        return builder.counts.withLaunched(resource, node).failures();
    }

    @Override
    public int ownFailCount(Primitive resource, Node node) {
        return builder.counts.effective(resource, node, Optional.empty()).failures();
    }

    @Override
    public boolean canFence(Node node) {
        return builder.fencing.isPossible(node);
    }

    @Override
    public List<UnconfirmedFailure> unconfirmedFailures() {
        // A repetition is pointless if the resource has failed anyway, or has left the node.
        return builder.unconfirmedFailures.stream()
                .filter(it ->
                        !of(it.resource()).failed()
                                && of(it.resource()).active().contains(it.node()))
                .toList();
    }

    @Override
    public List<StorageOutage> storageOutages() {
        return builder.storage.outages().stream().filter(StorageOutage::isOpen).toList();
    }

    @Override
    public List<SuspectedCrash> suspectedCrashes() {
        return suspectedCrashes;
    }

    @Override
    public List<RecoveryNeed> recoveryNeeds() {
        return Collections.unmodifiableList(builder.recoveryNeeds);
    }

    @Override
    public List<ScoreChange> scoreChanges() {
        return Collections.unmodifiableList(builder.scoreChanges);
    }

    @Override
    public List<OperationHistory> histories() {
        return histories;
    }

    @Override
    public List<OperationHistory> histories(Primitive resource) {
        return Collections.unmodifiableList(historiesByResource.get(resource.index()));
    }

    @Override
    public List<Primitive> knownAs(String historyId) {
        return knownAs.computeIfAbsent(
                historyId,
                id -> {
                    var all = resolver.all(id);
                    all.sort(Comparator.comparing(positions::get));
                    return Collections.unmodifiableList(all);
                });
    }

    private static Map<Resource, Integer> positions(Inventory inventory) {
        var positions = new HashMap<Resource, Integer>();
        for (Resource resource : inventory.topLevel()) {
            resource.forEachDownwards(it -> positions.put(it, positions.size()));
        }
        return positions;
    }

    @Override
    public List<FailedOperation> failedOperations() {
        return Collections.unmodifiableList(builder.failedOperations);
    }

    @Override
    public List<DeferredFailure> deferredFailures() {
        return Collections.unmodifiableList(builder.deferredFailures);
    }

    @Override
    public OperationDigests digests() {
        return digests;
    }

    @Override
    public Map<String, TicketState> tickets() {
        return tickets;
    }

    @Override
    public Changes changes() {
        return inventoryBuilder.changes();
    }

    @Override
    public Changes ruleChanges() {
        return inventoryBuilder.ruleChanges();
    }

    @Override
    public Optional<Instant> recheckBy() {
        return inventoryBuilder.nextChange();
    }

    @Override
    public Optional<Instant> nextRetry() {
        return inventoryBuilder.nextRetry();
    }
}

package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.OperationDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.model.AgentName;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.MemoryAttributes;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.ResourceBuilder.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A primitive resource, such as a VM. It has its own agent, and is the only kind of resource that actually runs on nodes.
public final class Primitive extends Resource {
    private final PrimitiveDefinition definition;
    private final AgentName agent;
    private final boolean migratable;
    private final Map<String, String> utilization;
    private final Utilization need;
    private final List<Primitive> launched = new ArrayList<>();
    private @Nullable Primitive launcher;
    private @Nullable Node remoteNode;

    Primitive(
            int index,
            PrimitiveDefinition definition,
            Place place,
            Map<String, String> meta,
            Options options,
            boolean migratable,
            Map<String, String> utilization) {
        super(index, definition, place, meta, options);
        this.definition = definition;
        this.agent = definition.agent();
        this.migratable = migratable;
        this.utilization = Collections.unmodifiableMap(utilization);
        this.need = Utilization.read(utilization);
    }

    @Override
    public PrimitiveDefinition definition() {
        return definition;
    }

    public AgentName agent() {
        return agent;
    }

    public boolean isFenceDevice() {
        return agent.isFenceDevice();
    }

    /// Whether it connects to a remote or guest node.
    public boolean isConnection() {
        return agent.isRemoteConnection();
    }

    /// Whether `allow-migrate` permits live migration. The history may still forbid it.
    public boolean isMigratable() {
        return migratable;
    }

    /// Whether the resource counts as a VM: its agent is known to run guests, or it may migrate live. Fence devices and
    /// connections never count.
    public boolean isVm() {
        return agent().isVm(migratable);
    }

    /// Returns `on-drain`, or its default.
    public OnDrain onDrain() {
        return OnDrain.of(this, migratable);
    }

    /// Returns the capacity that the resource needs, as written. For a primitive in a bundle, the container has the utilization
    /// instead.
    public Map<String, String> utilization() {
        return utilization;
    }

    /// Returns the [#utilization] as numbers.
    public Utilization need() {
        return need;
    }

    /// Required memory in MiB according to its utilization; 0 if unknown.
    public int memory() {
        for (String name : MemoryAttributes.NAMES)
            if (utilization.containsKey(name))
                return LenientParser.atLeast(utilization.get(name), 0);
        return 0;
    }

    public List<OperationDefinition> operations() {
        return definition.operations();
    }

    /// The first `op` with this name and interval. Live migration also accepts one named `migrate`.
    public Optional<OperationDefinition> operation(TaskName task, Interval interval) {
        for (OperationDefinition operation : operations())
            if (operation.is(task, interval)) return Optional.of(operation);
        if (task.equals(Task.MIGRATE_TO) || task.equals(Task.MIGRATE_FROM))
            for (OperationDefinition operation : operations())
                if (operation.is(TaskName.of("migrate"), Interval.ONCE))
                    return Optional.of(operation);
        return Optional.empty();
    }

    /// Returns the resource that contains this one: the VM or container of a connection, or the resource that the meta-attribute
    /// `container` names.
    public Optional<Primitive> launcher() {
        return Optional.ofNullable(launcher);
    }

    /// Returns the resources that this resource contains, as their [#launcher].
    public List<Primitive> launched() {
        return Collections.unmodifiableList(launched);
    }

    /// The node a connection leads to.
    public Optional<Node> remoteNode() {
        return Optional.ofNullable(remoteNode);
    }

    /// Whether it contains a guest node.
    public boolean containsGuestNode() {
        for (Primitive inside : launched) if (inside.isConnection()) return true;
        return false;
    }

    void setLauncher(Primitive newLauncher) {
        launcher = newLauncher;
        newLauncher.launched.add(this);
    }

    void setRemoteNode(Node node) {
        remoteNode = node;
    }

    @Override
    public List<Resource> children() {
        return List.of();
    }
}

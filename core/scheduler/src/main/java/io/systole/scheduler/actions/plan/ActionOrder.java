package io.systole.scheduler.actions.plan;

import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.Optional;

/// A request to order two actions, such as "start web after db has started". The [PlanDraft] stores the request. After all
/// actions have been added, it becomes a [Relation] for each pair of matching actions.
public record ActionOrder(End first, End then, OrderFlags flags) {
    public ActionOrder with(OrderFlag flag) {
        return new ActionOrder(first, then, flags.with(flag));
    }

    /// One side of an order: a single action, or a task of a resource.
    public sealed interface End permits Action, End.Of {
        Optional<Resource> resource();

        TaskName task();

        /// All non-recurring actions that the resource will have for this task.
        record Of(Resource owner, TaskName task) implements End {
            @Override
            public Optional<Resource> resource() {
                return Optional.of(owner);
            }
        }
    }

    /// Returns the end of an order that stands for all non-recurring actions of the resource with this task.
    public static End side(Resource resource, TaskName task) {
        return new End.Of(resource, task);
    }
}

package io.systole.scheduler.facts.constraint;

import io.systole.cib.config.ConstraintDefinition.OrderDefinition;
import io.systole.cib.config.ResourceSet;
import io.systole.model.LenientParser;
import io.systole.model.PacemakerVersion;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.constraint.Ordering.AtLeast;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.constraint.Ordering.Pair;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads `rsc_order` constraints, both pairs and resource sets, into [Ordering]s, and adds the inverse orderings.
/// For example, the inverse of "start a, then start b" is "stop b, then stop a". Only a symmetric constraint has one.
/// Defaults and special cases are as in Pacemaker.
final class OrderReader {
    private final ConstraintTargets targets;
    private final Consumer<Ordering> found;
    private final PacemakerVersion pacemaker;

    OrderReader(ConstraintTargets targets, PacemakerVersion pacemaker, Consumer<Ordering> found) {
        this.targets = targets;
        this.found = found;
        this.pacemaker = pacemaker;
    }

    private enum Kind {
        MANDATORY,
        OPTIONAL,
        SERIALIZE;

        Force forward(boolean symmetric) {
            return switch (this) {
                case MANDATORY -> symmetric ? Force.MANDATORY : Force.ONE_WAY;
                case OPTIONAL -> Force.OPTIONAL;
                case SERIALIZE -> Force.SERIALIZE;
            };
        }

        Force inverse() {
            return switch (this) {
                case MANDATORY -> Force.MANDATORY_INVERSE;
                case OPTIONAL -> Force.OPTIONAL;
                case SERIALIZE -> Force.SERIALIZE;
            };
        }
    }

    void read(OrderDefinition definition) {
        Kind kind = kindOf(definition.attributes()).orElse(Kind.MANDATORY);
        boolean symmetric = isSymmetric(definition.attribute("symmetrical"), kind);
        var sets = targets.expand(definition.sets());
        if (!sets.isEmpty()) {
            new Sets(definition, kind, symmetric).read(sets);
            return;
        }
        var first = definition.attribute("first");
        var then = definition.attribute("then");
        if (first.isEmpty() || then.isEmpty()) return;
        // A tag or a template stands for all its members, and is read as a set.
        if (targets.isTagOrTemplate(first.get()) || targets.isTagOrTemplate(then.get())) {
            var firsts = targets.setOf(first.get(), "action", definition.attribute("first-action"));
            var thens = targets.setOf(then.get(), "action", definition.attribute("then-action"));
            new Sets(definition, kind, symmetric).read(List.of(firsts, thens));
        } else {
            readPair(
                    definition,
                    targets.find(first.get()),
                    targets.find(then.get()),
                    kind,
                    symmetric);
        }
    }

    private void readPair(
            OrderDefinition definition,
            Optional<Resource> first,
            Optional<Resource> then,
            Kind kind,
            boolean symmetric) {
        if (first.isEmpty() || then.isEmpty()) return;
        TaskName firstTask = TaskName.of(definition.attribute("first-action", "start"));
        TaskName thenTask = definition.attribute("then-action").map(TaskName::of).orElse(firstTask);
        var thenEvent = new Event(then.get(), thenTask);
        int minimum = minimumOf(definition, first.get());
        // With the legacy `restart-type=restart`, even an optional ordering restarts `then` when
        // `first` starts.
        boolean restarts =
                kind == Kind.OPTIONAL
                        && pacemaker.obeysRestartType()
                        && then.get()
                                .meta("restart-type")
                                .filter("restart"::equalsIgnoreCase)
                                .isPresent();
        Force force = restarts ? Force.RESTARTING : kind.forward(symmetric);
        if (minimum > 0) {
            var instances = eventsOf(first.get().children(), firstTask);
            String pseudoAction = "clone-one-or-more:" + definition.id();
            found.accept(
                    new AtLeast(
                            definition.id(),
                            pseudoAction,
                            minimum,
                            instances,
                            List.of(thenEvent),
                            force));
        } else {
            found.accept(
                    new Pair(definition.id(), new Event(first.get(), firstTask), thenEvent, force));
        }
        if (!symmetric) return;
        var inverseOfThen = thenTask.inverse();
        var inverseOfFirst = firstTask.inverse();
        if (inverseOfThen.isEmpty() || inverseOfFirst.isEmpty()) return;
        found.accept(
                new Pair(
                        definition.id(),
                        new Event(then.get(), inverseOfThen.get()),
                        new Event(first.get(), inverseOfFirst.get()),
                        restarts ? Force.RESTARTING_INVERSE : kind.inverse()));
    }

    /// Returns how many instances of a clone are enough; 0: all that can start.
    private static int minimumOf(OrderDefinition definition, Resource first) {
        if (!(first instanceof Clone)) return 0;
        var configured = first.meta("clone-min");
        if (configured.isPresent()) return LenientParser.atLeast(configured.get(), 0);
        return definition.attribute("require-all").flatMap(LenientParser::bool).orElse(true)
                ? 0
                : 1;
    }

    /// Returns the configured `kind`. Without it the legacy attribute `score` decides, where 0 means optional. Empty if
    /// neither is given.
    private static Optional<Kind> kindOf(Map<String, String> attributes) {
        String kind = attributes.get("kind");
        if (kind == null) {
            var score = Optional.ofNullable(attributes.get("score")).flatMap(Score::parse);
            return score.map(points -> points.points() == 0 ? Kind.OPTIONAL : Kind.MANDATORY);
        }
        return Optional.of(
                switch (kind.toLowerCase(Locale.ROOT)) {
                    case "optional" -> Kind.OPTIONAL;
                    case "serialize" -> Kind.SERIALIZE;
                    default -> Kind.MANDATORY;
                });
    }

    private static boolean isSymmetric(Optional<String> configured, Kind kind) {
        if (kind == Kind.SERIALIZE) return false;
        return configured.flatMap(LenientParser::bool).orElse(true);
    }

    private static List<Event> eventsOf(List<Resource> resources, TaskName task) {
        return resources.stream().map(resource -> new Event(resource, task)).toList();
    }

    private enum Direction {
        FORWARD,
        INVERSE
    }

    /// A chain of sets. Orders the members of each set, and each set after the previous one.
    private final class Sets {
        private final OrderDefinition definition;
        private final Kind kind;
        private final boolean symmetric;

        Sets(OrderDefinition definition, Kind kind, boolean symmetric) {
            this.definition = definition;
            this.kind = kind;
            this.symmetric = symmetric;
        }

        /// Emits the orderings of the chain. As in Pacemaker, an unknown resource ends the reading, and the orderings that
        /// were emitted until then remain.
        void read(List<ResourceSet> sets) {
            ResourceSet previous = null;
            for (ResourceSet set : sets) {
                if (!orderInside(set)) return;
                if (previous != null && !orderSets(previous, set, Direction.FORWARD)) return;
                if (previous != null && symmetric && !orderSets(set, previous, Direction.INVERSE))
                    return;
                previous = set;
            }
        }

        /// Orders the members of one set among themselves.
        ///
        /// @return false if the set contains an unknown resource
        private boolean orderInside(ResourceSet set) {
            var members = resourcesOf(set);
            if (members.isEmpty()) return false;
            Kind ownKind = kindOf(set.attributes()).orElse(kind);
            boolean ownSymmetry =
                    isSymmetric(
                            set.attribute("symmetrical")
                                    .or(() -> definition.attribute("symmetrical")),
                            ownKind);
            TaskName task = TaskName.of(set.attribute("action", "start"));
            var events = eventsOf(members.get(), task);
            if (ownKind == Kind.SERIALIZE) {
                for (int i = 0; i < events.size(); i++)
                    for (int j = i + 1; j < events.size(); j++)
                        pair(events.get(i), events.get(j), Force.SERIALIZE);
                return true;
            }
            if (!set.attribute("sequential").flatMap(LenientParser::bool).orElse(true)) return true;
            for (int i = 1; i < events.size(); i++)
                pair(events.get(i - 1), events.get(i), ownKind.forward(ownSymmetry));
            var inverted = task.inverse();
            if (!ownSymmetry || inverted.isEmpty()) return true;
            var inverses = eventsOf(members.get(), inverted.get());
            for (int i = 1; i < inverses.size(); i++)
                pair(inverses.get(i), inverses.get(i - 1), ownKind.inverse());
            return true;
        }

        /// Orders one set after another. Returns false if a set contains an unknown resource.
        private boolean orderSets(ResourceSet first, ResourceSet then, Direction direction) {
            var firsts = resourcesOf(first);
            var thens = resourcesOf(then);
            var firstTask = taskOf(first, direction);
            var thenTask = taskOf(then, direction);
            if (firsts.isEmpty() || thens.isEmpty()) return false;
            // A task without an inverse gets no inverse ordering.
            if (firstTask.isEmpty() || thenTask.isEmpty()) return true;
            Force force = direction == Direction.FORWARD ? kind.forward(symmetric) : kind.inverse();
            if (!requiresAll(first, firstTask.get())) {
                found.accept(
                        new AtLeast(
                                definition.id(),
                                "one-or-more:" + first.id(),
                                /* minimum= */ 1,
                                eventsOf(firsts.get(), firstTask.get()),
                                eventsOf(thens.get(), thenTask.get()),
                                force));
                return true;
            }
            // Forward, the last member of `first` precedes the first member of `then`. In the
            // inverse direction the members are ordered backwards, so the other ends meet.
            boolean isForward = direction == Direction.FORWARD;
            for (Resource one : ends(first, firsts.get(), /* last= */ isForward))
                for (Resource other : ends(then, thens.get(), /* last= */ !isForward))
                    pair(new Event(one, firstTask.get()), new Event(other, thenTask.get()), force);
            return true;
        }

        /// Returns the members that take part in an ordering between two sets. That is only the last or first member if the
        /// set is explicitly sequential. Without the attribute Pacemaker uses all members, although the set is then
        /// sequential inside.
        private static List<Resource> ends(ResourceSet set, List<Resource> members, boolean last) {
            boolean explicitlySequential =
                    set.attribute("sequential").flatMap(LenientParser::bool).orElse(false);
            if (!explicitlySequential || members.isEmpty()) return members;
            return List.of(last ? members.getLast() : members.getFirst());
        }

        /// Whether the next set waits for all members of this one, rather than for any. `require-all=false` is ignored for
        /// stops and demotions.
        private static boolean requiresAll(ResourceSet first, TaskName task) {
            if (task.equals(Task.STOP) || task.equals(Task.DEMOTE)) return true;
            return first.attribute("require-all").flatMap(LenientParser::bool).orElse(true);
        }

        private static Optional<TaskName> taskOf(ResourceSet set, Direction direction) {
            TaskName task = TaskName.of(set.attribute("action", "start"));
            return direction == Direction.FORWARD ? Optional.of(task) : task.inverse();
        }

        private Optional<List<Resource>> resourcesOf(ResourceSet set) {
            var resources = new ArrayList<Resource>();
            for (String member : set.members()) {
                var resource = targets.find(member);
                if (resource.isEmpty()) return Optional.empty();
                resources.add(resource.get());
            }
            return Optional.of(resources);
        }

        private void pair(Event first, Event then, Force force) {
            found.accept(new Pair(definition.id(), first, then, force));
        }
    }
}

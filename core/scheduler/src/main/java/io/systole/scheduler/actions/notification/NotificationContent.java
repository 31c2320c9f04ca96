package io.systole.scheduler.actions.notification;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Computes the `notify_*` meta-attributes of a clone's notifications: the role of each instance, and which instances start,
/// stop, or change their role in this transition.
final class NotificationContent {
    private record Entry(Primitive instance, @Nullable Node node) {
        String nodeName() {
            return node == null ? "" : node.name().value();
        }

        String nodeId() {
            return node == null ? "" : node.id();
        }
    }

    /// The instances by their role (`active`, `inactive`, `promoted` …) and by the task planned for them (`start`, `stop`
    /// …).
    private final Map<String, List<Entry>> lists = new LinkedHashMap<>();

    private final Situation situation;
    private final Assignment assignment;
    private final Clone clone;

    NotificationContent(Planning planning, Clone clone) {
        this.situation = planning.situation();
        this.assignment = planning.assignment();
        this.clone = clone;
        for (Primitive primitive : clone.primitives()) {
            noteRole(primitive);
            for (Action action : planning.draft().actionsOf(primitive))
                noteAction(primitive, action);
        }
    }

    private void noteRole(Primitive primitive) {
        var active = situation.of(primitive).active();
        var entry = new Entry(primitive, active.isEmpty() ? null : active.getFirst());
        Role role = assignment.currentRole(primitive);
        switch (role) {
            case UNKNOWN -> {}
            case STOPPED -> add("inactive", entry);
            case STARTED -> add("active", entry);
            case UNPROMOTED -> {
                add("unpromoted", entry);
                add("active", entry);
            }
            case PROMOTED -> {
                add("promoted", entry);
                add("active", entry);
            }
        }
    }

    private void noteAction(Primitive primitive, Action action) {
        if (action.isOptional() || action.node().isEmpty() || action.key().contains("_notify_"))
            return;
        Node node = action.node().get();
        boolean isFenced = action.is(Task.STOP) && assignment.of(node).unclean();
        // A stop on an unclean node can't run, but the fencing implies it.
        if (!action.isRunnable() && !isFenced) return;
        switch (action.task()) {
            case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE ->
                    add(action.task().toString(), new Entry(primitive, node));
            default -> {}
        }
    }

    private void add(String list, Entry entry) {
        lists.computeIfAbsent(list, name -> new ArrayList<>()).add(entry);
    }

    /// Whether the transition has this task for any instance.
    boolean isAbout(TaskName task) {
        return lists.containsKey(task.toString());
    }

    /// Returns the meta-attributes that every notification has.
    Map<String, String> pairs() {
        var pairs = new LinkedHashMap<String, String>();
        for (String name : List.of("stop", "start", "demote", "promote", "active"))
            putResourcesAndNodes(pairs, name, name);
        putResourcesAndNodes(pairs, "unpromoted", "unpromoted");
        // "slave" and "master" are the former names of the roles.
        putResourcesAndNodes(pairs, "slave", "unpromoted");
        putResourcesAndNodes(pairs, "promoted", "promoted");
        putResourcesAndNodes(pairs, "master", "promoted");
        pairs.put("notify_inactive_resource", resources("inactive"));
        pairs.put("notify_available_uname", names(assignment.allowedNodes(clone)));
        pairs.put("notify_all_uname", names(situation.nodes()));
        if (clone.usesHostAttributes()) {
            pairs.put("notify_all_hosts", names(hosts()));
        }
        return pairs;
    }

    private void putResourcesAndNodes(Map<String, String> pairs, String name, String list) {
        pairs.put("notify_" + name + "_resource", resources(list));
        pairs.put(
                "notify_" + name + "_uname",
                joined(sorted(list).stream().map(Entry::nodeName).toList()));
    }

    private String resources(String list) {
        return joined(sorted(list).stream().map(entry -> entry.instance().id()).toList());
    }

    /// Returns a list sorted by instance name, then node id, with each instance once.
    private List<Entry> sorted(String list) {
        var seen = new LinkedHashMap<String, Entry>();
        lists.getOrDefault(list, List.of()).stream()
                .sorted(
                        Comparator.comparing((Entry entry) -> entry.instance().id())
                                .thenComparing(Entry::nodeId))
                .forEach(entry -> seen.putIfAbsent(entry.instance().id(), entry));
        return List.copyOf(seen.values());
    }

    /// Returns all nodes, with each running guest node replaced by its host.
    private List<Node> hosts() {
        var hosts = new ArrayList<Node>();
        for (Node node : situation.nodes()) {
            Optional<Node> host =
                    node.isGuest()
                            ? node.launcher()
                                    .filter(launcher -> situation.of(launcher).isActive())
                                    .flatMap(situation::currentNode)
                            : Optional.empty();
            hosts.add(host.orElse(node));
        }
        return hosts;
    }

    private static String names(List<Node> nodes) {
        return joined(nodes.stream().map(node -> node.name().value()).toList());
    }

    /// Joins the words with spaces. An empty list is a single space, as in Pacemaker.
    private static String joined(List<String> words) {
        String text =
                words.stream().filter(word -> !word.isEmpty()).collect(Collectors.joining(" "));
        return text.isEmpty() ? " " : text;
    }
}

package io.systole.simulator.remedy;

import static java.util.stream.Collectors.joining;

import io.systole.cib.config.RequestedLocation;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.Commands;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.model.XmlText;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.result.explain.Reason;
import io.systole.simulator.Modification;
import io.systole.simulator.remedy.Remedy.Harm;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Creates each kind of [Remedy], with its description and its commands. A method returns an empty stream if no command would
/// accept the given resource, constraint or node. Other packages use this class to propose changes to [Advisor#confirm].
///
/// The four texts of a [Commands] are the templates for `systole`, `pcs`, crmsh and Pacemaker's own tools, in this order.
/// An empty one means that the tool has no such command. `with` fills in `{0}`, `{1}` and so on.
public final class RemedyFactory {
    private final ConfiguredIds configured;

    RemedyFactory(ConfiguredIds configured) {
        this.configured = configured;
    }

    private static Stream<Remedy> of(String action, Harm harm, Commands commands, Change change) {
        return Stream.of(new Remedy(action, harm, /* condition= */ "", commands, change));
    }

    /// Creates a remedy that has no command, and must be carried out by hand.
    static Stream<Remedy> manual(String action, Harm harm, Change change) {
        return of(action, harm, Commands.NONE, change);
    }

    // ---- Settings.

    public Stream<Remedy> meta(String resource, String name, String value) {
        return meta(resource, name, value, Harm.SETTING);
    }

    /// Sets a meta-attribute. The `special` commands replace the `usual` ones: Systole has commands of its own for two
    /// values, and `pcs` has a separate command for bundles.
    Stream<Remedy> meta(String resource, String name, String value, Harm harm) {
        String systoleCommand =
                switch (name + "=" + value) {
                    case "target-role=Started" -> "systole start {0}";
                    case "is-managed=true" -> "systole maintenance off {0}";
                    default -> "";
                };
        var definition = configured.resources().find(resource).orElse(null);
        // A fixed value would override the rule, as a stickiness of 100 does "INFINITY on
        // weekdays".
        if (definition == null || configured.isSetByClock(resource, name)) return Stream.empty();
        String id = definition.id();
        String systole = configured.isOperable(id) ? systoleCommand : "";
        Commands usual = Commands.metaAttribute(id, name, value);
        Commands special =
                new Commands(systole, "pcs resource bundle update {0} meta {1}={2}", "", "")
                        .with(id, name, value);
        String pcs = definition instanceof BundleDefinition ? special.pcs() : usual.pcs();
        return of(
                "set %s=%s on %s".formatted(name, value, id),
                harm,
                new Commands(special.systole(), pcs, usual.crmsh(), usual.pacemaker()),
                new Change.Meta(id, name, value));
    }

    /// Moves a member that only sends messages, and that no other member needs, to the end of the resource's group.
    Stream<Remedy> notifierLast(String resource) {
        if (!(configured.resources().top(resource).orElse(null) instanceof GroupDefinition group))
            return Stream.empty();
        String last = group.members().getLast().id();
        return configured.resources().primitives(group.id()).stream()
                .filter(it ->
                        List.of("MailTo", "ClusterMon").contains(it.agent().type())
                                && !it.id().equals(last))
                .flatMap(it ->
                        of(
                                "put %s last in the group %s".formatted(it.id(), group.id()),
                                Harm.SETTING,
                                new Commands(
                                                "",
                                                "pcs resource group add {0} {1} --after {2}",
                                                "",
                                                "")
                                        .with(group.id(), it.id(), last),
                                new Change.LastInGroup(group.id(), it.id())));
    }

    public Stream<Remedy> fenceParameter(String device, String name, String value) {
        return of(
                "set %s=%s on %s".formatted(name, value, device),
                Harm.SETTING,
                new Commands(
                                "",
                                "pcs stonith update {0} {1}={2}",
                                "crm resource param {0} set {1} {2}",
                                "crm_resource --resource {0} --set-parameter {1} --parameter-value {2}")
                        .with(device, name, value),
                new Change.Parameter(device, name, value));
    }

    /// @param id the id of the operation
    public Stream<Remedy> timeout(String resource, Task task, String id, Duration limit) {
        String timeout = limit.toSeconds() + "s";
        return of(
                "raise the timeout to " + timeout,
                new Change.OperationEdit(resource, task, id, "timeout", timeout));
    }

    /// @param id the id of the stop operation
    public Stream<Remedy> blockAfterFailedStop(String resource, String id) {
        return of(
                "set on-fail=block for the stop of " + resource,
                new Change.OperationEdit(resource, Task.STOP, id, "on-fail", "block"));
    }

    private static Stream<Remedy> of(String action, Change.OperationEdit edit) {
        String xml =
                "<primitive id=\"%s\"><operations><op id=\"%s\" name=\"%s\" interval=\"0\" %s=\"%s\"/></operations></primitive>"
                        .formatted(
                                XmlText.escaped(edit.resource()),
                                XmlText.escaped(edit.id()),
                                edit.task(),
                                edit.name(),
                                edit.value());
        return of(
                action,
                Harm.SETTING,
                Commands.of("cibadmin --modify --allow-create --scope resources --xml-text {0}")
                        .with(xml),
                edit);
    }

    public Stream<Remedy> option(String name, String value) {
        return option(name, value, Harm.SETTING);
    }

    public Stream<Remedy> withoutOption(String name) {
        return of(
                "remove the cluster option " + name,
                Harm.NONE,
                new Commands(
                                "",
                                "pcs property unset {0}",
                                "",
                                "crm_attribute --type crm_config --name {0} --delete")
                        .with(name),
                new Change.WithoutOption(name));
    }

    public Stream<Remedy> resourceDefault(String name, String value) {
        if (configured.resources().all().anyMatch(it -> configured.isSetByClock(it.id(), name)))
            return Stream.empty();
        return of(
                "make %s=%s the default of all resources".formatted(name, value),
                Harm.SETTING,
                new Commands(
                                "",
                                "pcs resource defaults update {0}={1}",
                                "crm configure rsc_defaults {0}={1}",
                                "crm_attribute --type rsc_defaults --name {0} --update {1}")
                        .with(name, value),
                new Change.ResourceDefault(name, value));
    }

    static Stream<Remedy> option(String name, String value, Harm harm) {
        return of(
                "set the cluster option %s=%s".formatted(name, value),
                harm,
                Commands.clusterOption(name, value),
                new Change.Option(name, value));
    }

    public static Stream<Remedy> continuity() {
        return of(
                "switch to the policy continuity",
                Harm.POLICY,
                new Commands("systole scheduler policy continuity", "", "", ""),
                new Change.Continuity());
    }

    // ---- Constraints.

    Stream<Remedy> delete(String id, Harm harm) {
        Element constraint = configured.constraint(id).orElse(null);
        if (constraint == null) return Stream.empty();
        return of(
                "delete the constraint '" + id + "'",
                harm,
                new Commands(
                                "",
                                "pcs constraint delete {0}",
                                "crm configure delete {0}",
                                "cibadmin --delete --xml-text {1}")
                        .with(id, xml(constraint, "")),
                new Change.WithoutConstraint(id));
    }

    /// Makes an ordering optional, unless it has a score: an ordering with a score can't have a kind as well.
    Stream<Remedy> optional(String id, Harm harm) {
        Element order = configured.constraint(id).filter(it -> it.is("rsc_order")).orElse(null);
        if (order == null || order.attribute("score").isPresent()) return Stream.empty();
        return of(
                "make the ordering '" + id + "' optional",
                harm,
                Commands.of("cibadmin --modify --xml-text {0}")
                        .with(xml(order, " kind=\"Optional\"")),
                new Change.OptionalOrder(id));
    }

    public Stream<Remedy> withPromotedRole(String id) {
        return edit(id, "with-rsc-role=Promoted", Map.of("with-rsc-role", "Promoted"));
    }

    /// Lets an ordering wait for the promotion. `then-action` is set too, because it defaults to `first-action`.
    public Stream<Remedy> afterPromotion(String id) {
        return edit(
                id,
                "first-action=promote",
                Map.of("first-action", "promote", "then-action", "start"));
    }

    /// Makes an ordering mandatory and symmetrical. The schema allows either `score` or `kind`.
    public Stream<Remedy> makeMandatory(Element ordering) {
        boolean hasScore = ordering.attribute("score").isPresent();
        String name = hasScore ? "score" : "kind";
        String value = hasScore ? "INFINITY" : "Mandatory";
        var attributes = new TreeMap<>(Map.of(name, value, "symmetrical", "true"));
        return of(
                "make the ordering '%s' mandatory and symmetrical".formatted(ordering.id()),
                Harm.SETTING,
                Commands.of("cibadmin --modify --xml-text {0}")
                        .with(xml(ordering, text(attributes))),
                new Change.NewConstraint(ordering.with(name, value).with("symmetrical", "true")));
    }

    private Stream<Remedy> edit(String id, String summary, Map<String, String> attributes) {
        var sorted = new TreeMap<>(attributes);
        Element constraint = configured.constraint(id).orElse(null);
        if (constraint == null) return Stream.empty();
        return of(
                "add %s to the constraint '%s'".formatted(summary, id),
                Harm.SETTING,
                Commands.of("cibadmin --modify --xml-text {0}").with(xml(constraint, text(sorted))),
                new Change.ConstraintEdit(id, sorted));
    }

    public Stream<Remedy> order(StorageUse use) {
        return create(
                Element.of("rsc_order", "id", unusedId(use, "after"))
                        .with("first", use.storage())
                        .with("first-action", use.isPromoted() ? "promote" : "start")
                        .with("then", use.user())
                        .with("then-action", "start"));
    }

    public Stream<Remedy> colocate(StorageUse use) {
        Element colocation =
                Element.of("rsc_colocation", "id", unusedId(use, "with"))
                        .with("rsc", use.user())
                        .with("with-rsc", use.storage());
        return create(
                (use.isPromoted() ? colocation.with("with-rsc-role", "Promoted") : colocation)
                        .with("score", "INFINITY"));
    }

    private String unusedId(StorageUse use, String relation) {
        String id =
                use.user()
                        + "-"
                        + relation
                        + (use.isPromoted() ? "-promoted-" : "-")
                        + use.storage();
        return configured.constraint(id).isPresent() ? id + "-mandatory" : id;
    }

    private Stream<Remedy> create(Element constraint) {
        if (configured.constraint(constraint.id()).isPresent()) return Stream.empty();
        return of(
                "add the constraint '%s'".formatted(constraint.id()),
                Harm.SETTING,
                Commands.of("cibadmin --create --scope constraints --xml-text {0}")
                        .with(
                                "<%s%s/>"
                                        .formatted(
                                                constraint.name(), text(constraint.attributes()))),
                new Change.NewConstraint(constraint));
    }

    private static String text(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .map(it -> " %s=\"%s\"".formatted(it.getKey(), XmlText.escaped(it.getValue())))
                .collect(joining());
    }

    /// Gives a constraint a finite score, if its own score is infinite.
    Stream<Remedy> finite(String id, int points) {
        Score score = Score.of(points);
        var constraint = configured.constraint(id);
        var own = constraint.flatMap(it -> it.attribute("score")).flatMap(Score::parse);
        if (own.filter(Score::isMandatory).isEmpty()) return Stream.empty();
        return of(
                "give the constraint '%s' the finite score %s".formatted(id, score),
                Harm.RELAXATION,
                Commands.of("cibadmin --modify --xml-text {0}")
                        .with(xml(constraint.orElseThrow(), " score=\"%s\"".formatted(score))),
                new Change.FiniteScore(id, score));
    }

    private static String xml(Element constraint, String more) {
        return "<%s id=\"%s\"%s/>"
                .formatted(constraint.name(), XmlText.escaped(constraint.id()), more);
    }

    /// Removes one pin or ban. The `clear` command of the cluster tools removes all pins and bans of a resource, so `clear` is
    /// offered only if the resource has no other pin or ban.
    Stream<Remedy> unpin(String resource, RequestedLocation request) {
        if (!configured.requests(resource).equals(List.of(request.id())))
            return delete(request.id(), Harm.NONE);
        String systoleCommand =
                configured.resources().movableId(resource).equals(Optional.of(resource))
                        ? "systole unpin {0}"
                        : "";
        return of(
                "remove the %s of %s"
                        .formatted(
                                request.kind() == RequestedLocation.Kind.PIN ? "pin" : "ban",
                                resource),
                Harm.NONE,
                new Commands(
                                systoleCommand,
                                "pcs resource clear {0}",
                                "crm resource clear {0}",
                                "crm_resource --resource {0} --clear")
                        .with(resource),
                new Change.WithoutConstraint(request.id()));
    }

    /// Removes all pins and bans of the resource.
    public Stream<Remedy> unpin(String resource) {
        return deleteAll(
                "unpin " + resource,
                new Commands("systole unpin {0}", "", "", "").with(resource),
                configured.requests(resource));
    }

    public Stream<Remedy> clearExpired(List<String> ids) {
        return deleteAll("remove them", Commands.of("crm_resource --clear --expired"), ids);
    }

    /// Returns a remedy for each constraint, because a [Change] deletes only one. All have the same description and
    /// commands.
    private static Stream<Remedy> deleteAll(String action, Commands commands, List<String> ids) {
        return ids.stream()
                .flatMap(id -> of(action, Harm.NONE, commands, new Change.WithoutConstraint(id)));
    }

    public Stream<Remedy> move(String resource, NodeName node, boolean isLive) {
        String verb = isLive ? "migrate" : "relocate";
        String id = movable(resource, node).orElse(null);
        if (id == null) return Stream.empty();
        return of(
                "%s %s to %s".formatted(verb, id, node),
                Harm.NONE,
                new Commands("systole {0} {1} {2}", "", "", "").with(verb, id, node),
                new Change.Move(id, node, isLive));
    }

    Stream<Remedy> pin(String resource, NodeName node) {
        String id = movable(resource, node).orElse(null);
        if (id == null) return Stream.empty();
        return of(
                "pin %s to %s".formatted(id, node),
                Harm.CONCESSION,
                new Commands("systole pin {0} {1}", "", "", "").with(id, node),
                new Change.Location(
                        RequestedLocation.PREFER + id, id, node, Score.INFINITY, Role.STARTED));
    }

    private Optional<String> movable(String resource, NodeName node) {
        return configured
                .resources()
                .movableId(resource)
                .filter(_ -> configured.hosts().contains(node));
    }

    /// Adds a location for the outermost resource, because pcs accepts locations only for a whole clone, not for what is
    /// cloned. There is no remedy if a constraint with the same id exists already.
    Stream<Remedy> location(String resource, NodeName node, Score score, Role role) {
        String top = configured.resources().top(resource).map(ResourceDefinition::id).orElse(null);
        if (top == null) return Stream.empty();
        boolean promotes = role == Role.PROMOTED;
        String id = TreeEdit.id(top + (promotes ? "-promoted-on-" : "-on-") + node);
        if (configured.constraint(id).isPresent()) return Stream.empty();
        String xml =
                "<rsc_location id=\"%s\" rsc=\"%s\" node=\"%s\" score=\"%s\" role=\"%s\"/>"
                        .formatted(
                                id,
                                XmlText.escaped(top),
                                XmlText.escaped(node.value()),
                                score,
                                role);
        var commands =
                new Commands(
                        "",
                        // No form with a role suits both pcs 0.11 and 0.12.
                        promotes ? "" : "pcs constraint location {1} prefers {2}={3}",
                        promotes
                                ? "crm configure location {0} {1} role=Promoted {3}: {2}"
                                : "crm configure location {0} {1} {3}: {2}",
                        "cibadmin --create --scope constraints --xml-text {4}");
        return of(
                promotes
                        ? "give %s %s more points for the promotion of %s"
                                .formatted(node, score, top)
                        : "allow %s on %s".formatted(top, node),
                Harm.SETTING,
                commands.with(id, top, node, score, xml),
                new Change.Location(id, top, node, score, role));
    }

    // ---- Failures, tickets and nodes.

    /// Cleans up after a failure on one node.
    ///
    /// @param repair what the operator must do first, in the imperative
    Stream<Remedy> cleanUp(String resource, NodeName node, String repair) {
        return of(
                "%s, then clean up %s there".formatted(repair, resource),
                Harm.NONE,
                new Commands(
                                configured.hosts().contains(node) ? "systole cleanup {0} {1}" : "",
                                "pcs resource cleanup {0} node={1}",
                                "crm resource cleanup {0} {1}",
                                "crm_resource --cleanup --resource {0} --node {1}")
                        .with(resource, node),
                new Change.CleanUp(resource, List.of(node)));
    }

    /// Cleans up after failures on several nodes, with a command that covers all nodes.
    Stream<Remedy> cleanUp(String resource, List<NodeName> nodes, String repair) {
        return of(
                "%s, then clean up %s".formatted(repair, resource),
                Harm.NONE,
                new Commands(
                                "systole cleanup {0}",
                                "pcs resource cleanup {0}",
                                "crm resource cleanup {0}",
                                "crm_resource --cleanup --resource {0}")
                        .with(resource),
                new Change.CleanUp(resource, nodes));
    }

    /// Cleans up the resource on all nodes.
    public Stream<Remedy> cleanUp(String resource) {
        var commands = new Commands("systole cleanup {0}", "", "", "").with(resource);
        return of(
                "clean up " + resource,
                Harm.NONE,
                commands,
                new Change.CleanUp(resource, configured.hosts()));
    }

    public Stream<Remedy> drain(NodeName host) {
        return of(
                "drain " + host,
                Harm.NONE,
                new Commands("systole drain {0}", "", "", "").with(host),
                new Change.Attribute(host, "standby", "on"));
    }

    public Stream<Remedy> undrain(List<NodeName> hosts) {
        String names = hosts.stream().map(NodeName::value).collect(joining(" "));
        var commands = new Commands("systole undrain " + names, "", "", "");
        return hosts.stream()
                .map(it -> new Change.Attribute(it, "standby", "off"))
                .flatMap(change -> of("end the drain", Harm.NONE, commands, change));
    }

    /// Grants a ticket or, if it is in standby, activates it.
    static Stream<Remedy> ticket(String ticket, boolean isStandby) {
        var event =
                new Modification.Ticket(
                        ticket,
                        isStandby
                                ? Modification.TicketEvent.ACTIVATE
                                : Modification.TicketEvent.GRANT);
        var commands =
                new Commands(
                        "",
                        "",
                        "",
                        "crm_ticket --ticket {0} "
                                + (isStandby ? "--activate" : "--grant --force"));
        return Stream.of(
                new Remedy(
                        (isStandby ? "activate" : "grant") + " the ticket '" + ticket + "'",
                        Harm.RISK,
                        isStandby
                                ? ""
                                : "if no other site holds it (where booth runs, ask booth for it instead)",
                        commands.with(ticket),
                        new Change.Events(List.of(event))));
    }

    /// Ends the standby or maintenance of a node. If no permanent attribute sets the state, the transient one is deleted.
    /// `systole undrain` gets `--stay`, because the remedy does not simulate the return of the host's VMs.
    ///
    /// @param state `standby` or `maintenance`
    Stream<Remedy> end(String state, NodeName node) {
        var value = configured.attribute(node, state).filter(LenientParser::isTrue);
        boolean isStandby = state.equals("standby");
        if (isStandby && configured.isOnStandbyByClock(node)) return Stream.empty();
        boolean canUndrain =
                isStandby && value.equals(Optional.of("on")) && configured.hosts().contains(node);
        String stay = configured.attribute(node, "systole-drain").isPresent() ? " --stay" : "";
        String delete = "crm_attribute --node {0} --name {1} --delete";
        var commands =
                value.isEmpty()
                        ? new Commands("", "", "", delete + " --lifetime reboot")
                        : new Commands(
                                canUndrain ? "systole undrain {0}" + stay : "",
                                "pcs node un{1} {0}",
                                isStandby ? "crm node online {0}" : "crm node ready {0}",
                                delete);
        return of(
                "end the %s of %s".formatted(state, node),
                Harm.NONE,
                commands.with(node, state),
                new Change.Attribute(node, state, "off"));
    }

    /// Proposes to bring hosts back. Each is simulated as going down and up again, so that it returns without histories.
    ///
    /// @param isQuorum whether the hosts are all the missing ones, so that their return restores the quorum
    Stream<Remedy> start(List<NodeName> hosts, boolean isQuorum) {
        if (!configured.clusterNodes().containsAll(hosts)) return Stream.empty();
        var events = new ArrayList<Modification>();
        for (NodeName host : hosts) {
            events.add(new Modification.NodeDown(host.value()));
            events.add(new Modification.NodeUp(host.value()));
            // Assume that the agents on the returned host allow a promotion.
            for (String name : configured.promotable())
                if (configured.attribute(host, "master-" + name).isEmpty())
                    events.add(new Modification.NodeAttribute(host.value(), "master-" + name, "1"));
        }
        if (isQuorum) events.add(new Modification.Quorum("true"));
        String names =
                hosts.isEmpty()
                        ? "enough hosts"
                        : hosts.stream().map(NodeName::value).collect(joining(" and "));
        return manual(
                "bring " + names + " back into the cluster" + (isQuorum ? ", for the quorum" : ""),
                Harm.SETTING,
                new Change.Events(events));
    }

    /// Restarts Pacemaker on a host that has left the cluster in maintenance, with its resources running.
    static Stream<Remedy> rejoin(NodeName host) {
        return manual(
                "start Pacemaker on " + host,
                Harm.NONE,
                new Change.Events(List.of(new Modification.NodeUp(host.value()))));
    }

    static Stream<Remedy> confirmOff(NodeName host) {
        return of(
                "verify that " + host + " is powered off, and only then confirm it to the cluster",
                Harm.RISK,
                new Commands("systole fence confirm {0}", "", "", "").with(host),
                new Change.Events(List.of(new Modification.NodeDown(host.value()))));
    }

    Stream<Remedy> capacity(NodeName node, String name, long more) {
        long amount = configured.capacity(node, name) + more;
        return Stream.of(
                new Remedy(
                        "raise the capacity of %s to %s=%d".formatted(node, name, amount),
                        Harm.CONCESSION,
                        "if it has that much",
                        Commands.capacity(node, name, amount),
                        new Change.Capacity(node, name, amount)));
    }

    /// Proposes to declare these kinds of utilization on the hosts that have none of them.
    Stream<Remedy> declareCapacity(List<String> names) {
        List<NodeName> hosts =
                configured.hosts().stream()
                        .filter(host ->
                                names.stream().noneMatch(it -> configured.hasCapacity(host, it)))
                        .toList();
        return hosts.isEmpty()
                ? Stream.empty()
                : manual(
                        "declare the capacity of %s, as the utilization %s"
                                .formatted(NameList.and(hosts), NameList.and(names)),
                        Harm.NONE,
                        new Change.AmpleCapacity(hosts, names));
    }

    /// Proposes to repair the fault that a node attribute reports. The attribute belongs to the program that writes it, so the
    /// remedy has no command that overwrites the attribute.
    ///
    /// @param purpose a clause that ends the action; may be empty
    static Stream<Remedy> repairBehind(Reason.Attribute attribute, String value, String purpose) {
        var change = new Change.Attribute(attribute.node(), attribute.name(), value);
        String repair =
                switch (attribute.writer()) {
                    case FENCE_HANDLER ->
                            "restore the replication to %s and wait for the resync, after which the handler resets %s";
                    case NETWORK_AGENT ->
                            "restore the network connection of %s, or the agent that sets %s";
                    case HEALTH_AGENT, AGENT -> "repair the fault on %s that %s reports";
                    case UNKNOWN -> "";
                };
        return repair.isEmpty()
                ? Stream.empty()
                : manual(
                        repair.formatted(attribute.node(), attribute.name()) + purpose,
                        Harm.NONE,
                        change);
    }

    static Stream<Remedy> waitUntil(Optional<Instant> time) {
        return time.stream()
                .flatMap(it -> manual("wait until " + it, Harm.SETTING, new Change.Later(it)));
    }
}

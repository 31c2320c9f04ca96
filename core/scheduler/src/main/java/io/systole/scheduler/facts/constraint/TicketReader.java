package io.systole.scheduler.facts.constraint;

import io.systole.cib.config.ConstraintDefinition.TicketDefinition;
import io.systole.cib.config.ResourceSet;
import io.systole.cib.status.TicketState;
import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Reads `rsc_ticket`, and determines the immediate effects of tickets that this site doesn't hold, or holds in
/// standby.
final class TicketReader {
    private final Situation situation;
    private final ConstraintTargets targets;
    private final Map<String, TicketState> tickets = new HashMap<>();

    /// The bans and freezes of resources.
    final List<TicketEffect> effects = new ArrayList<>();

    /// The nodes to fence because of `loss-policy=fence`.
    final List<RecoveryNeed.FencingWanted> demands = new ArrayList<>();

    /// Resources that must not be promoted, as named by the constraints, with the ticket that they lack.
    final Map<Resource, String> unpromotable = new HashMap<>();

    TicketReader(Situation situation, ConstraintTargets targets) {
        this.situation = situation;
        this.targets = targets;
        for (TicketState state : situation.inventory().cib().status().tickets())
            tickets.putIfAbsent(state.id(), state);
    }

    private enum Possession {
        GRANTED,
        STANDBY,
        MISSING
    }

    private enum LossPolicy {
        STOP,
        DEMOTE,
        FENCE,
        FREEZE
    }

    /// Reads one constraint, which names its resources in sets or in the attribute `rsc`. An unknown resource in a set ends
    /// the reading of the constraint.
    void read(TicketDefinition definition) {
        var ticket = definition.attribute("ticket");
        if (ticket.isEmpty()) return;
        var sets = targets.expand(definition.sets());
        if (!sets.isEmpty()) {
            for (ResourceSet set : sets) {
                var role = RoleFilter.read(set.attribute("role"));
                for (String member : set.members()) {
                    var resource = targets.find(member);
                    if (resource.isEmpty()) return;
                    apply(definition, ticket.get(), resource.get(), role);
                }
            }
            return;
        }
        var role = RoleFilter.read(definition.attribute("rsc-role"));
        var id = definition.attribute("rsc");
        if (id.isEmpty()) return;
        for (String member : targets.expand(id.get()))
            targets.find(member).ifPresent(it -> apply(definition, ticket.get(), it, role));
    }

    /// Applies the constraint to one resource.
    ///
    /// @param constrainedRole the role that needs the ticket: `UNKNOWN` for any role; empty if it is invalid, and the
    ///     constraint is ignored
    private void apply(
            TicketDefinition definition,
            String ticket,
            Resource resource,
            Optional<Role> constrainedRole) {
        if (constrainedRole.isEmpty()) return;
        Role role = constrainedRole.get();
        Possession possession = possessionOf(ticket);
        if (possession == Possession.GRANTED) return;
        if (role == Role.PROMOTED) unpromotable.putIfAbsent(resource, ticket);
        LossPolicy policy = policyOf(definition, role);
        resource.forEachPrimitive(
                primitive -> applyLoss(primitive, ticket, role, policy, possession));
    }

    private Possession possessionOf(String ticket) {
        TicketState state = tickets.get(ticket);
        if (state == null || !state.isGranted()) return Possession.MISSING;
        return state.isStandby() ? Possession.STANDBY : Possession.GRANTED;
    }

    private LossPolicy policyOf(TicketDefinition definition, Role role) {
        return switch (definition.attribute("loss-policy", "").toLowerCase(Locale.ROOT)) {
            case "fence" ->
                    situation.options().fencingEnabled() ? LossPolicy.FENCE : LossPolicy.STOP;
            case "freeze" -> LossPolicy.FREEZE;
            case "demote" -> LossPolicy.DEMOTE;
            case "stop" -> LossPolicy.STOP;
            default -> role == Role.PROMOTED ? LossPolicy.DEMOTE : LossPolicy.STOP;
        };
    }

    /// Applies the `loss-policy` to one primitive, as Pacemaker does. Fencing and freezing concern only an active resource
    /// whose ticket is missing. An inactive resource, or one whose ticket is in standby, is only kept from running. A
    /// constraint for the promoted role then bans nothing unless its policy is `stop`, because [#unpromotable] already
    /// prevents the promotion.
    private void applyLoss(
            Primitive primitive,
            String ticket,
            Role role,
            LossPolicy policy,
            Possession possession) {
        boolean onlyPromotion = role == Role.PROMOTED;
        var activity = situation.of(primitive);
        if (possession == Possession.STANDBY || !activity.isActive()) {
            if (!onlyPromotion || policy == LossPolicy.STOP) ban(primitive, ticket);
            return;
        }
        boolean isInConstrainedRole = role == Role.UNKNOWN || role == activity.role();
        switch (policy) {
            case STOP -> ban(primitive, ticket);
            case DEMOTE -> {
                if (!onlyPromotion) ban(primitive, ticket);
            }
            case FENCE -> {
                if (!isInConstrainedRole) return;
                ban(primitive, ticket);
                for (Node node : activity.active())
                    demands.add(
                            new RecoveryNeed.FencingWanted(
                                    node,
                                    FencingReason.OfNode.TICKET_LOST,
                                    /* considerPriorityDelay= */ false));
            }
            case FREEZE -> {
                if (isInConstrainedRole) effects.add(new TicketEffect.Freeze(primitive, ticket));
            }
        }
    }

    private void ban(Primitive primitive, String ticket) {
        effects.add(new TicketEffect.Ban(primitive, ticket));
    }
}

package io.systole.scheduler.facts.constraint;

import io.systole.cib.config.ClockRule;
import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.NameValue;
import io.systole.cib.config.NameValueBlock;
import io.systole.model.LenientParser;
import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the rules by the clock behind a resource's settings and a node's standby. What they bring about is the administrator's wish.
public final class ClockRules {
    private ClockRules() {}

    /// Returns a rule that sets this meta-attribute, now or at other times.
    public static Optional<ClockRule> setting(Resource resource, String name, Inventory inventory) {
        return setting(resource, it -> it.name().equals(name), inventory).findFirst();
    }

    private static Stream<ClockRule> setting(
            Resource resource, Predicate<NameValue> pair, Inventory inventory) {
        var blocks = new ArrayList<NameValueBlock>();
        resource.lineage().forEach(it -> blocks.addAll(it.definition().metaAttributes()));
        blocks.addAll(inventory.cib().configuration().resourceDefaults());
        return ClockRule.setting(pair, blocks, inventory.now(), Map.of()).stream();
    }

    /// Returns the rule that keeps the resource stopped now, by its `target-role` or by a ban.
    public static Optional<ClockRule> stopping(
            Primitive resource, Inventory inventory, Constraints constraints) {
        if (resource.targetRole() == Role.STOPPED)
            return setting(
                            resource,
                            it ->
                                    it.name().equals("target-role")
                                            && Role.parse(it.value()) == Role.STOPPED,
                            inventory)
                    .filter(ClockRule::applies)
                    .findFirst();
        return constraints
                .closingBan(resource)
                .flatMap(ban ->
                        inventory.cib().configuration().constraints().stream()
                                .filter(it -> it.id().equals(ban.id()))
                                .flatMap(it ->
                                        it
                                                        instanceof
                                                        ConstraintDefinition.LocationDefinition
                                                                location
                                                ? location.rules().stream()
                                                : Stream.empty())
                                .findFirst()
                                .map(it ->
                                        ClockRule.of(
                                                ban.id(),
                                                it,
                                                inventory.now(),
                                                ban.nodeScores().getFirst().node().attributes())));
    }

    /// Returns a rule that puts the node on standby, now or at other times.
    public static Optional<ClockRule> standby(Node node, Inventory inventory) {
        List<NameValueBlock> blocks =
                inventory.cib().configuration().nodes().stream()
                        .filter(it -> node.name().isSame(it.name()))
                        .flatMap(it -> it.instanceAttributes().stream())
                        .toList();
        return ClockRule.setting(
                        it -> it.name().equals("standby") && LenientParser.isTrue(it.value()),
                        blocks,
                        inventory.now(),
                        node.attributes())
                .stream()
                .findFirst();
    }
}

package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.LocationRule;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.InstanceName;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Keeps resources on their hosts during a [Restart], which sets `target-role=Stopped` and removes it once the resource is
/// down. A stopped resource has no stickiness, and so could start anywhere.
///
/// Each resource that the restart stops gets a location rule that expires. [PendingChanges] removes the rules when all these
/// resources have started, on any host.
public final class RestartInPlace {
    /// Part of a rule's id, as in `systole-restart-db-keeps-web`: the restart of db keeps web on its host.
    private static final String INFIX = "-keeps-";

    /// Above the usual preferences, and below a move or a pin.
    private static final String SCORE = "50000";

    /// Longer than [Restart#LIFETIME]: if no process ends the restart, the resources start only after that time.
    private static final Duration LIFETIME = Restart.LIFETIME.multipliedBy(3);

    private RestartInPlace() {}

    /// Adds a rule for the resource and for each dependant that stops with it. Clone instances get no rule.
    ///
    /// @param stopping the cluster in which the restart has begun
    public static Element begin(Snapshot stopping, String resource) {
        List<String> parts = ResourceSettings.primitives(stopping.document(), resource);
        Set<String> single = stopping.cib().resources().unclonedPrimitives();
        Element changed = without(stopping.document(), resource::equals);
        for (Outage it : stopping.schedule().impact().outages()) {
            // Skip clone instances, and outages whose root cause is not the restarted resource.
            if (!single.contains(it.resource())
                    || !parts.contains(InstanceName.base(it.root().resource()))) continue;
            Element rule =
                    LocationRule.constraint(
                            Restart.PREFIX + resource + INFIX + it.resource(),
                            it.resource(),
                            SCORE,
                            it.from(),
                            stopping.now().plus(LIFETIME));
            changed =
                    CibValues.changingSection(
                            changed,
                            "constraints",
                            list -> TreeEdit.childWithId(list, rule, _ -> rule));
        }
        return changed;
    }

    /// Whether a command should still wait for the location rules of this restart. Returns false once the rules are gone, and
    /// also if the restart is over but the rules can't be removed yet, because a change of the CIB would disturb other
    /// running operations (`allowsChange`).
    public static boolean isUnderWay(ClusterView view, String resource) {
        return !rules(view.document(), resource::equals).isEmpty()
                && (view.allowsChange() || !isOver(view, resource));
    }

    static boolean exists(Element document) {
        return !rules(document, _ -> true).isEmpty();
    }

    static Element withoutAny(Element document) {
        return without(document, _ -> true);
    }

    /// Returns the CIB without the rules of one restart that is over, if a change would disturb no running operation.
    static Optional<Element> due(ClusterView view) {
        return rules(view.document(), _ -> true).stream()
                .flatMap(rule -> restarted(rule).stream())
                .distinct()
                .filter(resource -> isOver(view, resource) && view.allowsChange())
                .findFirst()
                .map(resource -> without(view.document(), resource::equals));
    }

    /// Whether the restart no longer keeps the resource stopped, and each of its location rules has expired or belongs to a
    /// resource that is settled.
    private static boolean isOver(ClusterView view, String resource) {
        return !Restart.isStopping(view.document(), resource)
                && rules(view.document(), resource::equals).stream()
                        .allMatch(rule ->
                                LocationRule.end(rule).filter(view.now()::isBefore).isEmpty()
                                        || view.isSettled(rule.attribute("rsc", "")));
    }

    private static Element without(Element document, Predicate<String> restarts) {
        List<Element> rules = rules(document, restarts);
        return rules.isEmpty()
                ? document
                : CibValues.changingSection(
                        document, "constraints", list -> TreeEdit.without(list, rules::contains));
    }

    private static List<Element> rules(Element document, Predicate<String> restarts) {
        return CibValues.entries(document, "constraints")
                .filter(rule -> restarted(rule).filter(restarts).isPresent())
                .toList();
    }

    /// Returns the resource for whose restart the constraint was made.
    private static Optional<String> restarted(Element constraint) {
        if (!constraint.id().startsWith(Restart.PREFIX)) return Optional.empty();
        String rest = constraint.id().substring(Restart.PREFIX.length());
        String end = INFIX + constraint.attribute("rsc", "");
        return rest.endsWith(end)
                ? Optional.of(rest.substring(0, rest.length() - end.length()))
                : Optional.empty();
    }
}

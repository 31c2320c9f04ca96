package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.model.ExitCode;
import io.systole.model.InstanceName;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The resources that are active on a host, according to the operation histories. Tells whether the host may be
/// powered off, so a resource in doubt counts as active.
public final class ActiveOnHost {
    private static final Comparator<Element> OLDEST_FIRST =
            Comparator.<Element>comparingLong(entry -> number(entry, "call-id"))
                    .thenComparingLong(entry -> number(entry, "last-rc-change"));

    private ActiveOnHost() {}

    /// The ids by which executors know the resources, including those that are migrating to the host.
    public static SortedSet<String> on(Element document, NodeName host) {
        var active = new TreeSet<String>();
        histories(document, host)
                .filter(ActiveOnHost::isActive)
                .forEach(history -> active.add(history.id()));
        CibDocument.hosts(document).keySet().stream()
                .filter(other -> !other.equals(host))
                .flatMap(other -> histories(document, other))
                .filter(history -> isMigratingTo(history, host))
                .forEach(history -> active.add(history.id()));
        return active;
    }

    /// The hosts on which any part of a resource is active.
    public static List<NodeName> hosts(Element document, String resource) {
        List<String> parts = ResourceSettings.primitives(document, resource);
        return CibDocument.hosts(document).keySet().stream()
                .filter(host ->
                        on(document, host).stream()
                                .anyMatch(id -> parts.contains(InstanceName.base(id))))
                .toList();
    }

    /// Whether an operation is pending on any online host.
    static boolean isAnyOperationPending(Element document) {
        return CibDocument.hosts(document).keySet().stream()
                .filter(host -> CibDocument.isOnline(document, host))
                .flatMap(host -> histories(document, host))
                .flatMap(history -> history.children("lrm_rsc_op"))
                .anyMatch(ActiveOnHost::isPending);
    }

    private static Stream<Element> histories(Element document, NodeName host) {
        return CibDocument.nodeState(document, host).stream()
                .flatMap(state -> state.children("lrm"))
                .flatMap(lrm -> lrm.children("lrm_resources"))
                .flatMap(list -> list.children("lrm_resource"));
    }

    /// A recurring monitor does not count: if its first run fails, it stays recorded as pending.
    static boolean isPending(Element entry) {
        return number(entry, "op-status") == -1 && number(entry, "interval") <= 0;
    }

    private static boolean isActive(Element history) {
        if (history.children("lrm_rsc_op").anyMatch(ActiveOnHost::isPending)) return true;
        Optional<Element> last =
                history.children("lrm_rsc_op").filter(ActiveOnHost::tellsState).max(OLDEST_FIRST);
        return last.isPresent() && !saysStopped(last.get());
    }

    private static boolean isMigratingTo(Element history, NodeName target) {
        return history.children("lrm_rsc_op")
                .anyMatch(entry ->
                        isPending(entry) && target.isSame(entry.attribute("migrate_target", "")));
    }

    private static boolean tellsState(Element entry) {
        return switch (entry.attribute("operation", "")) {
            case "start", "stop", "promote", "demote", "monitor", "migrate_to", "migrate_from" ->
                    true;
            default -> false;
        };
    }

    private static boolean saysStopped(Element entry) {
        long code = number(entry, "rc-code");
        return switch (entry.attribute("operation", "")) {
            case "stop" -> code == ExitCode.OK || code == ExitCode.NOT_RUNNING;
            case "monitor" -> code == ExitCode.NOT_RUNNING || code == ExitCode.NOT_INSTALLED;
            default -> false;
        };
    }

    private static long number(Element entry, String name) {
        return LenientParser.integer(entry.attribute(name, "")).orElse(0);
    }
}

package io.systole.cib.status;

import io.systole.cib.document.Element;
import io.systole.model.AgentName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Decides whether a host has examined a VM's images since its unclean end. A guest may have taken a snapshot in its last second, and a
/// start from its definition would then lose what it has written to the overlay.
///
/// A host that makes such examinations has the transient attribute [#ATTRIBUTE], with an entry for each examined VM, or `none`. An entry has
/// no time. It counts while the VM's histories, and those of the storage on that host, are unchanged.
public final class ImageClearance {
    public static final String ATTRIBUTE = "#systole-images";
    public static final String NONE = "none";

    private final List<Element> states;
    private final OperationHistories histories;
    private final Map<String, String> storageMarks = new HashMap<>();

    public ImageClearance(Element document, OperationHistories histories) {
        this.histories = histories;
        states = document.children("status").flatMap(it -> it.children("node_state")).toList();
    }

    /// Whether the last end of a VM that does not run may have been unclean. A stop shows a clean end, unless the VM has failed, or a
    /// host on which it may have run since has lost its histories, as by a fencing: that host has none, or has probed the VM again.
    public boolean isNeeded(String vm) {
        long stopped = Long.MIN_VALUE;
        long probed = Long.MIN_VALUE;
        for (Element state : states) {
            List<HistoryEntry> entries = histories.entries(state.attribute("uname", ""), vm);
            if (entries.isEmpty()) return true;
            for (HistoryEntry it : entries)
                if (it.isProbe()) probed = Math.max(probed, it.lastChange());
                else if (it.hasFailed()) return true;
                else if (it.is(Task.STOP)) stopped = Math.max(stopped, it.lastChange());
        }
        return probed >= stopped;
    }

    /// Returns the entry that an examination of the VM on this host gets now.
    public String entry(String vm, NodeName host) {
        return vm
                + ":"
                + histories.mark(vm)
                + storageMarks.computeIfAbsent(host.value(), this::storageMark);
    }

    /// An image is only seen once its storage has started.
    private String storageMark(String host) {
        int sum =
                states.stream()
                        .filter(it -> it.attribute("uname", "").equals(host))
                        .flatMap(Element::selfAndDescendants)
                        .filter(it ->
                                it.is("lrm_resource")
                                        && new AgentName(
                                                        it.attribute("class", ""),
                                                        it.attribute("provider", ""),
                                                        it.attribute("type", ""))
                                                .isStorage())
                        .flatMap(it -> it.children().stream())
                        .filter(it -> it.attribute("interval", "0").equals("0"))
                        .mapToInt(it -> it.attribute("transition-magic", "").hashCode())
                        .sum();
        return "." + Integer.toUnsignedString(sum, Character.MAX_RADIX);
    }

    public static String format(Collection<String> entries) {
        return entries.isEmpty() ? NONE : String.join(" ", entries);
    }

    public static List<String> parse(String value) {
        return Stream.of(value.split(" ")).filter(it -> it.contains(":")).toList();
    }
}

package io.systole.control.assessment.status;

import io.systole.cib.config.NameValue;
import io.systole.cib.config.NameValueBlock;
import io.systole.cib.config.NodeDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.model.LenientParser;
import io.systole.model.MemoryAttributes;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.ObservedMemory;
import java.util.List;
import java.util.OptionalLong;

/// Reads the memory of hosts and resources, in MB, from their utilization attributes.
final class Memory {

    private Memory() {}

    static OptionalLong of(List<NodeDefinition> nodes, NodeName host) {
        return nodes.stream()
                .filter(node -> host.isSame(node.name()))
                .findFirst()
                .map(node -> in(node.utilization()))
                .orElseGet(OptionalLong::empty);
    }

    /// Prefers the measured size, where that counts.
    static OptionalLong of(PrimitiveDefinition resource, ObservedMemory measured) {
        return measured.size(resource.id())
                .filter(_ -> measured.counts())
                .map(OptionalLong::of)
                .orElseGet(() -> in(resource.utilization()));
    }

    static OptionalLong in(List<NameValueBlock> utilization) {
        for (String name : MemoryAttributes.NAMES)
            for (NameValueBlock block : utilization)
                for (NameValue pair : block.pairs())
                    if (pair.name().equals(name)) return LenientParser.integer(pair.value());
        return OptionalLong.empty();
    }
}

package io.systole.cib.xml;

import io.systole.cib.document.Element;
import io.systole.cib.status.NodeState;
import io.systole.cib.status.ResourceHistory;
import io.systole.cib.status.Status;
import io.systole.cib.status.TicketState;
import java.util.ArrayList;
import java.util.List;

/// Converts the status section of a CIB from elements to a [Status].
final class StatusReader {
    private final SectionFinder sections;
    private final BlockReader blocks;

    StatusReader(SectionFinder sections, ReferenceResolver references) {
        this.sections = sections;
        this.blocks = new BlockReader(references);
    }

    Status read() {
        var nodes = new ArrayList<NodeState>();
        var tickets = new ArrayList<TicketState>();
        for (Element child : sections.get("status").map(Element::children).orElse(List.of())) {
            if (child.is("node_state")) nodes.add(node(child));
            else if (child.is("tickets")) tickets.addAll(tickets(child));
        }
        return new Status(nodes, tickets);
    }

    private static List<TicketState> tickets(Element element) {
        return element.children("ticket_state")
                .filter(ticket -> !ticket.id().isEmpty())
                .map(ticket -> new TicketState(ticket.attributes()))
                .toList();
    }

    private NodeState node(Element element) {
        var transientAttributes = element.child("transient_attributes");
        return new NodeState(
                element.attributes(),
                transientAttributes
                        .map(it -> blocks.blocks(it, "instance_attributes"))
                        .orElse(List.of()),
                transientAttributes.map(it -> blocks.blocks(it, "utilization")).orElse(List.of()),
                ResourceHistory.in(element));
    }
}

package io.systole.cib.status;

import io.systole.cib.document.Attributed;
import java.util.Map;

/// A `ticket_state` element of the CIB's status: whether this site may run the resources that need the ticket.
public record TicketState(Map<String, String> attributes) implements Attributed {
    public String id() {
        return attribute("id", "");
    }

    public boolean isGranted() {
        return isTrue("granted");
    }

    public boolean isStandby() {
        return isTrue("standby");
    }
}

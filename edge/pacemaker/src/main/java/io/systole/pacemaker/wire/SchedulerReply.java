package io.systole.pacemaker.wire;

import io.systole.model.XmlText;

/// The scheduler daemon's reply to a request of Pacemaker's controller, with the transition graph.
///
/// @param graph as XML
/// @param input the path under which the request's CIB is saved
public record SchedulerReply(SchedulerRequest request, String graph, String input) {
    public String toXml() {
        var text = new StringBuilder(graph.length() + 512).append("<response");
        attribute(text, "t", request.type());
        attribute(text, "version", request.version());
        attribute(text, "subt", "response");
        attribute(text, "reference", request.reference());
        attribute(text, "crm_task", request.task());
        attribute(text, "crm_sys_to", request.sender());
        attribute(text, "crm_sys_from", "pengine");
        attribute(text, "crm-tgraph-in", input);
        return text.append("><crm_xml>").append(graph).append("</crm_xml></response>").toString();
    }

    private static void attribute(StringBuilder text, String name, String value) {
        text.append(' ').append(name).append("=\"").append(XmlText.escaped(value)).append('"');
    }
}

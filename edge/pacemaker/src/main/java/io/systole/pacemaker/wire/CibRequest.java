package io.systole.pacemaker.wire;

import io.systole.model.XmlText;

/// What a client asks Pacemaker's CIB manager for. Each request has an answer.
public enum CibRequest {
    /// The first thing that a client says.
    REGISTER(
            """
            <cib_command t="cib" cib_op="register" cib_clientname="%s" cib_callopt="4096"/>\
            """),

    /// The same from 3.0.1 on, where options cost two seconds and a failed assertion in the log.
    REGISTER_WITHOUT_OPTIONS(
            """
            <cib_command t="cib" cib_op="register" cib_clientname="%s"/>\
            """),
    /// From now on each change is reported.
    SUBSCRIBE(
            """
            <cib-callback cib_op="cib_notify" cib_notify_type="cib_diff_notify" cib_notify_activate="1"/>\
            """),

    /// The whole document, from this host's copy.
    QUERY(
            """
            <cib_command t="cib" cib_op="cib_query" cib_callid="3" cib_callopt="4096"/>\
            """);

    private final String text;

    CibRequest(String text) {
        this.text = text;
    }

    /// @param client the name under which Pacemaker's log shows it
    public String toXml(String client) {
        return text.formatted(XmlText.escaped(client));
    }
}

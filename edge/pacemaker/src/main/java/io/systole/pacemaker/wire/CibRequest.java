package io.systole.pacemaker.wire;

import io.systole.model.XmlText;

/// The XML requests that a client sends to Pacemaker's CIB manager. Each gets a response.
public enum CibRequest {
    /// The first request on a connection.
    REGISTER(
            """
            <cib_command t="cib" cib_op="register" cib_clientname="%s" cib_callopt="4096"/>\
            """),

    /// Replaces [#REGISTER] from Pacemaker 3.0.1 on, where `cib_callopt` causes a delay of two seconds and logs a failed
    /// assertion.
    REGISTER_WITHOUT_OPTIONS(
            """
            <cib_command t="cib" cib_op="register" cib_clientname="%s"/>\
            """),
    /// Subscribes to a notification of each change.
    SUBSCRIBE(
            """
            <cib-callback cib_op="cib_notify" cib_notify_type="cib_diff_notify" cib_notify_activate="1"/>\
            """),

    /// Queries the whole CIB, from this host's copy.
    QUERY(
            """
            <cib_command t="cib" cib_op="cib_query" cib_callid="3" cib_callopt="4096"/>\
            """);

    private final String text;

    CibRequest(String text) {
        this.text = text;
    }

    /// @param client the name of the client in Pacemaker's log
    public String toXml(String client) {
        return text.formatted(XmlText.escaped(client));
    }
}

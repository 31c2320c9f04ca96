package io.systole.pacemaker.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;

/// A complete IPC message of Pacemaker, reassembled from its parts.
///
/// @param number the message's id, which the receiver repeats in its acknowledgement (the *receipt*)
public record Message(int number, HeaderLayout layout, int flags, MessageText text) {
    public boolean wantsReceipt() {
        return MessageFlags.has(flags, MessageFlags.WANTS_RECEIPT);
    }

    /// @param sender for the error message
    public Element parsed(String sender) throws MalformedMessageException {
        var in = new InputStreamReader(new ByteArrayInputStream(text.whole()), UTF_8);
        return XmlTreeReader.parseWithComments(in, "a message of " + sender)
                .orElseThrow(problem -> new MalformedMessageException(problem.toString()));
    }
}

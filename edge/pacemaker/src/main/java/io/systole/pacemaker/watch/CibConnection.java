package io.systole.pacemaker.watch;

import io.systole.cib.document.Element;
import io.systole.model.Limits;
import io.systole.pacemaker.libqb.IpcClient;
import io.systole.pacemaker.libqb.IpcException;
import io.systole.pacemaker.wire.CibRequest;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.Message;
import io.systole.pacemaker.wire.MessageReader;
import io.systole.pacemaker.wire.MessageWriter;
import io.systole.pacemaker.wire.Notification;
import java.time.Duration;
import java.util.Optional;

/// A connection to the CIB manager that is notified of each change.
final class CibConnection implements AutoCloseable {
    private static final String NAME = "systole";
    private static final String SENDER = "the CIB manager";
    static final int BUFFER = 128 * 1024;

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final IpcClient client;
    private final HeaderLayout layout;
    private final Limits limits = Limits.ofDocuments(Runtime.getRuntime().maxMemory());
    private final MessageReader responses = new MessageReader(limits);
    private final MessageReader events = new MessageReader(limits);
    private int number;

    /// @param client newly connected; closed with this
    /// @param firstAnswer how long to wait for it: a manager that knows only the other layout gives none
    CibConnection(IpcClient client, HeaderLayout layout, Duration firstAnswer)
            throws MalformedMessageException {
        this.client = client;
        this.layout = layout;
        ask(
                layout == HeaderLayout.UNTIL_3_0_0
                        ? CibRequest.REGISTER
                        : CibRequest.REGISTER_WITHOUT_OPTIONS,
                firstAnswer);
        ask(CibRequest.SUBSCRIBE, PATIENCE);
    }

    /// The whole document as it is now. Changes before and after it are reported as well.
    Element document() throws MalformedMessageException {
        Element answer = ask(CibRequest.QUERY, PATIENCE);
        return answer.child("cib_calldata")
                .flatMap(data -> data.child("cib"))
                .orElseThrow(() ->
                        new MalformedMessageException(
                                "the CIB manager returned no CIB (code %s)"
                                        .formatted(answer.attribute("cib_rc", "unknown"))));
    }

    private Element ask(CibRequest request, Duration patience) throws MalformedMessageException {
        number++;
        MessageWriter.requestWithReceipt(layout, number, request.toXml(NAME), BUFFER)
                .forEach(client::send);
        while (true) {
            Optional<byte[]> part = client.response(patience);
            if (part.isEmpty())
                throw new IpcException(
                        "the CIB manager gave no answer within %d ms"
                                .formatted(patience.toMillis()));
            Optional<Message> answer = responses.read(part.get());
            if (answer.isPresent() && answer.get().number() == number)
                return answer.get().parsed(SENDER);
        }
    }

    /// What is reported next; empty if nothing is when the time is up.
    Optional<Notification> next(Duration patience) throws MalformedMessageException {
        Optional<byte[]> part = client.event(patience);
        if (part.isEmpty()) return Optional.empty();
        Optional<Message> event = events.read(part.get());
        if (event.isEmpty()) return Optional.empty();
        return Optional.of(Notification.read(event.get().parsed(SENDER)));
    }

    @Override
    public void close() {
        client.close();
    }
}

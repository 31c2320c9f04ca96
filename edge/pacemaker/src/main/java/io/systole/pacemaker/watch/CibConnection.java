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

/// One libqb connection to Pacemaker's CIB manager, which queries the CIB and receives a notification of each change.
final class CibConnection implements AutoCloseable {
    private static final String NAME = "systole";
    private static final String SENDER = "the CIB manager";
    static final int BUFFER = 128 * 1024;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final IpcClient client;
    private final HeaderLayout layout;
    private final Limits limits = Limits.ofDocuments(Runtime.getRuntime().maxMemory());
    private final MessageReader responses = new MessageReader(limits);
    private final MessageReader events = new MessageReader(limits);

    /// The number of the latest request. Its answer has the same number.
    private int number;

    /// @param client newly connected; is closed with this connection
    /// @param firstTimeout the wait for the first answer. If `layout` is wrong for its release, the CIB manager never answers
    CibConnection(IpcClient client, HeaderLayout layout, Duration firstTimeout)
            throws MalformedMessageException {
        this.client = client;
        this.layout = layout;
        // From Pacemaker 3.0.1 on, options in the registration cause a delay of two seconds.
        ask(
                layout == HeaderLayout.UNTIL_3_0_0
                        ? CibRequest.REGISTER
                        : CibRequest.REGISTER_WITHOUT_OPTIONS,
                firstTimeout);
        ask(CibRequest.SUBSCRIBE, TIMEOUT);
    }

    /// Queries the whole CIB. Notifications may still arrive for changes that it already contains.
    Element document() throws MalformedMessageException {
        Element answer = ask(CibRequest.QUERY, TIMEOUT);
        return answer.child("cib_calldata")
                .flatMap(data -> data.child("cib"))
                .orElseThrow(() ->
                        new MalformedMessageException(
                                "the CIB manager returned no CIB (code %s)"
                                        .formatted(answer.attribute("cib_rc", "unknown"))));
    }

    private Element ask(CibRequest request, Duration timeout) throws MalformedMessageException {
        number++;
        MessageWriter.requestWithReceipt(layout, number, request.toXml(NAME), BUFFER)
                .forEach(client::send);
        while (true) {
            Optional<byte[]> part = client.response(timeout);
            if (part.isEmpty())
                throw new IpcException(
                        "the CIB manager gave no answer within %d ms"
                                .formatted(timeout.toMillis()));
            Optional<Message> answer = responses.read(part.get());
            if (answer.isPresent() && answer.get().number() == number)
                return answer.get().parsed(SENDER);
        }
    }

    /// Returns the next notification, or empty if no complete one has arrived.
    Optional<Notification> next(Duration timeout) throws MalformedMessageException {
        Optional<byte[]> part = client.event(timeout);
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

package io.systole.schedulerd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.pacemaker.libqb.IpcClient;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.Message;
import io.systole.pacemaker.wire.MessageReader;
import io.systole.pacemaker.wire.MessageWriter;
import java.io.StringReader;
import java.time.Duration;
import java.util.Optional;

/// Asks a daemon as Pacemaker's controller does.
final class Asker implements AutoCloseable {
    private static final int BUFFER = 128 * 1024;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final IpcClient client;
    private final HeaderLayout layout;
    private int number;

    Asker(String service, HeaderLayout layout) {
        this.client = new IpcClient(service, BUFFER);
        this.layout = layout;
    }

    /// The whole answer.
    Element ask(Element document) throws MalformedMessageException {
        put(document);
        return answer();
    }

    /// Asks without waiting.
    void put(Element document) {
        number++;
        String request =
                "<q t=\"crmd\" subt=\"request\" crm_task=\"pe_calc\" crm_sys_to=\"pengine\" crm_sys_from=\"crmd\" reference=\"r%d\" version=\"3.16.1\"><crm_xml>%s</crm_xml></q>"
                        .formatted(number, CibWriter.write(document));
        int buffer = layout == HeaderLayout.UNTIL_3_0_0 ? Integer.MAX_VALUE : BUFFER;
        send(request, buffer);
    }

    /// Returns when the daemon has taken all that was sent.
    void untilTaken() {
        MessageWriter.requestWithReceipt(layout, number, "<hello/>", BUFFER).forEach(client::send);
        assertTrue(client.response(PATIENCE).isPresent(), "the daemon takes messages");
    }

    Element answer() throws MalformedMessageException {
        var reader = new MessageReader();
        Optional<Message> answer = Optional.empty();
        while (answer.isEmpty()) {
            byte[] part =
                    client.event(PATIENCE)
                            .orElseThrow(() -> new AssertionError("no answer after " + PATIENCE));
            answer = reader.read(part);
        }
        return read(new String(answer.get().text().whole(), UTF_8));
    }

    void send(String text, int buffer) {
        MessageWriter.request(layout, number, text, buffer).forEach(client::send);
    }

    void sendBytes(byte[] message) {
        client.send(message);
    }

    static Element read(String text) {
        return switch (XmlTreeReader.parse(new StringReader(text), "text")) {
            case XmlTreeReader.Parsed.Tree(var root) -> root;
            case XmlTreeReader.Parsed.Broken(var problem) -> throw new AssertionError(problem);
        };
    }

    @Override
    public void close() {
        client.close();
    }
}

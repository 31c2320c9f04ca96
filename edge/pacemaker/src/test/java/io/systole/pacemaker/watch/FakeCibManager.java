package io.systole.pacemaker.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.libqb.IpcConnection;
import io.systole.pacemaker.libqb.IpcServer;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.Message;
import io.systole.pacemaker.wire.MessageReader;
import io.systole.pacemaker.wire.MessageWriter;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;

/// Answers each question for the document with the next one it was given, and then tells the changes that belong to it.
final class FakeCibManager implements AutoCloseable {
    private static final int BUFFER = 128 * 1024;

    /// @param changes notifications as XML
    record Chapter(String document, List<String> changes) {}

    private final HeaderLayout layout;
    private final Queue<Chapter> chapters;
    private final IpcServer server;
    private final Thread thread;

    /// All that clients have said, in any layout.
    final List<String> heard = new CopyOnWriteArrayList<>();

    FakeCibManager(String name, HeaderLayout layout, Chapter... chapters) {
        this.layout = layout;
        this.chapters = new ArrayDeque<>(List.of(chapters));
        server = new IpcServer(name, IpcServer.Transport.SHARED_MEMORY, BUFFER, this::received);
        thread = Thread.ofPlatform().start(server::run);
    }

    private void received(IpcConnection connection, byte[] bytes) {
        try {
            Message message = new MessageReader().read(bytes).orElseThrow();
            String text = new String(message.text().whole(), UTF_8);
            heard.add(text);
            // As Pacemaker does with what it can't read.
            if (message.layout() != layout) return;
            boolean isQuery = text.contains("cib_query");
            Chapter chapter = isQuery ? chapters.remove() : new Chapter("", List.of());
            respond(connection, message, chapter.document());
            for (String change : chapter.changes())
                MessageWriter.event(layout, 1, change, BUFFER).forEach(connection::sendEvent);
        } catch (MalformedMessageException impossible) {
            throw new AssertionError(impossible);
        }
    }

    private void respond(IpcConnection connection, Message message, String document) {
        String answer =
                "<answer cib_rc=\"0\"><cib_calldata>%s</cib_calldata></answer>".formatted(document);
        MessageWriter.request(layout, message.number(), answer, BUFFER)
                .forEach(connection::sendResponse);
    }

    @Override
    public void close() throws InterruptedException {
        server.stop();
        thread.join();
    }
}

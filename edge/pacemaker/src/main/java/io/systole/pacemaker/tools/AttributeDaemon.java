package io.systole.pacemaker.tools;

import io.systole.cib.document.Element;
import io.systole.model.XmlText;
import io.systole.pacemaker.libqb.IpcClient;
import io.systole.pacemaker.libqb.IpcException;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.Message;
import io.systole.pacemaker.wire.MessageReader;
import io.systole.pacemaker.wire.MessageWriter;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads node attributes over a persistent connection to Pacemaker's attribute daemon, without starting `attrd_updater`.
/// Thread-safe.
final class AttributeDaemon implements AutoCloseable {
    static final String SERVICE = "attrd";
    private static final int BUFFER = 128 * 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /// How long no query is sent after an unanswered one. The daemon may hang. Or it may expect the [HeaderLayout] of another
    /// release, and then it logs each query as an error.
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private final String service;
    private final Supplier<HeaderLayout> installed;
    private @Nullable IpcClient client;
    private HeaderLayout layout = HeaderLayout.UNTIL_3_0_0;

    /// The number of the latest request, which its answer repeats.
    private int number;

    private long pausedUntil = System.nanoTime();

    /// @param installed is called for each new connection, because Pacemaker may have been upgraded
    AttributeDaemon(String service, Supplier<HeaderLayout> installed) {
        this.service = service;
        this.installed = installed;
    }

    /// Returns the values of an attribute by host, or empty if the daemon has not answered. The caller then runs `attrd_updater`,
    /// which can report the cause.
    synchronized Optional<Map<String, String>> query(String name) {
        if (System.nanoTime() - pausedUntil < 0) return Optional.empty();
        try {
            Optional<Element> answer = ask(name);
            if (answer.filter(AttributeDaemon::isReply).isPresent())
                return answer.map(AttributeDaemon::values);
            pausedUntil = System.nanoTime() + PAUSE.toNanos();
        } catch (IpcException | MalformedMessageException | LinkageError lost) {
            // The next query connects again. A LinkageError means that libqb is missing.
        }
        close();
        return Optional.empty();
    }

    /// Returns whether the message answers a query. Pacemaker 2.1.2 to 2.1.4 send no subtype, so the element's name counts
    /// too.
    private static boolean isReply(Element message) {
        return message.attribute("subt", "").equals("query") || message.is("build_query_reply");
    }

    private Optional<Element> ask(String name) throws MalformedMessageException {
        if (client == null) {
            client = new IpcClient(service, BUFFER);
            layout = installed.get();
        }
        String request =
                "<create_attrd_op t=\"attrd\" src=\"systole\" attr_name=\"%s\" task=\"query\"/>"
                        .formatted(XmlText.escaped(name));
        MessageWriter.requestWithReceipt(layout, ++number, request, BUFFER).forEach(client::send);
        var reader = new MessageReader();
        while (true) {
            Optional<byte[]> part = client.response(TIMEOUT);
            if (part.isEmpty()) return Optional.empty();
            Optional<Message> answer = reader.read(part.get());
            if (answer.isPresent() && answer.get().number() == number)
                return Optional.of(answer.get().parsed("the attribute daemon"));
        }
    }

    private static Map<String, String> values(Element answer) {
        var values = new TreeMap<String, String>();
        answer.children("node")
                .forEach(it ->
                        values.put(it.attribute("attr_host", ""), it.attribute("attr_value", "")));
        values.values().removeIf(String::isEmpty);
        return values;
    }

    @Override
    public synchronized void close() {
        if (client != null) client.close();
        client = null;
    }
}

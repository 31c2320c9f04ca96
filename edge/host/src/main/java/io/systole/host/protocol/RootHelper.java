package io.systole.host.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;

/// The client interface of a helper program that runs as root behind a UNIX socket, and performs privileged operations for
/// `systoled`. The helper answers one request on each connection, within a minute.
@FunctionalInterface
public interface RootHelper {
    /// The systemd unit of the helper for definitions and migrations.
    String SOCKET = "systole-helper.socket";

    /// Sends a request of one line, and returns the raw answer.
    String ask(String request) throws IOException;

    static RootHelper at(String socketFile) {
        return request -> {
            try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(socketFile))) {
                Channels.newOutputStream(socket).write((request + "\n").getBytes(UTF_8));
                return new String(Channels.newInputStream(socket).readAllBytes(), UTF_8);
            }
        };
    }

    /// Sends a request, and returns the answer if its last line is "ok".
    ///
    /// @param program the name to use in the error message if the answer is empty
    /// @throws IOException if the last line is not "ok"; the message is that line
    default String run(String program, String request) throws IOException {
        String answer = ask(request).strip();
        String last = answer.substring(answer.lastIndexOf('\n') + 1);
        if (last.equals("ok")) return answer;
        throw new IOException(last.matches("-*") ? program + " does not answer" : last);
    }
}

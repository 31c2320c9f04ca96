package io.systole.host.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.List;

/// The client's side of the root helper, which does for `systoled` what needs root. The helper listens on a UNIX socket, and
/// answers one request on each connection.
@FunctionalInterface
public interface RootHelper {
    /// The helper's systemd unit.
    String SOCKET = "systole-helper.socket";

    /// The next step if the helper can't reach a hypervisor. On a Xen host `virsh` could start libvirt, which stops
    /// `xendomains` and its guests.
    String ADVICE =
            "Check `systemctl status "
                    + SOCKET
                    + "`, and as root `xl list` on a Xen host, or `virsh list` on any other.";

    /// Sends a line, and returns the raw answer. Its last line is `ok`, or the error.
    String ask(String request) throws IOException;

    static RootHelper ofThisHost() {
        return request -> {
            try (var socket =
                    SocketChannel.open(UnixDomainSocketAddress.of("/run/systole-helper.sock"))) {
                Channels.newOutputStream(socket).write((request + "\n").getBytes(UTF_8));
                return new String(Channels.newInputStream(socket).readAllBytes(), UTF_8);
            } catch (SocketException unreachable) {
                throw new IOException(SOCKET + " does not answer", unreachable);
            }
        };
    }

    /// Sends a request, and returns the lines of its answer.
    ///
    /// @throws IOException if the helper can't be reached, or reports an error
    default List<String> run(HelperRequest request) throws IOException {
        List<String> lines = ask(request.format()).strip().lines().toList();
        if (lines.isEmpty()) throw new IOException(SOCKET + " does not answer");
        if (!lines.getLast().equals("ok")) throw new IOException(lines.getLast());
        return lines.subList(0, lines.size() - 1);
    }
}

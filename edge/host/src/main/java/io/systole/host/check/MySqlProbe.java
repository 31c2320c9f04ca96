package io.systole.host.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.cluster.report.CheckResult;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Logs in to a server of MariaDB or MySQL, with an empty password. It always finishes the handshake, because the server blocks
/// a host after a hundred unfinished ones, but not for refused logins.
final class MySqlProbe {
    private static final int OK = 0;
    private static final int MORE_DATA = 1;
    private static final int OTHER_METHOD = 0xFE;
    private static final int END_OF_PART = 0xFE;
    private static final int ERROR = 0xFF;
    private static final int PROTOCOL_VERSION = 10;
    private static final int LONGEST_PACKET = 4096;

    /// Long passwords, protocol 4.1, its authentication, and plugins.
    private static final int CAPABILITIES = 0x1 | 0x200 | 0x8000 | 0x8_0000;

    /// The errors of a server that takes no client now: too many connections, out of memory, shutting down, this host blocked, no
    /// thread, the account's limits, and offline mode.
    private static final Set<Integer> BUSY = Set.of(1040, 1041, 1053, 1129, 1135, 1203, 1226, 3032);

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;
    private int sequence;

    MySqlProbe(Socket socket) throws IOException {
        this.socket = socket;
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 256));
        out = socket.getOutputStream();
    }

    /// @param patience for each answer after the greeting
    /// @throws SocketTimeoutException if the server has greeted, and so is alive, but delays the login
    CheckResult run(Optional<String> user, Duration patience) throws IOException {
        byte[] answer = read();
        socket.setSoTimeout((int) patience.toMillis());
        if (type(answer) == PROTOCOL_VERSION) answer = logIn(user.orElse("systole"));
        else if (type(answer) != ERROR) throw unknown();
        if (type(answer) == ERROR) {
            if (BUSY.contains(code(answer))) return CheckResult.degraded(message(answer));
            return user.isPresent() ? CheckResult.notChecked(message(answer)) : CheckResult.PASSED;
        }
        CheckResult result = user.isPresent() ? query() : CheckResult.PASSED;
        // Without this command, QUIT, the server logs an aborted connection.
        if (result.hasPassed()) command("\1");
        return result;
    }

    /// Returns the packet that accepts or refuses the account.
    private byte[] logIn(String user) throws IOException {
        byte[] account = (user + "\0\0mysql_native_password\0").getBytes(UTF_8);
        byte utf8 = 33;
        write(
                ByteBuffer.allocate(32 + account.length)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(CAPABILITIES)
                        .putInt(LONGEST_PACKET)
                        .put(utf8)
                        .put(32, account)
                        .array());
        String method = "";
        // An account may have several methods, and for an unknown one the server pretends to have
        // those of another.
        for (int round = 0; round < 10; round++) {
            byte[] answer = read();
            if (type(answer) == OK || type(answer) == ERROR) return answer;
            if (type(answer) == OTHER_METHOD)
                method = new String(answer, 1, answer.length - 1, UTF_8).split("\0", 2)[0];
            else if (type(answer) != MORE_DATA && method.isEmpty()) break;
            // An answer of the wrong length would count as an unfinished handshake.
            write(
                    new byte
                            [switch (method) {
                                case "client_ed25519" -> 64;
                                case "parsec" -> type(answer) == OTHER_METHOD ? 0 : 96;
                                case "mysql_native_password" -> 0;
                                default -> 1;
                            }]);
        }
        throw unknown();
    }

    private CheckResult query() throws IOException {
        try {
            if (!rows("SELECT 1").equals(List.of("\1" + "1"))) throw unknown();
            // A Galera node without its cluster answers that, too, but refuses each table.
            List<String> galera =
                    rows(
                            "SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_provider_name', 'wsrep_ready')");
            return galera.stream().anyMatch(it -> it.endsWith("Galera"))
                            && galera.stream().anyMatch(it -> it.endsWith("OFF"))
                    ? CheckResult.degraded("the Galera node is not ready")
                    : CheckResult.PASSED;
        } catch (Refusal refusal) {
            return CheckResult.degraded(String.valueOf(refusal.getMessage()));
        } catch (SocketTimeoutException late) {
            return CheckResult.degraded("it accepts the login, but does not answer a query");
        }
    }

    /// Returns each row as its packet, in which a byte with the length precedes each value.
    private List<String> rows(String query) throws IOException {
        command("\3" + query);
        var rows = new ArrayList<String>();
        // The number of columns, the columns, a mark, the rows, and a mark.
        for (int marks = 0, packets = 0; marks < 2; packets++) {
            byte[] answer = read();
            if (type(answer) == ERROR) throw new Refusal(message(answer));
            if (packets > 10) throw unknown();
            if (type(answer) == END_OF_PART) marks++;
            else if (marks == 1) rows.add(new String(answer, UTF_8));
        }
        return rows;
    }

    private static final class Refusal extends IOException {
        Refusal(String message) {
            super(message);
        }
    }

    private void command(String text) throws IOException {
        sequence = 0;
        write(text.getBytes(UTF_8));
    }

    private void write(byte[] payload) throws IOException {
        out.write(
                ByteBuffer.allocate(4 + payload.length)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(payload.length | (sequence++ << 24))
                        .put(payload)
                        .array());
    }

    private byte[] read() throws IOException {
        int header = Integer.reverseBytes(in.readInt());
        int length = header & 0xFF_FFFF;
        if (length == 0 || length > LONGEST_PACKET) throw unknown();
        sequence = (header >>> 24) + 1;
        var payload = new byte[length];
        in.readFully(payload);
        if (type(payload) == ERROR && (length < 3 || code(payload) < 1000 || code(payload) > 9999))
            throw unknown();
        return payload;
    }

    private static int type(byte[] packet) {
        return packet[0] & 0xFF;
    }

    private static int code(byte[] error) {
        return (error[1] & 0xFF) | ((error[2] & 0xFF) << 8);
    }

    private static String message(byte[] error) {
        return "error %d, %s"
                .formatted(
                        code(error),
                        new String(error, 3, error.length - 3, UTF_8).replaceFirst("^#\\w{5}", ""));
    }

    private static IOException unknown() {
        return new IOException("the answer is not in MySQL's protocol");
    }
}

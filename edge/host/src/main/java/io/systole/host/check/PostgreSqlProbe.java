package io.systole.host.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.cluster.report.CheckResult;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.Stream;

/// Asks a server of PostgreSQL whether it accepts connections. As for `pg_isready`, it does if it asks for a password or refuses
/// the account.
final class PostgreSqlProbe {
    private static final int PROTOCOL_3 = 3 << 16;
    private static final int LONGEST_MESSAGE = 8192;

    private PostgreSqlProbe() {}

    static CheckResult run(Socket socket, Optional<String> user) throws IOException {
        byte[] settings =
                String.join(
                                "\0",
                                "user",
                                user.orElse("systole"),
                                "database",
                                "postgres",
                                "application_name",
                                "systole",
                                "\0")
                        .getBytes(UTF_8);
        socket.getOutputStream()
                .write(
                        ByteBuffer.allocate(8 + settings.length)
                                .putInt(8 + settings.length)
                                .putInt(PROTOCOL_3)
                                .put(settings)
                                .array());
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 512));
        for (int count = 0; count < 100; count++) {
            int type = in.readByte();
            int length = in.readInt() - 4;
            // A server that can't start a process says so in the former protocol, which has no
            // length.
            if (type == 'E' && length + 4 == ByteBuffer.wrap("coul".getBytes(UTF_8)).getInt())
                return CheckResult.degraded("error 53000, the server could not start a process");
            if (length < 0
                    || length > LONGEST_MESSAGE
                    || (count == 0 && type != 'R' && type != 'E')) break;
            var body = new byte[length];
            in.readFully(body);
            if (type == 'E') return ofError(new String(body, UTF_8));
            // An authentication request. Code 0 is AuthenticationOk: wait for ReadyForQuery.
            if (type == 'R' && length >= 4 && ByteBuffer.wrap(body).getInt() != 0)
                return CheckResult.PASSED;
            if (type == 'Z') {
                socket.getOutputStream().write(new byte[] {'X', 0, 0, 0, 4});
                return CheckResult.PASSED;
            }
        }
        throw unknown();
    }

    /// The class 53 is for insufficient resources, and 57 for a server that starts, recovers or shuts down.
    private static CheckResult ofError(String fields) throws IOException {
        String code = field(fields, "C");
        if (!code.matches("\\w{5}")) throw unknown();
        return code.matches("5[37].*")
                ? CheckResult.degraded("error %s, %s".formatted(code, field(fields, "M")))
                : CheckResult.PASSED;
    }

    private static String field(String fields, String type) {
        return Stream.of(fields.split("\0"))
                .filter(it -> it.startsWith(type))
                .map(it -> it.substring(1))
                .findFirst()
                .orElse("");
    }

    private static IOException unknown() {
        return new IOException("the answer is not in PostgreSQL's protocol");
    }
}

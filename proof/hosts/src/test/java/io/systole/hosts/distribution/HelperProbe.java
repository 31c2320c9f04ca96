package io.systole.hosts.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

/// A request to the root helper whose answer shows only that systemd has started it.
final class HelperProbe {
    /// A shell command that prints the answer.
    static final String REQUEST =
            """
            python3 -IS -c 'import socket
            s = socket.socket(socket.AF_UNIX); s.settimeout(200); s.connect("/run/systole-helper.sock"); s.sendall(b"hello\\n")
            print(s.makefile().read())'\
            """;

    private HelperProbe() {}

    static void assertAnswer(String answer) {
        assertEquals("'hello' is not a request of the root helper", answer.strip());
    }
}

package io.systole.operator.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Certificates such as an administrator may bring.
public final class TestCertificates {
    private TestCertificates() {}

    /// One whose usages allow no client authentication.
    ///
    /// @param names how many host names it has
    public static ServerCertificate forServers(Path directory, String algorithm, int names)
            throws Exception {
        Path file = Files.createTempDirectory(directory, "key").resolve("key.p12");
        String hosts =
                IntStream.range(0, names)
                        .mapToObj(n -> "dns:host" + n + ".cluster.example.org")
                        .collect(joining(","));
        var command =
                new ArrayList<>(
                        List.of(
                                System.getProperty("java.home") + "/bin/keytool",
                                "-keystore",
                                file.toString()));
        String options =
                "-genkeypair -storepass %s -keyalg %s -dname CN=host -ext eku=serverAuth -ext san=%s"
                        .formatted(ServerCertificate.PASSWORD, algorithm, hosts);
        command.addAll(List.of(options.split(" ", -1)));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, keytool.waitFor(), output);
        return ServerCertificate.read(file);
    }
}

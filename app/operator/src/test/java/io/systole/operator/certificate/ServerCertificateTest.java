package io.systole.operator.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ServerCertificateTest {
    @TempDir private Path directory;

    @Test
    void itsOwnIsMadeOnceAndRenewedInItsLastYear() throws Exception {
        var own = new OwnCertificate(directory);
        Instant now = Instant.now();
        String first = own.get("xen1", now).fingerprint();
        assertEquals(first, own.get("xen1", now.plus(Duration.ofDays(3280))).fingerprint());
        assertNotEquals(first, own.get("xen1", now.plus(Duration.ofDays(3290))).fingerprint());

        try (var files = Files.list(directory)) {
            Path file = directory.resolve("certificate.p12");
            assertEquals(List.of(file), files.toList());
            assertEquals(
                    "rw-------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        }
    }

    @Test
    void anAdministratorsPemFilesAreTaken() throws Exception {
        var own = new OwnCertificate(directory).get("xen1", Instant.now());
        Path certificate = directory.resolve("systoled.pem");
        Path key = directory.resolve("key.pem");
        write(certificate, "CERTIFICATE", own.store().getCertificate("systoled").getEncoded());
        byte[] secret =
                own.store()
                        .getKey("systoled", ServerCertificate.PASSWORD.toCharArray())
                        .getEncoded();
        write(key, "PRIVATE KEY", secret);
        assertEquals(own.fingerprint(), PemCertificate.read(certificate, key).fingerprint());

        write(key, "EC PRIVATE KEY", secret);
        var problem =
                assertThrows(
                        GeneralSecurityException.class,
                        () -> PemCertificate.read(certificate, key));
        assertTrue(
                String.valueOf(problem.getMessage())
                        .endsWith(": openssl pkcs8 -topk8 -nocrypt -in " + key));
    }

    private static void write(Path file, String label, byte[] content) throws Exception {
        String text = Base64.getMimeEncoder().encodeToString(content);
        Files.writeString(
                file, "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(label, text));
    }

    @Test
    void aCertificateThatCannotBeReadIsNotReplaced() throws Exception {
        Path file = directory.resolve("certificate.p12");
        Files.createSymbolicLink(file, file);
        assertThrows(
                IOException.class, () -> new OwnCertificate(directory).get("xen1", Instant.now()));
    }
}

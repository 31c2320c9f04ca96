package io.systole.operator.certificate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;

/// Creates and loads the self-signed TLS certificate of `systoled`, with the `keytool` of its Java runtime.
///
/// The certificate is valid for ten years, so that clients seldom have to trust a new one. If `systoled` starts during the last
/// year, the certificate is replaced.
public final class OwnCertificate {
    private static final int DAYS = 3650;

    private final Path file;

    /// @param directory only the user hacluster may write there
    public OwnCertificate(Path directory) {
        file = directory.resolve("certificate.p12");
    }

    /// Returns the certificate, after creating it if it is missing or expires within a year.
    ///
    /// @param host the name of this host
    public ServerCertificate get(String host, Instant now)
            throws GeneralSecurityException, IOException, InterruptedException {
        try {
            Files.readAttributes(file, BasicFileAttributes.class);
        } catch (NoSuchFileException first) {
            // Only a missing file is created. After any other error, the certificate that clients
            // trust may still exist, and must not be replaced.
            make(host);
        }
        var certificate = ServerCertificate.read(file);
        Instant inAYear = now.atOffset(ZoneOffset.UTC).plusYears(1).toInstant();
        if (certificate.end().isAfter(inAYear)) return certificate;
        make(host);
        return ServerCertificate.read(file);
    }

    /// Generates the key in a directory that only this user may enter, so that no other user can ever read it.
    private void make(String host) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(file.getParent(), "new");
        Path made = directory.resolve("certificate.p12");
        try {
            run(
                    List.of(
                            Path.of(System.getProperty("java.home"), "bin/keytool").toString(),
                            // A slow host needs its processor for the cluster. The password is no
                            // secret, so nothing is gained by stretching it.
                            "-J-XX:TieredStopAtLevel=1",
                            "-J-XX:+UseSerialGC",
                            "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
                            "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                            "-J-Dkeystore.pkcs12.macIterationCount=1",
                            "-genkeypair",
                            "-keystore",
                            made.toString(),
                            "-storetype",
                            "PKCS12",
                            "-storepass",
                            ServerCertificate.PASSWORD,
                            "-alias",
                            "systoled",
                            "-keyalg",
                            "EC",
                            "-groupname",
                            "secp256r1",
                            "-validity",
                            Integer.toString(DAYS),
                            "-dname",
                            "CN=" + host,
                            "-ext",
                            "san=dns:%s,dns:localhost,ip:127.0.0.1".formatted(host)));
            Files.setPosixFilePermissions(made, PosixFilePermissions.fromString("rw-------"));
            Files.move(made, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(made);
            Files.delete(directory);
        }
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) throw new IOException("keytool: " + output.strip());
    }
}

package io.systole.operator.certificate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Pattern;

/// Reads the TLS certificate and key that the administrator has configured, from PEM files.
public final class PemCertificate {
    private static final Pattern KEY =
            Pattern.compile(
                    "-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

    private PemCertificate() {}

    /// @param certificate the file with the chain, the server's certificate first
    public static ServerCertificate read(Path certificate, Path key)
            throws GeneralSecurityException, IOException {
        Certificate[] chain = chain(certificate);
        return ServerCertificate.of(key(key, chain[0].getPublicKey().getAlgorithm()), chain);
    }

    private static Certificate[] chain(Path file) throws GeneralSecurityException, IOException {
        try (var in = Files.newInputStream(file)) {
            var chain = CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (chain.isEmpty()) throw new CertificateException(file + " holds no certificate");
            return chain.toArray(Certificate[]::new);
        }
    }

    private static PrivateKey key(Path file, String algorithm)
            throws GeneralSecurityException, IOException {
        var text = KEY.matcher(Files.readString(file));
        if (!text.find())
            throw new GeneralSecurityException(
                    "%1$s holds no key without a password in the usual form. To convert it: openssl pkcs8 -topk8 -nocrypt -in %1$s"
                            .formatted(file));
        byte[] key = Base64.getMimeDecoder().decode(text.group(1));
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key));
    }
}

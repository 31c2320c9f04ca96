package io.systole.operator.certificate;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;

/// The TLS certificate of `systoled` with its private key.
///
/// @param store a key store with only this entry
public record ServerCertificate(KeyStore store) {
    /// A key store needs a password. It is no secret: the key is protected because only the user hacluster may read the file.
    public static final String PASSWORD = "systole";

    private static final String ALIAS = "systoled";

    /// @param key the key of the first certificate in the chain
    static ServerCertificate of(PrivateKey key, Certificate[] chain)
            throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(ALIAS, key, PASSWORD.toCharArray(), chain);
        return new ServerCertificate(store);
    }

    static ServerCertificate read(Path file) throws GeneralSecurityException, IOException {
        return new ServerCertificate(KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray()));
    }

    public PrivateKey key() throws GeneralSecurityException {
        return (PrivateKey) store.getKey(store.aliases().nextElement(), PASSWORD.toCharArray());
    }

    public X509Certificate certificate() throws GeneralSecurityException {
        return (X509Certificate) store.getCertificate(store.aliases().nextElement());
    }

    Instant end() throws GeneralSecurityException {
        return certificate().getNotAfter().toInstant();
    }

    /// Returns the SHA-256 fingerprint, as browsers and `openssl x509 -fingerprint -sha256` write it.
    public String fingerprint() throws GeneralSecurityException {
        return fingerprint(certificate().getEncoded());
    }

    /// @param certificate in DER
    public static String fingerprint(byte[] certificate) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate);
            return HexFormat.ofDelimiter(":").withUpperCase().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java knows SHA-256", impossible);
        }
    }
}

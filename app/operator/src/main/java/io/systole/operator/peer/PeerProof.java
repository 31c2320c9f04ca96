package io.systole.operator.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.operator.certificate.ServerCertificate;
import io.systole.pacemaker.tools.ToolException;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/// Creates and verifies the signed password with which one `systoled` signs in at another: `TIME.CERTIFICATE.SIGNATURE`. The
/// signature covers the time and the fingerprint of the recipient, so the recipient can't use the proof elsewhere.
///
/// TLS client authentication is not used: it would make browsers ask for a certificate, and an administrator's certificate may
/// not allow it.
public final class PeerProof {
    /// How far a proof's time may be in the past or future, because the hosts' clocks may differ.
    static final Duration VALIDITY = Duration.ofMinutes(5);

    private PeerProof() {}

    /// @param recipient the fingerprint of the recipient's certificate
    static String make(ServerCertificate own, String recipient, Instant now)
            throws GeneralSecurityException {
        var signature = signature(own.certificate().getPublicKey());
        signature.initSign(own.key());
        signature.update(statement(recipient, now.getEpochSecond()));
        var base64 = Base64.getEncoder();
        return String.join(
                ".",
                Long.toString(now.getEpochSecond()),
                base64.encodeToString(own.certificate().getEncoded()),
                base64.encodeToString(signature.sign()));
    }

    /// Returns whether a daemon of this cluster has recently made the proof for this daemon.
    ///
    /// @throws ToolException if the daemons of the cluster are not known
    public static boolean isValid(String proof, ServerCertificate own, Peers peers, Instant now)
            throws ToolException {
        String[] parts = proof.split("\\.", -1);
        if (parts.length != 3 || !parts[0].matches("\\d{1,12}")) return false;
        long time = Long.parseLong(parts[0]);
        if (Math.abs(now.getEpochSecond() - time) > VALIDITY.toSeconds()) return false;
        try {
            byte[] certificate = Base64.getDecoder().decode(parts[1]);
            // Check the fingerprint first, so that no stranger's certificate is parsed.
            if (!peers.knows(ServerCertificate.fingerprint(certificate))) return false;
            PublicKey key =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(certificate))
                            .getPublicKey();
            var signature = signature(key);
            signature.initVerify(key);
            signature.update(statement(own.fingerprint(), time));
            return signature.verify(Base64.getDecoder().decode(parts[2]));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }

    /// Returns the text to sign. The key also signs TLS handshakes, but no handshake data begins like this text.
    private static byte[] statement(String recipient, long time) {
        return ("systoled signs in at " + recipient + " at " + time).getBytes(UTF_8);
    }

    private static Signature signature(PublicKey key) throws GeneralSecurityException {
        return switch (key.getAlgorithm()) {
            case "EC" -> Signature.getInstance("SHA256withECDSA");
            case "RSA" -> Signature.getInstance("SHA256withRSA");
            case "EdDSA", "Ed25519", "Ed448" -> Signature.getInstance("EdDSA");
            case "RSASSA-PSS" -> {
                var signature = Signature.getInstance("RSASSA-PSS");
                signature.setParameter(
                        key.getParams() instanceof PSSParameterSpec required
                                ? required
                                : new PSSParameterSpec(
                                        "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
                yield signature;
            }
            default ->
                    throw new NoSuchAlgorithmException(
                            "the key of this host's certificate is of the type %s; use RSA, EC or EdDSA"
                                    .formatted(key.getAlgorithm()));
        };
    }
}

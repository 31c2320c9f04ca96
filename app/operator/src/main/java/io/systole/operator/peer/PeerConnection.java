package io.systole.operator.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.operator.certificate.ServerCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/// Sends an HTTPS request to the `systoled` of another host. Its certificate is trusted by fingerprint alone, whatever its issuer
/// and host name.
public final class PeerConnection {
    private static final int CONNECT_TIMEOUT = (int) Duration.ofSeconds(3).toMillis();
    private static final int READ_TIMEOUT = (int) Duration.ofSeconds(30).toMillis();

    private PeerConnection() {}

    /// @param path the API path, with its query string
    public static InputStream get(Identity self, Peer peer, String path) throws IOException {
        var url = URI.create("https://" + peer.address() + path).toURL();
        var connection = (HttpsURLConnection) url.openConnection();
        connection.setSSLSocketFactory(trusting(peer).getSocketFactory());
        connection.setHostnameVerifier((_, _) -> true);
        connection.setConnectTimeout(CONNECT_TIMEOUT);
        connection.setReadTimeout(READ_TIMEOUT);
        String credentials = Peer.USER + ":" + password(self, peer);
        connection.setRequestProperty(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
        if (connection.getResponseCode() == HttpsURLConnection.HTTP_UNAUTHORIZED)
            throw new IOException(
                    "it does not accept this host. Check that Pacemaker runs there, and that the clocks differ by less than %d minutes."
                            .formatted(PeerProof.VALIDITY.toMinutes()));
        return connection.getInputStream();
    }

    private static String password(Identity self, Peer peer) throws IOException {
        try {
            return PeerProof.make(self.certificate(), peer.fingerprint(), Instant.now());
        } catch (GeneralSecurityException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private static SSLContext trusting(Peer peer) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new OneCertificate(peer.fingerprint())}, null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java knows TLS", impossible);
        }
    }

    private record OneCertificate(String fingerprint) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            if (!ServerCertificate.fingerprint(chain[0].getEncoded()).equals(fingerprint))
                throw new CertificateException("another certificate than the cluster knows");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            throw new IllegalStateException("nobody connects to this");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}

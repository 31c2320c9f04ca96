package io.systole.host.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.workflow.ServiceCheck;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/// Gets a page, and expects a status of 2xx and an end. The JDK's clients would try only the first address of a name, and keep
/// threads and connections.
final class HttpProbe {
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d (\\d{3})\\b.*");
    private static final int LONGEST_LINE = 64 * 1024;
    private static final long LONGEST_ANSWER = 16 << 20;

    /// The host's authorities, in the families of Debian, RHEL and SUSE. The packaged Java has a list of its own, without those of the site.
    private static final List<String> AUTHORITIES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                    "/etc/ssl/ca-bundle.pem");

    private record Trust(FileTime modified, SSLSocketFactory sockets) {}

    private static @Nullable Trust trust;

    private final InputStream in;
    private long remaining = LONGEST_ANSWER;

    private HttpProbe(Socket socket) throws IOException {
        in = new BufferedInputStream(socket.getInputStream(), 1024);
    }

    static CheckResult run(Socket socket, ServiceCheck.Http page) throws IOException {
        if (page.url().startsWith("http:")) return get(socket, page);
        SSLSocketFactory sockets;
        try {
            sockets = sockets();
        } catch (IOException | GeneralSecurityException failure) {
            return CheckResult.notChecked(
                    "this host's certificates can't be read: " + failure.getMessage());
        }
        try (var secure =
                (SSLSocket)
                        sockets.createSocket(
                                socket, page.host(), page.port(), /* autoClose= */ true)) {
            SSLParameters parameters = secure.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            // By itself, Java sends no name that lacks a dot.
            if (page.host().matches("[a-zA-Z][a-zA-Z0-9-]*[a-zA-Z0-9]"))
                parameters.setServerNames(List.of(new SNIHostName(page.host())));
            secure.setSSLParameters(parameters);
            return get(secure, page);
        } catch (SSLHandshakeException failure) {
            if (!(failure.getCause() instanceof CertificateException refusal)) throw failure;
            return CheckResult.degraded(
                    "error in its certificate, "
                            + String.valueOf(refusal.getMessage()).replaceFirst(".*: ", ""));
        }
    }

    private static synchronized SSLSocketFactory sockets()
            throws IOException, GeneralSecurityException {
        Path file =
                AUTHORITIES.stream()
                        .map(Path::of)
                        .filter(Files::isReadable)
                        .findFirst()
                        .orElseThrow(() -> new IOException("install ca-certificates"));
        FileTime modified = Files.getLastModifiedTime(file);
        if (trust != null && trust.modified.equals(modified)) return trust.sockets;
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        // Some of these files have comments between the certificates.
        for (MatchResult block :
                Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----")
                        .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .toList()) {
            Certificate authority =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(
                                    new ByteArrayInputStream(block.group().getBytes(UTF_8)));
            store.setCertificateEntry(Integer.toString(store.size()), authority);
        }
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        trust = new Trust(modified, context.getSocketFactory());
        return trust.sockets;
    }

    private static CheckResult get(Socket socket, ServiceCheck.Http page) throws IOException {
        String rest = page.url().substring(page.url().indexOf("//") + 2).split("#", 2)[0];
        String authority = rest.split("/", 2)[0].split("\\?", 2)[0];
        String target = rest.substring(authority.length());
        socket.getOutputStream()
                .write(
                        ("GET "
                                        + (target.startsWith("/") ? "" : "/")
                                        + target
                                        + " HTTP/1.1\r\nHost: "
                                        + authority
                                        + "\r\nUser-Agent: systole\r\nAccept: */*\r\nConnection: close\r\n\r\n")
                                .getBytes(UTF_8));
        try {
            return new HttpProbe(socket).readAnswer();
        } catch (NumberFormatException garbage) {
            throw unknown();
        }
    }

    private CheckResult readAnswer() throws IOException {
        int status;
        OptionalLong length = OptionalLong.empty();
        boolean isChunked = false;
        do {
            Matcher first = STATUS.matcher(line());
            if (!first.matches()) throw unknown();
            status = Integer.parseInt(first.group(1));
            for (String line = line(); !line.isEmpty(); line = line()) {
                String header = line.toLowerCase(Locale.ROOT);
                if (header.startsWith("content-length:"))
                    length = OptionalLong.of(Long.parseLong(header.split(":", 2)[1].strip()));
                isChunked |= header.startsWith("transfer-encoding:") && header.endsWith("chunked");
            }
        } while (status / 100 == 1);
        // A server that redirects, refuses or limits its clients is alive. So is one whose
        // maintenance page or rate limit answers 503.
        if (status / 100 != 2)
            return new CheckResult(
                    status < 500 || status == 503
                            ? CheckResult.Outcome.DEGRADED
                            : CheckResult.Outcome.FAILED,
                    "HTTP status " + status);
        if (status == 204) return CheckResult.PASSED;
        if (isChunked)
            for (long size;
                    (size = Long.parseLong(line().split(";", 2)[0].strip(), 16)) > 0;
                    line()) skip(size);
        else if (length.isPresent()) skip(length.getAsLong());
        else {
            var buffer = new byte[1024];
            for (int size; (size = in.read(buffer)) >= 0; ) count(size);
        }
        return CheckResult.PASSED;
    }

    private void skip(long bytes) throws IOException {
        count(bytes);
        in.skipNBytes(bytes);
    }

    private void count(long bytes) throws IOException {
        remaining -= bytes;
        if (remaining < 0) throw new IOException("the answer is longer than 16 MiB");
    }

    private String line() throws IOException {
        var text = new StringBuilder();
        for (int next; (next = in.read()) != '\n'; text.append((char) next)) {
            if (next < 0) throw new EOFException();
            if (text.length() == LONGEST_LINE) throw unknown();
        }
        count(text.length() + 1L);
        return text.toString().strip();
    }

    private static IOException unknown() {
        return new IOException("the answer is not HTTP");
    }
}

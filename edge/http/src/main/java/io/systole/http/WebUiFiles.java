package io.systole.http;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Loads the static files of the web UI from the class path.
final class WebUiFiles {
    /// No part of a path begins with a dot, so none leads out of the directory.
    private static final Pattern PATH = Pattern.compile("(\\w[\\w.-]*/)*\\w[\\w.-]*\\.\\w+");

    private static final Map<String, String> TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "svg", "image/svg+xml",
                    "woff2", "font/woff2",
                    "txt", "text/plain; charset=utf-8");

    /// @param tag the quoted ETag, a hash of the content
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record WebUiFile(String type, byte[] content, String tag) {}

    private WebUiFiles() {}

    /// @param path without a leading slash; empty for `index.html`
    static Optional<WebUiFile> find(String path) throws IOException {
        if (path.isEmpty()) return find("index.html");
        String type = TYPES.get(path.substring(path.lastIndexOf('.') + 1));
        if (type == null || !PATH.matcher(path).matches()) return Optional.empty();
        try (InputStream in = WebUiFiles.class.getResourceAsStream("/web/" + path)) {
            if (in == null) return Optional.empty();
            byte[] content = in.readAllBytes();
            return Optional.of(new WebUiFile(type, content, '"' + hash(content) + '"'));
        }
    }

    private static String hash(byte[] content) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
            return HexFormat.of().formatHex(digest, 0, 16);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("each Java has SHA-256", impossible);
        }
    }
}

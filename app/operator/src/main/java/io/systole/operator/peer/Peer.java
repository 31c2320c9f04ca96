package io.systole.operator.peer;

import io.systole.http.SignIn;
import java.util.Optional;

/// What a daemon tells the others.
///
/// @param address     with its port. Without a host before the colon, the host's name in the cluster
/// @param fingerprint of its certificate
/// @param secret      a caller who knows it belongs to the cluster
public record Peer(String address, String fingerprint, String secret) {
    /// As this user a daemon signs in at another. No host has one of this name.
    public static final String USER = SignIn.DAEMON;

    String text() {
        return String.join(" ", address, fingerprint, secret);
    }

    /// Empty if another version has written something else.
    static Optional<Peer> read(String host, String text) {
        String[] words = text.split(" ");
        if (words.length != 3) return Optional.empty();
        String address = words[0].startsWith(":") ? host + words[0] : words[0];
        return Optional.of(new Peer(address, words[1], words[2]));
    }
}

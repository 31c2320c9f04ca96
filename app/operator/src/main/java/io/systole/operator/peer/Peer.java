package io.systole.operator.peer;

import io.systole.http.Authenticator;
import java.util.Optional;

/// A daemon that other hosts can reach.
///
/// @param address     with its port
/// @param fingerprint of its certificate
/// @param secret      only of a daemon of an earlier version, which publishes one and accepts no [PeerProof]
public record Peer(String address, String fingerprint, Optional<String> secret) {
    /// As this user a daemon signs in at another. No host has one of this name.
    public static final String USER = Authenticator.DAEMON;
}

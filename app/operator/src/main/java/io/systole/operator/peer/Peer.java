package io.systole.operator.peer;

import io.systole.http.Authenticator;

/// The `systoled` of a host, as it has announced itself to the cluster.
///
/// @param address     `HOST:PORT`
/// @param fingerprint the fingerprint of its certificate
public record Peer(String address, String fingerprint) {
    /// The user name with which one daemon signs in at another. No host has an account of this name.
    public static final String USER = Authenticator.DAEMON;
}

package io.systole.http.client;

/// Thrown when a request to the API fails or is refused. The message gives the reason as a sentence.
public final class RemoteException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Reason {
        UNREACHABLE,
        /// Nobody has signed in, or the user may not see the cluster.
        NOT_ALLOWED,
        /// The server does not know the path or the name (status 404).
        UNKNOWN,
        REFUSED
    }

    private final Reason reason;

    RemoteException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}

package io.systole.pacemaker.libqb;

/// Thrown when a libqb service or connection can't be opened, or a connection fails.
public final class IpcException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public IpcException(String message) {
        super(message);
    }

    IpcException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.systole.pacemaker.libqb;

/// A service or a connection could not be opened. The message says what to do.
public final class IpcException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public IpcException(String message) {
        super(message);
    }

    IpcException(String message, Throwable cause) {
        super(message, cause);
    }
}

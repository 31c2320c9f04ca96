package io.systole.pacemaker.wire;

/// Thrown when received bytes are not a valid IPC message of Pacemaker.
public final class MalformedMessageException extends Exception {
    private static final long serialVersionUID = 1;

    public MalformedMessageException(String message) {
        super(message);
    }
}

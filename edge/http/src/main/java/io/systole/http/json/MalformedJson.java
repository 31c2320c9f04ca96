package io.systole.http.json;

/// Thrown when a text is not valid JSON, or does not have the expected structure.
public final class MalformedJson extends Exception {
    private static final long serialVersionUID = 1;

    private final String reason;

    MalformedJson(String reason) {
        super(reason);
        this.reason = reason;
    }

    /// Returns what is wrong, as a sentence.
    public String reason() {
        return reason;
    }
}

package io.systole.cli.conformance;

/// The four outputs that are recorded for each conformance case.
public enum OutputKind {
    SUMMARY("summary", "summary"),
    GRAPH("graph", "exp"),
    DOT("dot", "dot"),
    SCORES("scores", "scores");

    private final String word;
    private final String extension;

    OutputKind(String word, String extension) {
        this.word = word;
        this.extension = extension;
    }

    /// Returns the extension of its files, which is also the name of their directory.
    String extension() {
        return extension;
    }

    @Override
    public String toString() {
        return word;
    }
}

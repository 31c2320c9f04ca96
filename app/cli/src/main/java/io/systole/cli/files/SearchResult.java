package io.systole.cli.files;

/// What a search comes across.
public sealed interface SearchResult {
    /// The path, which continues inside archives: `report.tar.gz/n1/cib.xml`.
    String name();

    /// An unpacked file that should be a document.
    @SuppressWarnings("ArrayRecordComponent") // too large to be copied
    record Text(String name, byte[] bytes) implements SearchResult {}

    /// A file, or the rest of an archive, that is damaged or beyond the limits.
    record Unreadable(String name, String why) implements SearchResult {}
}

package io.systole.cli.files;

/// A file that a [CibFileSearch] has found: its content, or the reason why it is unreadable.
public sealed interface SearchResult {
    /// Returns the file's path, which may continue inside an archive: `report.tar.gz/n1/cib.xml`.
    String name();

    /// The content of a file that should be a CIB, normally decompressed.
    @SuppressWarnings("ArrayRecordComponent") // too large to be copied
    record Text(String name, byte[] bytes) implements SearchResult {}

    /// A file, or the rest of an archive, that is damaged or beyond the limits.
    record Unreadable(String name, String why) implements SearchResult {}
}

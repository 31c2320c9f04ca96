package io.systole.model;

/// The size limits on Systole's input, such as CIBs, JSON and archives. All limits are far above what real clusters have;
/// docs/reference/limits.md states them.
///
/// @param bytes the maximum size of one uncompressed document
public record Limits(int bytes) {
    private static final int MB = 1_000_000;

    /// The limits for a program that has enough memory.
    public static final Limits MAXIMUM = new Limits(250 * MB);

    public static final int XML_DEPTH = 100;
    public static final int JSON_DEPTH = 30;
    public static final int JSON_REQUEST_BYTES = 100_000;

    /// The maximum number of errors kept for a CIB, and likewise of warnings. More messages could outgrow the CIB itself.
    public static final int MAX_PROBLEMS = 1000;

    /// The maximum nesting of archives and compressed files; a `.tar.gz` counts twice.
    public static final int ARCHIVE_DEPTH = 8;

    public static final int ARCHIVE_ENTRIES = 2_000_000;

    /// The maximum uncompressed size of one archive, logs included.
    public static final long ARCHIVE_BYTES = 100_000L * MB;

    /// The memory for decompressing xz: a little more than `xz -9` needs.
    public static final int XZ_MEMORY_KIB = 70 * 1024;

    /// Returns the limits for parsing with this much heap, where a document takes several times its length.
    public static Limits ofDocuments(long heap) {
        return upTo(MAXIMUM.bytes, heap / 8);
    }

    /// Returns the limits for Pacemaker's messages. A message is only buffered, so it can be forwarded even if its CIB is too
    /// large to parse.
    public static Limits ofMessages(long heap) {
        return upTo(MAXIMUM.bytes, heap / 4);
    }

    /// Returns the limits for a configuration sent to the API, which shares the heap with the cluster's state and with other
    /// requests.
    public static Limits ofRequests(long heap) {
        return upTo(20 * MB, heap / 32);
    }

    /// Returns the share of the heap, rounded down to whole megabytes, but at least 1 MB and at most `most` bytes.
    private static Limits upTo(int most, long share) {
        return new Limits(Math.clamp(share / MB * MB, MB, most));
    }

    /// Returns the maximum number of XML elements. Many tiny elements or attributes take more memory than their text suggests.
    public int elements() {
        return bytes / 50;
    }

    public int attributes() {
        return bytes / 16;
    }

    /// Describes an input beyond the limit: `larger than 250 MB`.
    public String excess() {
        return "larger than " + bytes / MB + " MB";
    }

    public String advice() {
        return equals(MAXIMUM)
                ? "No cluster has such a document."
                : "If it is a real document, give the program more memory (-Xmx).";
    }
}

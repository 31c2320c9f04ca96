package io.systole.model;

/// How much Systole reads. All limits are far above what real clusters have; docs/reference/limits.md states them.
///
/// @param bytes of one document, unpacked
public record Limits(int bytes) {
    private static final int MB = 1_000_000;

    /// For a program with memory enough.
    public static final Limits WIDEST = new Limits(250 * MB);

    public static final int XML_DEPTH = 100;
    public static final int JSON_DEPTH = 30;
    public static final int JSON_REQUEST_BYTES = 100_000;

    /// How many errors of a document are kept, and how many warnings: their words outweigh the document.
    public static final int PROBLEMS = 1000;

    /// Archives and compressed files within each other; a `.tar.gz` counts twice.
    public static final int PACKING_DEPTH = 8;

    public static final int ARCHIVE_ENTRIES = 2_000_000;

    /// All that one archive unpacks to, logs included.
    public static final long ARCHIVE_BYTES = 100_000L * MB;

    /// What `xz -9` needs, and a little more.
    public static final int XZ_MEMORY_KIB = 70 * 1024;

    /// For a program with this much heap: a document takes several times its length there.
    public static Limits ofDocuments(long heap) {
        return upTo(WIDEST.bytes, heap / 8);
    }

    /// A message is only held, so one may be handed on whose document is too large to be read.
    public static Limits ofMessages(long heap) {
        return upTo(WIDEST.bytes, heap / 4);
    }

    /// A configuration sent to the API shares the heap with the cluster's state and with other requests.
    public static Limits ofRequests(long heap) {
        return upTo(20 * MB, heap / 32);
    }

    private static Limits upTo(int most, long share) {
        return new Limits(Math.clamp(share / MB * MB, MB, most));
    }

    /// Many tiny elements or attributes take more memory than their text suggests.
    public int elements() {
        return bytes / 50;
    }

    public int attributes() {
        return bytes / 16;
    }

    /// `larger than 250 MB`
    public String excess() {
        return "larger than " + bytes / MB + " MB";
    }

    public String advice() {
        return equals(WIDEST)
                ? "No cluster has such a document."
                : "If it is a real document, give the program more memory (-Xmx).";
    }
}

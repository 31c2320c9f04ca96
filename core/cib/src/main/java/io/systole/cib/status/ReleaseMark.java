package io.systole.cib.status;

/// The last part of a host's report of its platform, from release 0.10 on. The scheduler can't read the private attributes that have the
/// versions, and a downgrade overwrites this report.
public final class ReleaseMark {
    public static final String ATTRIBUTE = "#systole-platform";
    public static final String SUFFIX = "|since 0.10";

    private ReleaseMark() {}

    public static boolean isMissingIn(String report) {
        return !report.isEmpty() && !report.contains(SUFFIX);
    }
}

package io.systole.pacemaker.archive;

/// The series of saved scheduler inputs. Each has its own file numbers, which wrap around at its limit.
public enum InputSeries {
    /// An ordinary decision.
    INPUT("pe-input", 4000),
    /// A node is to be fenced, or the configuration has warnings.
    WARNING("pe-warn", 5000),
    /// The configuration has errors, or Systole failed on it. Such a state may last, so this series has a limit too.
    ERROR("pe-error", 5000);

    private final String prefix;
    private final int usualLimit;

    InputSeries(String prefix, int usualLimit) {
        this.prefix = prefix;
        this.usualLimit = usualLimit;
    }

    String prefix() {
        return prefix;
    }

    /// Returns the cluster option that limits the number of files.
    public String option() {
        return prefix + "-series-max";
    }

    public int usualLimit() {
        return usualLimit;
    }
}

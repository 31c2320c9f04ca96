package io.systole.model;

/// Encodes and decodes the notes for later plans that the scheduler stores in the number of a transition step.
///
/// Pacemaker's controller records the number of each step with the step's result, and keeps nothing else from the scheduler
/// between two transitions. The scheduler chooses the numbers, so it writes the note into the digits above the sixth. For
/// example, 2,000,017 is step 17: a migration that, if it fails, is the second failure in a row.
///
/// | note | number |
/// |---|---|
/// | none | up to 499,999 |
/// | how many live migrations to a host have failed in a row, including this one if it fails | 1,000,000 × failures more |
/// | in a recurring monitor instead: the state of a monitor retry | 1,000,000 × the retry's code more |
/// | in a recurring monitor instead: it runs because the hypervisor has reported the guest absent | 961,000,000 more |
/// | the step checks a resource after its live migration, at an OCF check level | 1,000,000,000 + 1,000,000 × level more |
/// | the step monitors a resource with its changed parameters | 2,100,000,000 + 1,000,000 × check number more |
/// | the probe is repeated because another host has lost its history | 2,120,000,000 more |
/// | beside any of these: the resource has not been started since its parameters changed | 500,000 more |
public record AnnotatedStepNumber(int number, Note note) {
    /// Added to the number if the resource has kept running after a change of its parameters.
    private static final int KEPT = 500_000;

    private static final int CHANGE_CHECK = 2_100_000_000;
    private static final int NOTE_UNIT = 1_000_000;
    private static final int CRASH_CHECK = 961_000_000;
    private static final int ARRIVAL_CHECK = 1_000_000_000;
    private static final int REPEATED_PROBE = 2_120_000_000;
    private static final int MAX_FAILURES = 999;
    private static final int MAX_LEVEL = 1_000;

    /// Information for the scheduler that reads the step's result.
    public sealed interface Note {
        record None() implements Note {}

        /// The note of a recurring monitor that was started again because of an unconfirmed failure.
        ///
        /// @param alarms   how many unconfirmed failures have occurred in a row
        /// @param question the number of this retry; 0 once a retry has answered
        /// @param failures the monitor's fail count without the unconfirmed failure
        record MonitorRetry(int alarms, int question, int failures) implements Note {

            /// The meta-attribute of the step that holds the [#code].
            public static final String META = "second_opinion";

            public static final int MOST_ALARMS = 3;
            public static final int MAX_RETRIES = 9;

            /// The highest value of `failures`. It stands for all higher counts, too.
            public static final int MANY_FAILURES = 23;

            /// Encodes the note as a number from 1 to 960.
            public int code() {
                return 1 + (failures * (MOST_ALARMS + 1) + alarms) * (MAX_RETRIES + 1) + question;
            }

            public static MonitorRetry of(int code) {
                int rest = (code - 1) / (MAX_RETRIES + 1);
                return new MonitorRetry(
                        rest % (MOST_ALARMS + 1),
                        (code - 1) % (MAX_RETRIES + 1),
                        Math.min(rest / (MOST_ALARMS + 1), MANY_FAILURES));
            }
        }

        /// The note of a recurring monitor that was started again because the hypervisor had reported the guest absent. Earlier
        /// versions read it as a [MonitorRetry] without an alarm.
        record CrashCheck() implements Note {
            /// The meta-attribute that marks the step.
            public static final String META = "crash_check";
        }

        /// The note of a live migration that `continuity` has planned, and of the probes that follow its failure.
        ///
        /// @param inARow how many migrations to the target have failed in a row, including this one if it fails
        record MigrationFailures(int inARow) implements Note {}

        /// The note of the monitor that checks a resource after its live migration, at this OCF check level.
        record ArrivalCheck(int level) implements Note {}

        /// The note of a monitor that checks whether a resource still runs with its changed parameters (`on-change=keep`).
        ///
        /// @param question the number of the check, from 1; 0 if the step only passes the new parameters to the host
        record ChangeCheck(int question) implements Note {}

        /// The note of a probe that is repeated because another host has lost its history.
        record RepeatedProbe() implements Note {}

        Note NONE = new None();
    }

    /// Returns the note in the step number of a recurring operation. Monitor retries use the same range of numbers as
    /// migration failures, so [#noteIn] alone would mistake one for the other.
    public static Note noteInRecurring(long written) {
        if (written / NOTE_UNIT == CRASH_CHECK / NOTE_UNIT) return new Note.CrashCheck();
        Note note = noteIn(written);
        if (note instanceof Note.MigrationFailures(int code)) return Note.MonitorRetry.of(code);
        return note instanceof Note.ChangeCheck ? note : Note.NONE;
    }

    /// Returns the number with the note encoded in it. From a million on, a number has no room for a note.
    public int encoded() {
        if (number >= NOTE_UNIT) return number;
        return switch (note) {
            case Note.None _ -> number;
            case Note.RepeatedProbe _ -> number + REPEATED_PROBE;
            case Note.CrashCheck _ -> number + CRASH_CHECK;
            case Note.ChangeCheck(int question) -> number + CHANGE_CHECK + NOTE_UNIT * question;
            case Note.MonitorRetry retry -> number + NOTE_UNIT * retry.code();
            case Note.MigrationFailures(int inARow) ->
                    number + NOTE_UNIT * Math.min(inARow, MAX_FAILURES);
            case Note.ArrivalCheck(int level) ->
                    number + ARRIVAL_CHECK + NOTE_UNIT * Math.min(level, MAX_LEVEL);
        };
    }

    /// Returns this number with the mark for a resource that has not been started since its parameters changed.
    public AnnotatedStepNumber kept() {
        return new AnnotatedStepNumber(number + KEPT, note);
    }

    /// Whether a recorded step number has the mark that [#kept] adds.
    public static boolean isKept(long written) {
        return written % NOTE_UNIT >= KEPT;
    }

    /// Returns the note in the recorded step number of an operation that does not recur.
    public static Note noteIn(long written) {
        if (written < NOTE_UNIT || written > Integer.MAX_VALUE) return Note.NONE;
        if (written >= REPEATED_PROBE) return new Note.RepeatedProbe();
        if (written >= CHANGE_CHECK)
            return new Note.ChangeCheck((int) (written - CHANGE_CHECK) / NOTE_UNIT);
        return written >= ARRIVAL_CHECK
                ? new Note.ArrivalCheck((int) (written - ARRIVAL_CHECK) / NOTE_UNIT)
                : new Note.MigrationFailures((int) written / NOTE_UNIT);
    }
}

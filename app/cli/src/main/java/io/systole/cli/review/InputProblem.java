package io.systole.cli.review;

/// A problem with the input files that may make the result of `systole review` incomplete.
public record InputProblem(Kind kind, String text) {
    public enum Kind {
        DAMAGED("A file can't be read."),
        MISSING("Inputs are missing."),
        OUT_OF_ORDER("The inputs are out of order."),
        HOST_WITHOUT_INPUTS("Not all hosts have inputs among these.");

        private final String anonymous;

        Kind(String anonymous) {
            this.anonymous = anonymous;
        }
    }

    static InputProblem damaged(String file, String why) {
        return new InputProblem(Kind.DAMAGED, file + ": " + why);
    }

    /// Returns this problem with a general text that names no file or host, for `--anonymous`.
    InputProblem anonymous() {
        return new InputProblem(kind, kind.anonymous);
    }
}

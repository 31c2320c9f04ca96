package io.systole.cli.review;

/// Something about the files for which a review may be incomplete.
public record Flaw(Kind kind, String text) {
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

    static Flaw damaged(String file, String why) {
        return new Flaw(Kind.DAMAGED, file + ": " + why);
    }

    Flaw anonymous() {
        return new Flaw(kind, kind.anonymous);
    }
}

package io.systole.control.guest.definition;

/// The result of parsing a VM's domain XML or xl configuration: a [Definition], or an error with its line.
public sealed interface ParseResult permits Definition, ParseResult.Invalid {
    /// @param line 0 if the problem has no single place
    record Invalid(int line, String what) implements ParseResult {
        /// Returns the error as a message about this file, with its line.
        public String in(String file) {
            return "%s: %s.".formatted(line > 0 ? file + ":" + line : file, what);
        }
    }
}

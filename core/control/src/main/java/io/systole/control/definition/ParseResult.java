package io.systole.control.definition;

/// The result of reading a definition.
public sealed interface ParseResult permits Definition, ParseResult.Invalid {
    /// @param line 0 if the problem has no single place
    record Invalid(int line, String what) implements ParseResult {
        public String in(String file) {
            return "%s: %s.".formatted(line > 0 ? file + ":" + line : file, what);
        }
    }
}

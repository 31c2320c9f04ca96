package io.systole.cib.xml;

import io.systole.cib.Cib;
import io.systole.cib.Problem;
import java.util.List;

/// The result of parsing a CIB: the [Cib], or the reasons why it was refused.
public sealed interface ReadResult {
    record Read(Cib cib) implements ReadResult {}

    /// The text is not a CIB, or not one that Systole supports. Every problem is an error.
    record Refused(List<Problem> problems) implements ReadResult {
        public Refused {
            problems = List.copyOf(problems);
        }
    }
}

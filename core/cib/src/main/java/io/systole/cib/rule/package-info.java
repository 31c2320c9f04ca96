/// Represents and evaluates the rules of a CIB.
///
/// Evaluates conditions as written in a given context, which includes the time, and reports when the result may
/// change. A condition that can't be understood fails, without an error.
@NullMarked
package io.systole.cib.rule;

import org.jspecify.annotations.NullMarked;

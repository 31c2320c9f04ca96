/// Finds all problems in a CIB at once, each with its line and advice.
///
/// Works on the tree as written. Does not decide whether the CIB is *used*: like Pacemaker, the reader is lenient. The problems
/// say what it ignores.
@NullMarked
package io.systole.cib.validation;

import org.jspecify.annotations.NullMarked;

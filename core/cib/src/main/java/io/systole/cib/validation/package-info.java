/// Finds all problems in a CIB at once, each with its line and advice.
///
/// Works on the tree as written. Does not decide whether the CIB is *used*: like Pacemaker, `CibReader` is lenient. The problems
/// say which parts are ignored.
@NullMarked
package io.systole.cib.validation;

import org.jspecify.annotations.NullMarked;

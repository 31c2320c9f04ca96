/// `systole conformance`: runs the recorded test cases of a directory, and compares Systole's outputs with Pacemaker's.
///
/// It reads and writes files below the given directories, and knows how the recorded outputs were normalized.
@NullMarked
package io.systole.cli.conformance;

import org.jspecify.annotations.NullMarked;

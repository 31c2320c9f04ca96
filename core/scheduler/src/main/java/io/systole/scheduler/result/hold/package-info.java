/// Finds the resources that must be held where they run, so that nothing is interrupted without consent.
///
/// Reads a finished plan and its impact. The next plan gets the holds as input.
@NullMarked
package io.systole.scheduler.result.hold;

import org.jspecify.annotations.NullMarked;
